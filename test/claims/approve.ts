import type { Mutation } from "./mutation.ts";

const approval = "test/action/requirements/missing-approval.test.ts";
const records = "test/github/check-run.integration.ts";

/** Who approved, what the record is worth, and what a digest covers. */
export const approveMutations: readonly Mutation[] = [
  {
    claim: "An apply before the merge needs an approval of exactly the head",
    file: "src/action/requirements/missing-approval.ts",
    find: " && !isOfOtherBase",
    replace: "",
    test: approval,
    name: "an approval that is",
  },
  {
    claim: "An apply before the merge needs an approval of exactly the head",
    file: "src/action/requirements/missing-approval.ts",
    find: "commit === head && !isOfOtherBase",
    replace: "!isOfOtherBase",
    test: approval,
    name: "an approval that is",
  },
  {
    claim: "An apply before the merge needs an approval of exactly the head",
    file: "src/action/requirements/missing-approval.ts",
    find: "!isIn([author, ...askers], login)",
    replace: "!isIn([author], login)",
    test: approval,
    name: "an approval that is",
  },
  {
    claim: "An apply before the merge needs an approval of exactly the head",
    file: "src/action/requirements/missing-checks.ts",
    find: "({ passed }) => !passed",
    replace: "() => false",
    test: "test/action/requirements/missing-checks.test.ts",
    name: "names each that has failed",
  },
  {
    claim: "A variable that is not set does not loosen",
    file: "src/action/requirements/requirement.ts",
    find: "if (words.length === 0) return requirements;",
    replace: "",
    test: "test/action/requirements/requirement.test.ts",
    name: "asks for",
  },
  {
    claim: "The record of review is a check run of the App",
    file: "src/github/check-run.ts",
    find: "by?.slug === app && ",
    replace: "",
    test: records,
    name: "another app's check of the same name counts for nothing",
  },
  {
    claim: "The action reports records that no run of it leaves behind",
    file: "src/github/check-run.ts",
    find: "return size > 1 ?",
    replace: "return size > 9 ?",
    test: records,
    name: "raises a doubt where one attempt of a run has two",
  },
  {
    claim: "A reviewed plan is not applied to another state",
    file: "src/plan/digest.ts",
    find: "canonicalJson({ cluster, project, backend, googleProviderVersion, steps: essence })",
    replace: "canonicalJson({ cluster, project, googleProviderVersion, steps: essence })",
    test: "test/propose/plan-digest.test.ts",
    name: "are another plan",
  },
  {
    claim: "A reviewed plan is not applied to another state",
    file: "src/plan/reviewed.ts",
    find: "return next === left && ",
    replace: "return (rest.length === 0 || next === left) && ",
    test: "test/plan/reviewed.test.ts",
    name: "neither whole nor in part",
  },
  {
    claim: "The reviewers of an environment approve one commit",
    file: "src/action/files/started-with.ts",
    find: "inputs.applyNewerCommits ? [commit] : [context.sha, commit]",
    replace: "[commit]",
    test: "test/github/own-app.integration.ts",
    name: "what was merged while they were asked is left to its own run",
  },
];
