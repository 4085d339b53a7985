/**
 * Who may import what. This table is the only place where that is said: `npm run layers` writes the linter's rules
 * (biome.layers.json) and the table in docs/architecture.md from it. A row is complete: what it does not name is
 * refused. A row may name only rows above it, so imports go one way.
 */

/** What the files of one folder of `src`, or one file, may import besides their own folder. */
export interface Layer<Module extends string = string> {
  /** Folders of `src`, or a file by its path from `src`. */
  readonly imports: readonly string[];
  /** Packages and built-in modules, each as it is imported; `*` stands for anything without `/`, `**` for anything. */
  readonly modules: readonly Module[];
}

/** The modules with which a folder stays pure: no files, no network, no processes, no clock. */
type PureModule = "node:crypto" | "node:util" | "picocolors" | "sarif" | "yaml" | "zod";

const pure = {
  cluster: { imports: [], modules: ["node:util", "yaml", "zod"] },
  import: { imports: ["cluster"], modules: ["yaml"] },
  topology: { imports: ["cluster"], modules: ["node:crypto", "node:util", "zod"] },
  backup: { imports: ["cluster", "topology"], modules: ["zod"] },
  plan: { imports: ["cluster", "topology"], modules: ["node:crypto"] },
  change: { imports: ["cluster", "topology", "plan"], modules: ["node:util"] },
  doctor: { imports: ["cluster", "topology"], modules: [] },
  addons: { imports: ["cluster", "topology"], modules: [] },
  monitoring: { imports: ["cluster", "topology"], modules: [] },
  bootstrap: { imports: [], modules: [] },
  constructs: { imports: ["cluster", "topology", "addons", "monitoring", "bootstrap"], modules: ["node:crypto"] },
  probe: { imports: ["cluster", "topology", "backup", "plan"], modules: [] },
  propose: {
    imports: ["cluster", "topology", "plan", "change", "constructs", "probe"],
    modules: ["node:crypto", "node:util"],
  },
  report: {
    imports: ["cluster", "topology", "backup", "plan", "doctor"],
    // `sarif`: types only.
    modules: ["node:crypto", "node:util", "picocolors", "sarif", "yaml", "zod"],
  },
} as const satisfies Record<string, Layer<PureModule>>;

const anyBuiltin = ["node:*", "node:*/*"] as const;

const edges = {
  // `doctor`: what a refusal of Google's means, and what mends it, is said in one place.
  terraform: { imports: ["doctor"], modules: [...anyBuiltin] },
  google: { imports: ["doctor"], modules: ["google-auth-library"] },
  github: { imports: ["plan"], modules: ["@actions/github", "@octokit/*", "node:timers/promises", "yaml", "zod"] },
  "local-cloud": { imports: ["cluster", "topology", "backup"], modules: [...anyBuiltin, "yaml", "zod"] },
  rehearse: {
    imports: ["topology", "report", "local-cloud"],
    modules: ["node:https", "node:timers/promises", "node:tls", "yaml", "zod"],
  },
  workflow: {
    imports: ["cluster", "topology", "backup", "plan", "constructs", "probe", "propose", "report", "terraform"],
    modules: ["node:crypto", "node:fs/promises", "node:path", "node:util", "zod"],
  },
  // `terraform`: how its runs are set up is the same for both front ends.
  adapters: {
    imports: [
      "cluster",
      "topology",
      "backup",
      "plan",
      "doctor",
      "constructs",
      "propose",
      "terraform",
      "google",
      "workflow",
    ],
    modules: [...anyBuiltin, "@peculiar/x509", "fflate", "gaxios", "reflect-metadata", "zod"],
  },
  action: {
    imports: [
      ...["cluster", "topology", "backup", "plan", "constructs", "probe", "propose", "report"],
      ...["terraform", "github", "workflow", "adapters"],
    ],
    modules: [...anyBuiltin, "@actions/*"],
  },
  cli: {
    imports: [
      ...["cluster", "topology", "backup", "plan", "doctor", "bootstrap", "constructs", "probe", "propose", "report"],
      ...["import", "monitoring", "terraform", "local-cloud", "rehearse", "workflow", "adapters", "../package.json"],
    ],
    modules: [...anyBuiltin, "commander", "yaml", "zod"],
  },
} as const satisfies Record<string, Layer>;

/** A row for each folder of `src`, from the lowest to the highest. */
export const folders: Readonly<Record<string, Layer>> = { ...pure, ...edges };

/** Files with a row of their own, by their path from `src`: they may import this, and nothing that their folder may. */
export const files: Readonly<Record<string, Layer>> = {
  // The version is a constant of the program; the bundle holds it.
  "cluster/release.ts": { imports: ["../package.json"], modules: [] },
  // The text of these files is a constant of the program; the bundle holds it.
  "bootstrap/instance-files.ts": { imports: [], modules: ["node:fs"] },
  "bootstrap/startup-script.ts": {
    imports: ["bootstrap/archive", "bootstrap/instance-files.ts"],
    modules: ["node:crypto", "node:fs"],
  },
  // The barrel of the bindings costs seconds, so each is imported by its full path.
  "constructs/cdktf/cdktf.ts": {
    imports: [],
    modules: ["@cdktf/provider-google/lib/**", "cdktf", "cdktf/package.json", "constructs"],
  },
  "cli.ts": { imports: ["cli"], modules: [] },
  "launcher.ts": { imports: ["cli"], modules: ["node:path"] },
  "action.ts": { imports: ["cluster", "action", "report"], modules: ["@actions/core"] },
};

/** The folder `stacks`, beside `src`. */
export const stacks: Layer = { imports: ["cluster", "constructs"], modules: ["node:fs", "node:path"] };

/** The example app, which has nothing but packages: of ours, the public face of the constructs. */
export const example: Layer = {
  imports: [],
  modules: ["@cdktf/provider-google/lib/**", "cdktf", "node:fs", "quorate/constructs"],
};

/** Folders of `src` whose files import each other in a circle. All others are kept free of circles. */
export const knownCircles: readonly string[] = [];
