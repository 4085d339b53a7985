import { type Command, InvalidArgumentError, Option } from "commander";
import { backupCommands } from "./backups/backup-commands.ts";
import type { BalancerConfigOptions } from "./balancer-config.ts";
import type { ExitCode } from "./exit.ts";
import type { KubeconfigOptions } from "./kubeconfig.ts";
import type { NodeProxyOptions } from "./node-proxy.ts";
import { parseWholeNumber } from "./parse-whole-number.ts";
import type { Screen } from "./screen.ts";
import type { StatusOptions } from "./status/status.ts";
import type { UnlockOptions } from "./unlock.ts";

/** What `--help` says of the files that most commands take. */
export const filesHelp = "cluster files, folders, or patterns such as 'clusters/**/*.yaml' (default: clusters/)";

/** The commands that look at a cluster which exists. */
export function looking(root: Command, screen: Screen, finish: (code: ExitCode) => void): void {
  root
    .command("status")
    .description(
      "Show whether clusters are healthy, what each replica reports, which run holds the lock, and what to do next. This command changes nothing.",
    )
    .argument("[files...]", filesHelp)
    .addOption(new Option("--watch", "refresh the status until Ctrl-C").default(false).conflicts("wait"))
    .addOption(
      new Option("--wait <seconds>", "wait until all clusters are healthy, at most for this time").argParser(
        parseWholeNumber,
      ),
    )
    .addOption(new Option("--format <format>", "output format").choices(["text", "json"]).default("text"))
    .addHelpText(
      "after",
      "\nExit codes: 0 if all replicas are healthy, 2 if only some are or backups are\noverdue, 3 if none is or there is no cluster, 1 if a cluster could not be\nchecked.",
    )
    .action(async (files: string[], options: StatusOptions) =>
      finish(await (await import("./status/status.ts")).status(files, options, screen)),
    );

  backupCommands(root, screen, finish);

  root
    .command("unlock")
    .description(
      "Show who has locked the Terraform state of a cluster, and release the lock of a run that has crashed.",
    )
    .argument("<file>", "cluster file")
    .argument("[id]", "ID of the lock to release (default: only show the lock)")
    .option("--yes", "release it without asking", false)
    .action(async (file: string, id: string | undefined, options: UnlockOptions) =>
      finish(await (await import("./unlock.ts")).unlock(file, id, options, screen)),
    );

  root
    .command("kubeconfig")
    .description(
      "Print a kubeconfig with a short-lived client certificate. You need permission to read the CA's secret.",
    )
    .argument("<file>", "cluster file")
    .addOption(
      new Option("--hours <number>", "how long the certificate is valid: 1 to 24 hours").argParser(hours).default(8),
    )
    .option("--internal", "use the internal address; needs spec.endpoint.internalAddress")
    .option("--user <name>", "user name in the API server's audit log (default: your name and this machine)")
    .action(async (file: string, options: KubeconfigOptions) =>
      finish(await (await import("./kubeconfig.ts")).kubeconfig(file, options, screen)),
    );

  root
    .command("inventory")
    .description(
      "Print an Ansible inventory of the instances that a cluster has now, in Kubespray's groups. SSH goes through IAP.",
    )
    .argument("<file>", "cluster file")
    .action(async (file: string) => finish(await (await import("./inventory/inventory.ts")).inventory(file, screen)));

  root
    .command("monitoring")
    .description("Write the cluster's scrape targets, the alert rules and the dashboard, for a Prometheus of your own.")
    .argument("<file>", "cluster file")
    .option("--out <directory>", "folder for the three files", "monitoring")
    .action(async (file: string, options: { out: string }) =>
      finish(await (await import("./monitoring/monitoring.ts")).monitoring(file, options, screen)),
    );

  root
    .command("mirrors")
    .description("List the files, apt repositories, images and charts that the cluster's instances fetch.")
    .argument("<file>", "cluster file")
    .addHelpText(
      "after",
      "\nEach line has a kind, the source, the path below the mirror's URL, and a\nchecksum, suites or version; - means none. Images of charts are not listed.",
    )
    .action(async (file: string) => finish(await (await import("./mirrors/mirrors.ts")).mirrors(file, screen)));

  root
    .command("balancer-config")
    .description("Print the configuration for your own load balancer, for a cluster whose endpoint is unmanaged.")
    .argument("<file>", "cluster file")
    .addOption(
      new Option(
        "--for <program>",
        "program to configure. lvs: IPVS, set up by keepalived. keepalived and bird: share one address between several load balancers",
      )
        .choices([
          "haproxy",
          "nginx",
          "envoy",
          "caddy",
          "keepalived",
          "bird",
          "lvs",
        ] satisfies BalancerConfigOptions["for"][])
        .makeOptionMandatory(),
    )
    .option(
      "--addresses",
      "list the replicas by IP address; use this outside Google's network, where their DNS names do not resolve",
      false,
    )
    .action(async (file: string, options: BalancerConfigOptions) =>
      finish(await (await import("./balancer-config.ts")).balancerConfig(file, options, screen)),
    );

  root
    .command("node-proxy")
    .description(
      "Print a script for your nodes: the kubelet then reaches all API servers through a node-local proxy, and needs no endpoint.",
    )
    .argument("<file>", "cluster file")
    .addOption(
      new Option("--with <program>", "proxy program. ipvs: the load balancer in the Linux kernel")
        .choices(["haproxy", "nginx", "ipvs"] satisfies NodeProxyOptions["with"][])
        .default("haproxy" satisfies NodeProxyOptions["with"]),
    )
    .action(async (file: string, options: NodeProxyOptions) =>
      finish(await (await import("./node-proxy.ts")).nodeProxy(file, options, screen)),
    );
}

function hours(text: string): number {
  const number = parseWholeNumber(text);
  if (number < 1 || number > 24) throw new InvalidArgumentError("It must be a number from 1 to 24.");
  return number;
}
