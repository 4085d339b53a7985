/** Mutation testing of the planner: `npm run test:mutation`, see CONTRIBUTING.md. */

// The same plans and torn steps for every mutant.
process.env.QUORATE_SEED ??= "1";

export default {
  mutate: ["src/plan/**/*.ts", "src/change/**/*.ts", "src/topology/**/*.ts"],
  // Texts that only people read; the plugin says which (test/mutation/wording.ts).
  ignorers: ["wording"],
  plugins: ["./test/mutation/wording.ts", "./test/mutation/test-runner.ts"],
  testRunner: "loaded-once",
  // Some mutants make lists that grow without end.
  testRunnerNodeArgs: ["--no-warnings", "--max-old-space-size=3072"],
  coverageAnalysis: "perTest",
  // What runs only while a file is loaded would need a process for each mutant: seconds instead of milliseconds.
  ignoreStatic: true,
  // TypeScript 7 has no API that Stryker could read its configuration with.
  ignorePatterns: ["bench", "dist", "docs/images", "lab", "stacks", "tsconfig.json"],
  concurrency: 1,
  // An endless loop is found by counting; a busy machine is none.
  timeoutMS: 600_000,
  dryRunTimeoutMinutes: 60,
  incrementalFile: "reports/mutation/incremental.json",
  htmlReporter: { fileName: "reports/mutation/index.html" },
  jsonReporter: { fileName: "reports/mutation/mutation.json" },
  reporters: ["progress-append-only", "clear-text", "html", "json"],
  clearTextReporter: { logTests: false, allowColor: false },
  thresholds: { high: 95, low: 90, break: 90 },
};
