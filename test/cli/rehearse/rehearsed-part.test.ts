import { expect, test } from "@jest/globals";
import {
  ETCD_VERSION,
  KUBERNETES_VERSION,
  NEXT_ETCD_VERSION,
  NEXT_KUBERNETES_VERSION,
} from "../../../scripts/kubernetes/programs.ts";
import { debianImage } from "../../../scripts/machine-image/container-images.ts";
import { clusterFile, readClusterFile } from "../../../src/adapters/cluster-files.ts";
import { rehearsedPart } from "../../../src/cli/rehearse/rehearsed-part.ts";
import { labReleases } from "../../../src/cli/rehearse/rehearsed-versions.ts";
import { onMachines } from "../../../src/rehearse/workloads/shop.ts";
import { commandLine } from "../../kit/run/command-line.ts";

const whole = await readClusterFile("examples/whole-cluster.yaml");
const workloads = true;

test("a rehearsal asks for what the image of real machines has", () => {
  expect(onMachines).toEqual({ image: debianImage });
  expect(labReleases).toEqual({
    kubernetes: [KUBERNETES_VERSION, NEXT_KUBERNETES_VERSION],
    etcd: [ETCD_VERSION, NEXT_ETCD_VERSION],
  });
});

test("D11: pools are rehearsed only with workloads", () => {
  expect(rehearsedPart(whole, { workloads })).toMatchObject({ spec: whole.spec, diagnostics: [] });
  expect(rehearsedPart(whole, {})).toMatchObject({
    spec: { workers: [] },
    diagnostics: [{ code: "Q136", position: whole.source.positionOf(["spec", "workers"]) }],
  });
});

test.each([
  ["cilium", /addons.charts is left out.*Flannel is used instead/],
  ["rook-ceph", /addons.persistentDisk is left out.*addons.charts/],
  ["ingress-nginx", /addons.cloudControllerManager is left out/],
])("D11: what %s needs from outside is left out, and said", async (name, said) => {
  const { spec, diagnostics } = rehearsedPart(await readClusterFile(`examples/charts/${name}.yaml`), { workloads });
  expect(spec?.addons).toEqual({ ...whole.spec?.addons, metricsServer: false });
  expect(diagnostics.map(({ message }) => message).join()).toMatch(said);
});

test.each([
  ["size: 3", "size: 1", /^Q135 .* the rehearsal kills one$/],
  ["size: 3", "size: 3\n      taints: [a=b:NoSchedule]", /^Q135 .* the rehearsal kills one$/],
  ["size: 3", "size: 2", /^Q135 .* any zone$/],
  ["size: 3", "size: 12", /^$/],
  ["size: 3", "size: 13", /^Q135 .* at most 12$/],
  ["size: 3", "autoscale: { min: 0, max: 90 }", /^Q136 .* has the size 3$/],
  ["size: 3", "autoscale: { min: 5, max: 90 }", /^Q136 .* has the size 5$/],
  ["size: 3", "size: 3\n      serviceAccount: batch-nodes", /^Q136 The service account .* left out$/],
  ["1.36.3", "1.35.1", /^Q136 .* instead of 1.35.1/],
])("D11: to lose a zone, not with %j but %j", (piece, other, said) => {
  const file = clusterFile("a.yaml", whole.text.replace(piece, other));
  const { diagnostics } = rehearsedPart(file, { workloads, fault: "lose-zone" });
  expect(diagnostics.map(({ code, message }) => `${code} ${message}`).join()).toMatch(said);
});

test("D11: a file without workers and network is refused before anything starts", async () => {
  const { said, codes } = await commandLine("rehearse", "examples/demo/one-replica.yaml", "--workloads");
  expect(codes).toEqual([1]);
  expect(said).toContain("need a pod network");
  expect(said).toContain("need two nodes");
});
