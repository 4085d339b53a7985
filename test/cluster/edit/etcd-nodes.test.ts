import { describe, expect, test } from "@jest/globals";
import { addInstances } from "../../../src/cluster/edit/add-instances.ts";
import type { EditOutcome } from "../../../src/cluster/edit/edited.ts";
import { removeInstances } from "../../../src/cluster/edit/remove-instances.ts";
import { validFile, validFileWith } from "../../kit/cluster/valid-file.ts";

const nodes = (zones: string) => [...zones].map((zone) => `      - zone: europe-west1-${zone}\n`).join("");
const fileWith = (zones: string) =>
  validFileWith("    topology: stacked\n", `    topology: external\n    nodes:\n${nodes(zones)}`);

function textOf(outcome: EditOutcome): string {
  if ("refused" in outcome) throw new Error(outcome.refused.map(({ message }) => message).join("; "));
  return outcome.text;
}

function refusalOf(outcome: EditOutcome): string[] {
  return "refused" in outcome ? outcome.refused.map(({ code, message }) => `${code}: ${message}`) : [];
}

describe("etcd nodes are added and removed as replicas are (A2, A3, B1)", () => {
  test("new ones come after those that are there, with names of their own", () => {
    const text = textOf(addInstances(fileWith("bcd"), "cluster.yaml", { zones: ["b", "c"] }, "etcd"));
    expect(text).toBe(
      fileWith("bcd").replace(
        `nodes:\n${nodes("bcd")}`,
        [
          "nodes:\n",
          "      - zone: europe-west1-b\n        name: prod-etcd-b\n",
          "      - zone: europe-west1-c\n        name: prod-etcd-c\n",
          "      - zone: europe-west1-d\n",
          "      - name: prod-etcd-b-2\n        zone: europe-west1-b\n",
          "      - name: prod-etcd-c-2\n        zone: europe-west1-c\n",
        ].join(""),
      ),
    );
  });

  test("some go by name or zone, and the replicas stay", () => {
    const targets = ["prod-etcd-c", "d"];
    expect(textOf(removeInstances(fileWith("bcd"), "cluster.yaml", targets, "etcd"))).toBe(fileWith("b"));
  });

  test.each([
    ["one more", ["b"], "Q097: There would be 4 etcd nodes, but etcd needs 1, 3 or 5"],
    ["four more", ["b", "c", "d", "b"], "Q097: There would be 7 etcd nodes, but etcd needs 1, 3 or 5"],
  ])("not %s than an odd number", (_, zones, message) => {
    expect(refusalOf(addInstances(fileWith("bcd"), "cluster.yaml", { zones }, "etcd"))).toEqual([message]);
  });

  test("the last one stays, and a replica is none of them", () => {
    const remove = (target: string) => refusalOf(removeInstances(fileWith("b"), "cluster.yaml", [target], "etcd"));
    expect(remove("b")).toEqual(["Q097: No etcd node would be left"]);
    expect(remove("prod-c")).toEqual(['Q070: No etcd node has the name or the zone "prod-c"']);
  });

  test("where etcd runs beside the API there are none", () => {
    const message = "Q070: The cluster has no etcd nodes: etcd runs on its replicas";
    expect(refusalOf(addInstances(validFile, "cluster.yaml", { zones: ["b", "c"] }, "etcd"))).toEqual([message]);
    expect(refusalOf(removeInstances(validFile, "cluster.yaml", ["b"], "etcd"))).toEqual([message]);
  });

  test("any number of replicas is right beside them, and their machines need no disk of etcd's", () => {
    const two = removeInstances(fileWith("bcd"), "cluster.yaml", ["d"]);
    expect(refusalOf(two)).toEqual([]);
    const other = { zones: ["b"], machineType: "n4-standard-4" };
    expect(refusalOf(addInstances(fileWith("bcd"), "cluster.yaml", other))).toEqual([]);
    expect(refusalOf(addInstances(validFile, "cluster.yaml", { ...other, zones: ["b", "b"] }))).toEqual([
      "Q090: Machines of type n4-standard-4 cannot use disks of type pd-ssd",
    ]);
  });
});
