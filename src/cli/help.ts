import { Command, Help } from "commander";

interface CommandHelp {
  /** The heading under which `quorate --help` lists the command. */
  readonly group: string;
  /** For that list: it fits beside the name on 80 columns. */
  readonly summary: string;
  /** Command lines without `quorate`, each with what it does. */
  readonly examples: readonly (readonly [line: string, does: string])[];
}

const write = "Write cluster files:";
const review = "Review a change:";
const change = "Change a cluster:";
const look = "Look at a cluster:";
const local = "Try it without an account:";
const itself = "Use the command line:";

/** What the help of each command shows beside its description, arguments and options. */
export const commandHelp: Readonly<Record<string, CommandHelp>> = {
  init: {
    group: write,
    summary: "Create a cluster file",
    examples: [
      ["init", "asks for everything that is needed"],
      ["init --name prod --region europe-west1 --zones b,c,d", "asks for the rest"],
      ["init --from cluster.yml", "starts from the configuration of another tool"],
    ],
  },
  add: {
    group: write,
    summary: "Add replicas to a cluster file",
    examples: [
      ["add clusters/prod.yaml c d", "adds a replica in zone c and one in zone d"],
      ["add clusters/prod.yaml c --dry-run", "only shows the diff"],
    ],
  },
  remove: {
    group: write,
    summary: "Remove replicas from a cluster file",
    examples: [
      ["remove clusters/prod.yaml prod-d", "removes one replica"],
      ["remove clusters/prod.yaml d", "removes every replica in zone d"],
    ],
  },
  upgrade: {
    group: write,
    summary: "Write a newer version into a cluster file",
    examples: [
      ["upgrade clusters/prod.yaml 1.37", "the newest known 1.37, which emulates 1.36 for now"],
      ["upgrade clusters/prod.yaml --commit", "ends the emulation"],
      ["upgrade clusters/prod.yaml 3.7.5 --etcd", "changes etcd's version"],
    ],
  },
  validate: {
    group: write,
    summary: "Check cluster files",
    examples: [
      ["validate", "checks all files in clusters/"],
      ["validate clusters/prod.yaml", "checks one file"],
      ["validate --format github", "in a workflow: shows each error on its line of the pull request"],
    ],
  },
  explain: {
    group: write,
    summary: "Explain a cluster file key or an error code",
    examples: [
      ["explain loadBalancer", "says what the key is for, and its values"],
      ["explain Q047", "says what the warning means, and what to do"],
    ],
  },
  doctor: {
    group: review,
    summary: "Check the Google Cloud project's prerequisites",
    examples: [
      ["doctor clusters/prod.yaml", "checks whether you can create the cluster prod"],
      ["doctor --role plan", "checks the identity of the workflows that plan"],
    ],
  },
  plan: {
    group: review,
    summary: "Show the steps of a change",
    examples: [
      ["plan", "compares each file with Terraform's state"],
      ["plan clusters/prod.yaml --new", "shows what creating it takes; needs no credentials"],
      ["plan clusters/prod.yaml --from-git main", "compares with the branch main; needs no credentials"],
      ["plan clusters/prod.yaml --verify --format json > plan.json", "saves a plan for `quorate apply --plan`"],
      ["plan clusters/prod.yaml --html plan.html", "also writes the plan as an HTML page"],
    ],
  },
  rehearse: {
    group: review,
    summary: "Test a change on real control planes (needs a checkout)",
    examples: [
      ["rehearse new.yaml --from old.yaml", "tests the change from old.yaml to new.yaml"],
      ["rehearse new.yaml --from old.yaml --fault kill-leader --during 2", "kills etcd's leader during step 2"],
      ["rehearse prod.yaml --workloads --fault lose-zone", "shows how a zone outage affects pods and a Service"],
    ],
  },
  synth: {
    group: review,
    summary: "Write the Terraform configuration",
    examples: [["synth clusters/prod.yaml --out cdktf.out", "writes the configuration to cdktf.out"]],
  },
  apply: {
    group: change,
    summary: "Create or change a cluster, one safe step at a time",
    examples: [
      ["apply clusters/prod.yaml", "shows the steps, and asks before it starts"],
      ["apply clusters/prod.yaml --plan plan.json", "applies exactly the plan that was reviewed"],
    ],
  },
  replace: {
    group: change,
    summary: "Replace a replica, for example a failed one",
    examples: [
      ["replace clusters/prod.yaml prod-c --dry-run", "only shows the steps"],
      ["replace clusters/prod.yaml prod-c", "shows the steps, and asks before it starts"],
    ],
  },
  defragment: {
    group: change,
    summary: "Shrink etcd's database, and end NOSPACE",
    examples: [
      ["defragment clusters/prod.yaml --dry-run", "only shows the steps"],
      ["defragment clusters/prod.yaml", "shows the steps, and asks before it starts"],
    ],
  },
  restore: {
    group: change,
    summary: "Take a cluster back to a backup",
    examples: [
      ["restore clusters/prod.yaml --dry-run", "shows what the newest backup would lose"],
      ["restore clusters/prod.yaml 20270101T100000Z-prod-c", "asks you to type the name of the cluster"],
    ],
  },
  recover: {
    group: change,
    summary: "Bring back a cluster that has lost quorum",
    examples: [
      ["recover clusters/prod.yaml", "starts again from the newest data"],
      ["recover clusters/prod.yaml --from prod-c", "starts again from the data disk of prod-c"],
    ],
  },
  delete: {
    group: change,
    summary: "Delete a cluster with all its data",
    examples: [["delete clusters/prod.yaml", "asks you to type the name of the cluster"]],
  },
  "kube-up": {
    group: change,
    summary: "Create a cluster or add a replica, like kube-up.sh",
    examples: [
      ["kube-up", "creates clusters/kubernetes.yaml and its cluster, as the variables say"],
      ["kube-up clusters/prod.yaml", "with KUBE_REPLICATE_EXISTING_MASTER=true: adds a replica to prod"],
    ],
  },
  "kube-down": {
    group: change,
    summary: "Remove a replica or a cluster, like kube-down.sh",
    examples: [["kube-down", "with KUBE_DELETE_NODES=false: removes the replicas in KUBE_GCE_ZONE"]],
  },
  status: {
    group: look,
    summary: "Show whether clusters are healthy, and what to do",
    examples: [
      ["status", "shows one line for each cluster in clusters/"],
      ["status clusters/prod.yaml --watch", "keeps refreshing the status of prod"],
      ["status clusters/prod.yaml --wait 600", "waits up to ten minutes until it is healthy"],
    ],
  },
  backups: {
    group: look,
    summary: "List the backups of a cluster",
    examples: [["backups clusters/prod.yaml", "lists the newest backups of prod"]],
  },
  drill: {
    group: look,
    summary: "Prove that a backup can be restored",
    examples: [["drill clusters/prod.yaml", "restores the newest backup on this machine"]],
  },
  unlock: {
    group: look,
    summary: "Show or release the lock of Terraform's state",
    examples: [
      ["unlock clusters/prod.yaml", "shows who has locked the state"],
      ["unlock clusters/prod.yaml 1734512345678901", "releases the lock with this ID"],
    ],
  },
  kubeconfig: {
    group: look,
    summary: "Print a kubeconfig with a short-lived certificate",
    examples: [["kubeconfig clusters/prod.yaml --hours 2 > kubeconfig", "is valid for 2 hours"]],
  },
  monitoring: {
    group: look,
    summary: "Write targets, alerts and a dashboard for Prometheus",
    examples: [["monitoring clusters/prod.yaml --out prometheus", "run it again when instances come or go"]],
  },
  inventory: {
    group: look,
    summary: "Print an Ansible inventory of the instances",
    examples: [["inventory clusters/prod.yaml > inventory.yaml", "run it again after instances have changed"]],
  },
  "balancer-config": {
    group: look,
    summary: "Print the configuration for your own load balancer",
    examples: [
      [
        "balancer-config clusters/prod.yaml --for haproxy > haproxy.cfg",
        "lists the replicas by their internal DNS names",
      ],
      ["balancer-config clusters/prod.yaml --for nginx --addresses", "lists them by their IP addresses"],
    ],
  },
  mirrors: {
    group: look,
    summary: "List what the cluster's mirrors must hold",
    examples: [["mirrors clusters/prod.yaml", "prints a line for each file, repository and image"]],
  },
  "node-proxy": {
    group: look,
    summary: "Let nodes reach the API without the endpoint",
    examples: [["node-proxy clusters/prod.yaml > node-proxy.sh", "run the script as root on each node"]],
  },
  local: {
    group: local,
    summary: "Run a local Google Cloud on this machine",
    examples: [
      ["local start", "starts it, and prints the environment variables for it"],
      ["local inject unavailable --count 3", "makes the next 3 API calls fail with 503"],
      ["local stop", "stops it, and keeps its resources"],
    ],
  },
  completion: {
    group: itself,
    summary: "Print a shell completion script",
    examples: [["completion bash", "prints the script, with instructions for installing it"]],
  },
  version: { group: itself, summary: "Print the version", examples: [["version", "prints the version"]] },
};

/** `quorate help`, which needs no help of its own. */
export function helpCommand(): Command {
  return new Command("help")
    .argument("[command]")
    .helpOption(false)
    .helpGroup(itself)
    .summary("Show the options and examples of a command");
}

/** Completes the help of all commands. Terms stay short, so that the help fits a terminal of 80 columns. */
export function completeHelp(root: Command): void {
  configure(root);
  root.addHelpText("after", "\nOptions and examples of a command: quorate COMMAND --help");
  for (const command of root.commands) {
    configure(command);
    for (const each of command.commands) configure(each);
    const help = commandHelp[command.name()];
    if (help === undefined) continue;
    command.helpGroup(help.group).summary(help.summary);
    const lines = help.examples.map(([line, does]) => `  quorate ${line}\n      ${does}`);
    command.addHelpText("after", `\nExamples:\n${lines.join("\n")}`);
  }
}

function configure(command: Command): void {
  const usual = new Help();
  command.configureHelp({
    subcommandTerm: (each) => each.name(),
    // A switch is off unless it is given: that needs no words.
    optionDescription: (option) => usual.optionDescription(option).replace(/ \(default: false\)$/, ""),
  });
}
