import { describe, expect, test } from "@jest/globals";
import { setVersions } from "../../../src/cluster/edit/set-versions.ts";
import { parseClusterFile } from "../../../src/cluster/parse.ts";
import { dueUpgrade, type FileVersions, nextRelease } from "../../../src/cluster/releases/next-versions.ts";
import { type Minor, newestOf } from "../../../src/cluster/releases/releases.ts";
import { versions } from "../../change/upgrade/versions-fixture.ts";
import { clusterText } from "../../kit/cluster/cluster-text.ts";

const line = "  kubernetesVersion: 1.36.3\n";
const plain = clusterText({ zones: "bcd" });
const wanted = (text: string) =>
  ({ emulatedVersion: undefined, etcdVersion: undefined, ...versions(text) }) as FileVersions;
const edit = (text: string, to: string) => {
  const outcome = setVersions(text, "a.yaml", wanted(to));
  return "refused" in outcome ? outcome.refused.map(({ code }) => code).join() : outcome.text;
};

describe.each([
  ["as it is generated", (text: string) => text],
  ["from Windows", (text: string) => `\uFEFF${text.replaceAll("\n", "\r\n")}`],
])("a file %s", (_, saved) => {
  test.each([
    [
      '  kubernetesVersion: "1.36.3" # ours\n',
      "1.37.3/1.36.3",
      '  kubernetesVersion: "1.37.3" # ours\n  emulatedVersion: 1.36.3\n',
    ],
    ["  kubernetesVersion: 1.37.3\n  emulatedVersion: 1.36.3 # soak\n", "1.37.3", "  kubernetesVersion: 1.37.3\n"],
    ["  emulatedVersion: 1.36.3\n  kubernetesVersion: 1.37.3\n", "1.36.3", line],
    [line, "1.36.3 etcd 3.7.5", `${line}  etcd: { version: 3.7.5 }\n`],
    [
      `${line}  etcd:\n    # Always.\n    quorumReads: true\n`,
      "1.36.3 etcd 3.7.5",
      `${line}  etcd:\n    version: 3.7.5\n    # Always.\n    quorumReads: true\n`,
    ],
    [
      `${line}  etcd: { quorumReads: true }\n`,
      "1.36.3 etcd 3.7.5",
      `${line}  etcd: { version: 3.7.5, quorumReads: true }\n`,
    ],
    [`${line}  etcd: { version: 3.6.16 }\n`, "1.36.3 etcd 3.7.5", `${line}  etcd: { version: 3.7.5 }\n`],
  ])("%j gets %s, and keeps all else", (before, to, after) => {
    expect(edit(saved(plain.replace(line, before)), to)).toBe(saved(plain.replace(line, after)));
  });
});

test("a version that another key refers to is not edited", () => {
  const shared = `${plain.replace(line, "  kubernetesVersion: &v 1.36.3\n")}  workers: [{ name: a, size: 1, zones: [europe-west1-b], labels: { v: *v } }]\n  addons: { network: flannel }\n`;
  expect(edit(shared, "1.36.8")).toBe("Q071");
});

test("an argument that the new version has dropped stops the edit", () => {
  const text = clusterText({
    zones: "bcd",
    apiServer: { extraArgs: { "feature-gates": "A=true, kube:SidecarContainers=true" } },
  });
  expect([edit(text, "1.36.8").includes("1.36.8"), edit(text, "1.37.3")]).toEqual([true, "Q183"]);
});

test.each([
  ["1.34.2", "Q182"],
  ["1.37.3/1.35.2", "Q180"],
  ["1.37.3/1.37.1", "Q180"],
  ["1.37.3 etcd 3.6.8", "Q181"],
  ["1.37.3 etcd v3.7.5", "Q181"],
  ["1.37.3 etcd 3.8.0", "Q181"],
])("a file with %s draws %s", (text, code) => {
  expect(parseClusterFile(clusterText({ zones: "bcd", ...versions(text) }), "a.yaml").diagnostics).toMatchObject([
    { code },
  ]);
});

test("the next release is the newest patch, then the next minor", () => {
  expect(["1.36.3", "1.36.8", "1.36.20", "1.37.3"].map(nextRelease)).toEqual(["1.36.8", "1.37.3", "1.37.3", undefined]);
});

test.each([
  ["1.36.3", "2027-01-01", false, "1.36.8"],
  ["1.36.8", "2027-01-01", false, undefined],
  ["1.36.3", "2027-04-01", false, "1.37.3/1.36.3"],
  ["1.37.3", "2028-01-01", false, undefined],
  ["1.37.1/1.36.3", "2027-01-01", false, "1.37.3/1.36.3"],
  ["1.37.1/1.36.3", "2027-01-01", true, "1.37.1"],
])("D13: for %s on %s (soaked: %s), the proposal is %s", async (present, day, isSoaked, expected) => {
  const due = await dueUpgrade(wanted(present), {
    now: Date.parse(day),
    isSoaked,
    newest: async (minor: Minor) => newestOf(minor),
  });
  expect(due?.versions).toEqual(expected && wanted(expected));
});
