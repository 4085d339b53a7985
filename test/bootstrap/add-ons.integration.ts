import { expect, test } from "@jest/globals";
import { python } from "../kit/python.ts";

interface Turn {
  readonly replica: "b" | "c";
  /** In seconds. */
  readonly at: number;
  /** Manifests by add-on, as the replica is told. */
  readonly wanted: Readonly<Record<string, readonly object[]>>;
  /** Whether all pods are. */
  readonly ready?: boolean;
  /** Nodes, of two, whose kubelets are silent. */
  readonly dead?: number;
  /** After how many calls of kubectl the replica dies. */
  readonly patience?: number;
  /** Objects that somebody has deleted. */
  readonly lost?: readonly string[];
}

const pods = { apiVersion: "apps/v1", kind: "DaemonSet", metadata: { name: "pods" }, spec: { template: {} } };
const rights = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "rights" } };
const both = { flannel: [rights, pods] };

test.each<[string, Turn[], [string[] | string, string[]][]]>([
  [
    "an add-on is there when its pods are ready",
    [
      { replica: "b", at: 0, wanted: both, ready: false },
      { replica: "b", at: 10, wanted: both },
    ],
    [
      [[], ["pods", "rights"]],
      [["flannel"], ["pods", "rights"]],
    ],
  ],
  [
    "one that the API refuses holds up no other",
    [{ replica: "b", at: 0, wanted: { first: [{ ...rights, kind: "Refused" }], ...both } }],
    [[["flannel"], ["pods", "rights"]]],
  ],
  [
    "nobody waits for the pod of a node that is dead",
    [{ replica: "b", at: 0, wanted: both, ready: false, dead: 1 }],
    [[["flannel"], ["pods", "rights"]]],
  ],
  [
    "nor where as many nodes are dead as it has pods: it may run on some nodes only",
    [{ replica: "b", at: 0, wanted: both, ready: false, dead: 2 }],
    [[["flannel"], ["pods", "rights"]]],
  ],
  [
    "what its manifests have no more is deleted, and all of it when it is not wanted",
    [
      { replica: "b", at: 0, wanted: both },
      { replica: "b", at: 10, wanted: { flannel: [pods] } },
      { replica: "b", at: 20, wanted: {} },
    ],
    [
      [["flannel"], ["pods", "rights"]],
      [["flannel"], ["pods"]],
      [[], []],
    ],
  ],
  [
    "a CRD outlives its add-on",
    [
      { replica: "b", at: 0, wanted: { disks: [{ ...rights, kind: "CustomResourceDefinition" }, pods] } },
      { replica: "b", at: 10, wanted: {} },
    ],
    [
      [["disks"], ["pods", "rights"]],
      [[], ["rights"]],
    ],
  ],
  [
    "one replica at a time applies (A10): another one that is told of something else waits until that one is silent for two minutes",
    [
      { replica: "b", at: 0, wanted: both },
      { replica: "c", at: 1, wanted: { flannel: [pods] } },
      { replica: "c", at: 120, wanted: { flannel: [pods] } },
      { replica: "c", at: 121, wanted: { flannel: [pods] } },
    ],
    [
      [["flannel"], ["pods", "rights"]],
      [[], ["pods", "rights"]],
      [[], ["pods", "rights"]],
      [["flannel"], ["pods"]],
    ],
  ],
  [
    "a replica that dies after it has applied leaves nothing that the next one does not know",
    [
      { replica: "b", at: 0, wanted: both, patience: 1 },
      { replica: "c", at: 10, wanted: {} },
      { replica: "c", at: 130, wanted: {} },
    ],
    [
      ["cut short", ["pods", "rights"]],
      [[], ["pods", "rights"]],
      [[], []],
    ],
  ],
  [
    "while all is well, nothing is asked for a minute",
    [
      { replica: "b", at: 0, wanted: both },
      { replica: "b", at: 59, wanted: both, patience: 0 },
      { replica: "b", at: 60, wanted: both, patience: 0 },
    ],
    [
      [["flannel"], ["pods", "rights"]],
      [["flannel"], ["pods", "rights"]],
      ["cut short", ["pods", "rights"]],
    ],
  ],
  [
    "what somebody has deleted comes back within five minutes",
    [
      { replica: "b", at: 0, wanted: both },
      { replica: "b", at: 239, wanted: both, lost: ["rights"] },
      { replica: "b", at: 300, wanted: both },
    ],
    [
      [["flannel"], ["pods", "rights"]],
      [["flannel"], ["pods"]],
      [["flannel"], ["pods", "rights"]],
    ],
  ],
])("A10: %s", async (_, turns, expected) => {
  expect(await python("add_ons.py", turns)).toEqual(expected);
});
