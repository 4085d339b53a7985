import type { Command } from "commander";
import { applyOptions } from "../apply/apply-options.ts";
import type { ExitCode } from "../exit.ts";
import type { Screen } from "../screen.ts";
import type { KubeUpOptions } from "./kube-up.ts";

const fileHelp = "cluster file (default: clusters/<KUBE_GCE_INSTANCE_PREFIX>.yaml, or clusters/kubernetes.yaml)";

/** Adds the commands that read the environment variables of kube-up. */
export function kubeUpCommands(root: Command, screen: Screen, finish: (code: ExitCode) => void): void {
  applyOptions(root.command("kube-up"))
    .description(
      "Like cluster/kube-up.sh: create a cluster in KUBE_GCE_ZONE, or add a replica there if KUBE_REPLICATE_EXISTING_MASTER is true. Writes the cluster file, and applies it.",
    )
    .argument("[file]", fileHelp)
    .option("--allowed-cidr <ranges>", "for a new cluster: IP ranges that may connect to the API (default: all)")
    .option("--bucket <bucket>", "for a new cluster: bucket for Terraform's state (default: <project>-quorate)")
    .option("--yes", "apply without asking", false)
    .action(async (file: string | undefined, options: KubeUpOptions) =>
      finish(await (await import("./kube-up.ts")).kubeUp(file, options, screen)),
    );
  applyOptions(root.command("kube-down"))
    .description(
      "Like cluster/kube-down.sh: delete a cluster. If KUBE_DELETE_NODES is false, only remove the replica KUBE_REPLICA_NAME, or those in KUBE_GCE_ZONE, from the cluster and its file.",
    )
    .argument("[file]", fileHelp)
    .option("--yes", "delete without asking", false)
    .action(async (file: string | undefined, options: KubeUpOptions) =>
      finish(await (await import("./kube-down.ts")).kubeDown(file, options, screen)),
    );
}
