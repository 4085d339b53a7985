import { Argument, type Command, Option } from "commander";
import { type FaultKind, faultKinds } from "../../local-cloud/faults/kinds.ts";
import type { ExitCode } from "../exit.ts";
import { parseWholeNumber } from "../parse-whole-number.ts";
import type { Screen } from "../screen.ts";
import type { LoadOptions } from "./load.ts";
import type { LocalOptions } from "./local.ts";
import type { InjectOptions } from "./local-inject.ts";

/** `quorate local …`. */
export function local(root: Command, screen: Screen, finish: (code: ExitCode) => void): void {
  const commands = root
    .command("local")
    .description("Run a local Google Cloud on this machine. You can test every command without an account.");
  const port = () =>
    new Option("--port <number>", "port on 127.0.0.1; 0 reuses the last port").default(0).argParser(parseWholeNumber);
  const latency = () => new Option("--latency <ms>", "delay of each API call").default(0).argParser(parseWholeNumber);
  const unlimitedQuotas = () =>
    new Option("--unlimited-quotas", "no quota has a limit, so that plans of any size are accepted");
  const newProjects = () =>
    new Option("--new-projects", "projects begin as on Google Cloud: most APIs are off, and there is no bucket");
  commands
    .command("start")
    .description(
      'Start the local cloud in the background, and print the environment variables for it. Use it as: eval "$(quorate local start)"',
    )
    .addOption(port())
    .addOption(latency())
    .addOption(
      new Option(
        "--driver <driver>",
        "simulated control planes, or real ones in network namespaces of this machine (needs Linux, root and a checkout of Quorate), " +
          "as plain processes or on machines with systemd and containers (default: the last driver used, otherwise simulated)",
      ).choices(["simulated", "namespaces", "machines"]),
    )
    .addOption(newProjects())
    .addOption(unlimitedQuotas())
    .action(async (options: LocalOptions) => finish(await (await import("./local.ts")).startLocal(options, screen)));
  commands
    .command("stop")
    .description(
      'Stop the local cloud. Its resources are kept. To point the shell to Google Cloud again, use it as: eval "$(quorate local stop)"',
    )
    .action(async () => finish(await (await import("./local.ts")).stopLocal(screen)));
  commands
    .command("status")
    .description(
      "Show whether the local cloud is running, what is in it, and whether this shell uses it. The exit code is 1 if it is not running.",
    )
    .action(async () => finish(await (await import("./status-local.ts")).statusLocal(screen)));
  commands
    .command("reset")
    .description("Delete all resources in the local cloud.")
    .action(async () => finish(await (await import("./local.ts")).resetLocal(screen)));
  commands
    .command("kill")
    .description("Kill all processes of an instance, like a crash. The instance itself remains.")
    .argument("<instance>", "name of the instance: the name of the replica")
    .action(async (instance: string) => finish(await (await import("./local.ts")).killLocal(instance, screen)));
  commands
    .command("exec")
    .description(
      "Run a program, such as kubectl, as an external client of the local control planes. Needs the driver `namespaces` or `machines`.",
    )
    .argument("<command...>", "program and arguments, after --")
    .option("--cluster <name>", "cluster to connect to, if there are several")
    .action(async (words: string[], { cluster }: { cluster?: string }) =>
      finish(
        await (await import("./lab.ts")).execLocal(
          await (await import("./which-cloud.ts")).cloudDirectory(),
          words,
          cluster,
        ),
      ),
    );
  commands
    .command("load")
    .description(
      "Write and read through the API server in KUBECONFIG until you stop it. Prints each request as a line of JSON.",
    )
    .addOption(
      new Option("--writers <number>", "number of writers; there are as many readers")
        .default(2)
        .argParser(parseWholeNumber),
    )
    .addOption(
      new Option("--pause <ms>", "pause of a client between two requests").default(100).argParser(parseWholeNumber),
    )
    .action(async (options: LoadOptions) => finish(await (await import("./load.ts")).loadLocal(options, screen)));
  commands
    .command("serve", { hidden: true })
    .addOption(port())
    .addOption(latency())
    .addOption(newProjects())
    .addOption(unlimitedQuotas())
    .addOption(new Option("--lab <directory>"))
    .addOption(new Option("--kubernetes <directory>"))
    .addOption(new Option("--image <directory>"))
    .requiredOption("--directory <directory>")
    .action(async (options: LocalOptions & { directory: string }) =>
      finish(await (await import("./local.ts")).serveLocal(options, options.directory)),
    );
  inject(commands, screen, finish);
}

function inject(commands: Command, screen: Screen, finish: (code: ExitCode) => void): void {
  const width = Math.max(...Object.keys(faultKinds).map(({ length }) => length));
  const lines = Object.entries(faultKinds).map(([kind, looks]) => `  ${kind.padEnd(width)}  ${looks}`);
  commands
    .command("inject")
    .description(
      "Make API calls fail, as sometimes happens on GCE. A fault stays, even after a restart, until you remove it with --clear.",
    )
    .addArgument(new Argument("[kind]", "kind of fault; see below").choices(Object.keys(faultKinds)))
    .option("--method <method>", "only calls with this HTTP method")
    .option("--path <pattern>", "only calls whose path and query match this regular expression", "/")
    .addOption(
      new Option("--nth <number>", "number of the first call that fails").default(1).argParser(parseWholeNumber),
    )
    .addOption(
      new Option("--count <number>", "how many calls fail; 0 means all").default(1).argParser(parseWholeNumber),
    )
    .option("--carried-out", "the call succeeds, but its response is lost", false)
    .option(
      "--late",
      "the call is accepted, and its operation fails later (only for quota-exceeded, permission-denied and in-use)",
      false,
    )
    .addOption(new Option("--retry-after <seconds>", "value of the header Retry-After").argParser(parseWholeNumber))
    .addOption(
      new Option("--seconds <number>", "how long no-answer keeps the connection open")
        .default(600)
        .argParser(parseWholeNumber),
    )
    .addOption(new Option("--list", "list the faults, and how many calls each has made fail").conflicts("clear"))
    .option("--clear", "remove all faults")
    .addHelpText("after", `\nKinds:\n${lines.join("\n")}`)
    .action(async (kind: FaultKind | undefined, options: InjectOptions) =>
      finish(await (await import("./local-inject.ts")).injectLocal(kind, options, screen)),
    );
}
