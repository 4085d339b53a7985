import { Argument, Command, Option } from "commander";
import packageJson from "../../package.json" with { type: "json" };
import { applyOptions, defaultGateTimeout, detailsHelp, reviewedHelp } from "./apply/apply-options.ts";
import type { ReplaceOptions } from "./apply/replace.ts";
import { restoreCommands } from "./apply/restore-commands.ts";
import { type Shell, shellScripts, shells } from "./completion/shell-scripts.ts";
import type { DoctorOptions } from "./doctor.ts";
import { editing } from "./edit/edit-commands.ts";
import type { ExitCode } from "./exit.ts";
import { completeHelp, helpCommand } from "./help.ts";
import type { InitOptions } from "./init/init.ts";
import { kubeUpCommands } from "./kube-up/kube-up-commands.ts";
import { local } from "./local/local-commands.ts";
import { filesHelp, looking } from "./look-commands.ts";
import { pageOption } from "./page-option.ts";
import { parseWholeNumber } from "./parse-whole-number.ts";
import type { PlanOptions } from "./plan/plan.ts";
import type { Fault } from "./rehearse/rehearsal-fault.ts";
import type { RehearseOptions } from "./rehearse/rehearse.ts";
import type { Screen } from "./screen.ts";
import type { ValidateOptions } from "./validate.ts";

const { version } = packageJson;
const exitCodes = "\nExit codes: 0 if nothing changes, 2 if something changes, 1 after an error.";

/** The command line. `finish` takes the exit code of the command that ran. Commands are loaded when they are called. */
export function program(screen: Screen, finish: (code: ExitCode) => void): Command {
  const root = new Command("quorate")
    .description("GitOps for highly available Kubernetes control planes on Google Compute Engine.")
    .version(version, "-v, --version", "print the version")
    .addHelpCommand(helpCommand())
    .showHelpAfterError("(see --help)")
    .configureOutput({
      writeOut: screen.print,
      writeErr: screen.tell,
      // As all other errors begin.
      outputError: (text, write) => write(text.replace(/^error: /, "Error: ")),
      getOutHelpWidth: () => screen.width,
      getErrHelpWidth: () => screen.width,
    });

  initial(root, screen, finish);
  editing(root, screen, finish);

  root
    .command("validate")
    .description("Check cluster files. Reports all errors at once, each with its line and what to write instead.")
    .argument("[files...]", filesHelp)
    .addOption(
      new Option("--format <format>", "output format; `github` puts each finding on its line of a pull request")
        .choices(["text", "json", "github", "sarif"] satisfies ValidateOptions["format"][])
        .default("text"),
    )
    .action(async (files: string[], options: ValidateOptions) =>
      finish(await (await import("./validate.ts")).validate(files, options, screen)),
    );

  root
    .command("doctor")
    .description(
      "Check that the Google Cloud project is ready for plan and apply, and print the command that fixes each problem. This command changes nothing.",
    )
    .argument("[files...]", filesHelp)
    .addOption(
      new Option(
        "--role <role>",
        "check that your credentials have the permissions of this workflow role (default: those for a manual apply)",
      ).choices(["plan", "apply"] satisfies DoctorOptions["role"][]),
    )
    .option("--grants", "print all commands that grant add-ons their IAM permissions, even if they already have them")
    .addOption(new Option("--format <format>", "output format").choices(["text", "json"]).default("text"))
    .addHelpText("after", "\nExit codes: 0 if nothing is missing, 1 if something is, and after an error.")
    .action(async (files: string[], options: DoctorOptions) =>
      finish(await (await import("./doctor.ts")).doctor(files, options, screen)),
    );

  root
    .command("plan")
    .description(
      "Show the steps from the current state of each cluster to what its file says. This command changes nothing.",
    )
    .argument("[files...]", filesHelp)
    .addOption(
      new Option("--new", "plan each cluster as a new one, from its file alone; needs no credentials").conflicts([
        "from",
        "fromGit",
        "verify",
      ]),
    )
    .option("--from <file>", "compare with this cluster file, not with Terraform's state; needs no credentials")
    .addOption(
      new Option(
        "--from-git <ref>",
        "compare with the cluster files in this Git commit; needs no credentials",
      ).conflicts("from"),
    )
    .addOption(
      new Option("--verify", "also refresh Terraform's state, check the replicas, and run `terraform plan`").conflicts([
        "from",
        "fromGit",
      ]),
    )
    .option("--details", detailsHelp, false)
    .addOption(new Option("--format <format>", "output format").choices(["text", "markdown", "json"]).default("text"))
    .addOption(pageOption("the plans"))
    .addHelpText("after", exitCodes)
    .action(async (files: string[], options: PlanOptions) =>
      finish(await (await import("./plan/plan.ts")).plan(files, options, screen)),
    );

  applyOptions(root.command("apply"))
    .description(
      "Create or change a cluster as its file says, one safe step at a time. If the command is interrupted, run it again: it continues.",
    )
    .argument("<file>", "cluster file")
    .option("--plan <plan>", reviewedHelp)
    .option("--yes", "apply without asking", false)
    .action(async (file: string, options) =>
      finish(await (await import("./apply/apply.ts")).applyFile(file, options, screen)),
    );

  applyOptions(root.command("defragment"))
    .description(
      "Shrink etcd's database on one drained member at a time, the leader last. This also ends the alarm NOSPACE.",
    )
    .argument("<file>", "cluster file")
    .option("--dry-run", "only show the steps; change nothing", false)
    .option("--plan <plan>", reviewedHelp)
    .option("--yes", "apply without asking", false)
    .action(async (file: string, options) =>
      finish(
        await (await import("./apply/apply-or-preview.ts")).applyOrPreview(
          file,
          { kind: "defragment" },
          options,
          screen,
        ),
      ),
    );

  applyOptions(root.command("replace"))
    .description(
      "Replace a replica or an etcd node: delete it with its data, then create a new one with the same name. If the command is interrupted, run it again: it continues.",
    )
    .argument("<file>", "cluster file")
    .argument("<instance>", "name of the replica or etcd node")
    .option("--dry-run", "only show the steps, with --format json as a plan; change nothing", false)
    .option("--plan <plan>", reviewedHelp)
    .option("--yes", "apply without asking", false)
    .option("--again", "restart an interrupted replacement instead of finishing it", false)
    .action(async (file: string, instance: string, options: ReplaceOptions) =>
      finish(await (await import("./apply/replace.ts")).replace(file, instance, options, screen)),
    );

  restoreCommands(root, screen, finish);

  applyOptions(root.command("delete"))
    .description(
      "Delete a cluster, including its etcd data and its IP address. Keeps the disks of its PersistentVolumes. Asks you to type its name.",
    )
    .argument("<file>", "cluster file")
    .option("--yes", "delete without asking", false)
    .option("--with-volumes", "also delete the disks of PersistentVolumes, even if the cluster is gone", false)
    .option("--with-keys", "also delete the keys that its backups need, even if the cluster is gone", false)
    .option("--keep-balancers", "leave the load balancers of Services, if their controller cannot delete them", false)
    .action(async (file: string, options) =>
      finish(await (await import("./apply/apply.ts")).deleteFile(file, options, screen)),
    );

  kubeUpCommands(root, screen, finish);

  root
    .command("synth")
    .description("Write the Terraform configuration of each cluster as its file says, like `cdktf synth`.")
    .argument("[files...]", filesHelp)
    .option("--out <directory>", "folder for the configuration", "cdktf.out")
    .option("--existing", "for clusters that exist: leave out the permissions that only a creation needs")
    .action(async (files: string[], options: { out: string; existing?: boolean }) =>
      finish(await (await import("./synth.ts")).synthFiles(files, options, screen)),
    );

  looking(root, screen, finish);

  root
    .command("rehearse")
    .description(
      "Test a change on real control planes on this machine, while clients write and read, and report what the clients saw. Needs Linux, root and a checkout of Quorate: the installed package cannot run it.",
    )
    .argument("<file>", "target cluster file")
    .option("--from <file>", "current cluster file (default: no cluster exists)")
    .option("--workloads", "also run real nodes, and a deployment that scales, rolls and loses a node")
    .addOption(
      new Option("--fault <fault>", "fault to inject").choices([
        "kill-leader",
        "partition",
        "lose-zone",
      ] satisfies Fault[]),
    )
    .addOption(
      new Option("--during <step>", "step during which the fault is injected").default(1).argParser(parseWholeNumber),
    )
    .addOption(
      new Option("--gate-timeout <seconds>", "how long to wait at each gate for the cluster to be ready")
        .default(defaultGateTimeout)
        .argParser(parseWholeNumber),
    )
    .option("--out <directory>", "folder for report.md, report.json and timeline.svg")
    .addOption(pageOption("report, timeline and plan"))
    .action(async (file: string, options: RehearseOptions) =>
      finish(await (await import("./rehearse/rehearse.ts")).rehearseFile(file, options, screen)),
    );

  root
    .command("explain")
    .description("Explain a cluster file key, or the code of an error or a warning.")
    .argument("[subject]", "key, such as spec.endpoint.port, or code, such as Q047 (default: list all keys)")
    .action(async (subject: string | undefined) =>
      finish((await import("./explain/explain.ts")).explain(subject, screen)),
    );

  local(root, screen, finish);
  aboutItself(root, screen, finish);
  completeHelp(root);
  return root;
}

function aboutItself(root: Command, screen: Screen, finish: (code: ExitCode) => void): void {
  root
    .command("completion")
    .description("Print a shell completion script for commands, options, cluster files, replicas and zones.")
    .addArgument(new Argument("<shell>").choices(shells))
    .action((shell: Shell) => screen.print(shellScripts[shell]));
  root
    .command("complete", { hidden: true })
    .argument("[words...]")
    .action(async (words: string[]) =>
      finish(await (await import("./completion/complete.ts")).complete(root, words, screen)),
    );
  root
    .command("version")
    .description("Print the version.")
    .action(() => screen.print(`${version}\n`));
}

function initial(root: Command, screen: Screen, finish: (code: ExitCode) => void): void {
  root
    .command("init")
    .description(
      "Create a cluster file, clusters/<name>.yaml. On a terminal, the command asks for each missing option.",
    )
    .argument("[directory]", "folder that contains clusters/, or in which to create it", ".")
    .option(
      "--from <file>",
      "take the cluster's shape from kubeadm's configuration, a Kubespray inventory, RKE's cluster.yml or a kops spec, and list what is not carried over; repeat it for several files, of at most 1 MiB together",
      (file: string, earlier: string[] = []) => [...earlier, file],
    )
    .option("--name <name>", "name of the cluster")
    .option("--project <id>", "ID of the Google Cloud project")
    .option("--region <region>", "region of the cluster")
    .option("--zones <zones>", "one zone for each replica, separated by commas: full names or letters, such as b,c,d")
    .option(
      "--allowed-cidr <ranges>",
      "IP ranges that may connect to the API, separated by commas; me: the address of this machine, as checkip.amazonaws.com sees it",
    )
    .option("--bucket <bucket>", "Cloud Storage bucket for Terraform's state")
    .addOption(
      new Option(
        "--github <kind>",
        "also write a workflow for GitHub: preview shows the plan of each pull request and needs no account; apply also verifies plans and applies them after the merge",
      ).choices(["preview", "apply"] satisfies InitOptions["github"][]),
    )
    .option("--yes", "do not ask; use the default for each missing option", false)
    .action(async (directory: string, options: InitOptions) =>
      finish(await (await import("./init/init.ts")).init(directory, options, screen)),
    );
}
