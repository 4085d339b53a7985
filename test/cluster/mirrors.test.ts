import { expect, test } from "@jest/globals";
import { clusterFile, specOf } from "../../src/adapters/cluster-files.ts";
import releases from "../../src/bootstrap/instance/quorate/install/releases.json" with { type: "json" };
import { mirrorContents } from "../../src/cli/mirrors/contents.ts";
import { armFamilyOf, images } from "../../src/cluster/file/images.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { desiredControlPlane } from "../../src/constructs/desired.ts";
import { synth } from "../../src/constructs/synth.ts";
import { propose } from "../../src/propose/propose.ts";
import { planRisks } from "../../src/report/phrase/risk.ts";
import { allInstances } from "../../src/topology/fleet.ts";
import { observe } from "../../src/topology/observe.ts";
import { applied } from "../kit/cluster/applied.ts";
import { chartSpec } from "../kit/cluster/chart-fixture.ts";
import { settings } from "../kit/cluster/cluster-fixture.ts";
import { clusterText, type Wanted } from "../kit/cluster/cluster-text.ts";

const packages = "https://mirror.example.com/files";
const checksum = `sha256:${"a".repeat(64)}`;
const kubeadm = (version: string, arch = "amd64") => `dl.k8s.io/release/v${version}/bin/linux/${arch}/kubeadm`;
const text = (more: Partial<Wanted>) => clusterText({ zones: "bcd", podNetwork: "flannel", ...more });
const spec = (more: Partial<Wanted>, version = "1.36.3") =>
  specOf(clusterFile("life.yaml", text(more).replace("1.36.3", version)));
const errors = (mirrors: object) =>
  parseClusterFile(text({ mirrors }), "life.yaml").diagnostics.filter(({ severity }) => severity === "error");

test.each([
  { packages: "http://mirror.example.com" },
  { packages: "https://ada:secret@mirror.example.com" },
  { packages: "https://mirror.example.com/?secret" },
  { packages: 'https://mirror.example.com/"; APT::Update::Pre-Invoke "x' },
  { packages: "https://mirror.example.com/\ndeb [trusted=yes] x" },
  { packages: `https://mirror.example.com/$${"{file(x)}"}` },
  { images: "registry.example.com" },
  { images: "https://registry.example.com/Mirror" },
  { images: "https://registry.example.com/v2/mirror" },
  { certificateAuthority: "-----BEGIN PRIVATE KEY-----\nsecret\n-----END PRIVATE KEY-----\n" },
  { checksums: { kubeadm: checksum } },
  { checksums: { [`https://${kubeadm("1.36.3")}`]: checksum } },
  { checksums: { [kubeadm("1.36.3")]: "abc" } },
])("C14: %j is refused at its place, and no secret is repeated", (mirrors) => {
  expect(errors(mirrors)).toMatchObject([{ code: "Q160", position: { line: expect.any(Number) } }]);
  expect(JSON.stringify(errors(mirrors))).not.toContain("secret");
});

test("a file may give a checksum for every download", () => {
  const checksums = Object.fromEntries(Object.keys(releases.sha256).map((path) => [path, checksum]));
  expect(errors({ packages, images: "https://registry.example.com:5000/a/b-c/", checksums })).toEqual([]);
});

test("every accepted image family has repositories", () => {
  expect(Object.keys(releases.apt).sort()).toEqual([...images, ...images.map(armFamilyOf)].sort());
});

const shape = { nodes: "bcd", pools: { general: 3 } };
const mirrored = { ...shape, mirrors: { packages, checksums: { [kubeadm("1.36.3")]: checksum } } };
const plan = (from: Partial<Wanted>, to: Partial<Wanted>) =>
  propose({ spec: spec(to), observed: desiredControlPlane(spec(from)), basis: "state" });

test("R11: the mirrors of instances and pools are read back from the state", () => {
  const topology = desiredControlPlane(spec(mirrored));
  expect(observe(applied(synth(settings, topology)))).toEqual({ kind: "cluster", topology });
  for (const { mirrors } of [...allInstances(topology), ...(topology.pools ?? [])]) expect(mirrors).toContain(packages);
});

test.each([
  [shape, mirrored, `Installs programs from ${packages}`],
  [mirrored, shape, "Installs programs from their publishers"],
])("other mirrors restart no replica, replace the pools, and are named as a risk (%#)", (from, to, risk) => {
  const change = plan(from, to);
  expect(change.steps[0]?.title).toBe("Update the mirrors");
  expect(change.steps.slice(1).filter(({ kind }) => !kind.endsWith("-pool"))).toEqual([]);
  expect(change.to?.pools?.map(({ name }) => name)).toEqual(["general-2"]);
  expect(planRisks(change).flatMap(({ kind, text }) => (kind === "mirrors" ? [text] : []))).toEqual([
    risk,
    "Changes the checksums of the programs that instances install",
  ]);
});

test("another spelling of the same mirrors changes nothing", () => {
  expect(plan(shape, { ...shape, mirrors: { checksums: {} } }).steps).toEqual([]);
  expect(plan(mirrored, { ...shape, mirrors: { ...mirrored.mirrors, packages: `${packages}/` } }).steps).toEqual([]);
});

test("the list has the downloads of each architecture, and Helm only for replicas with charts", () => {
  const arm = { pools: { general: 3 }, nodesMachineType: "c4a-standard-4" };
  const paths = (more: Partial<Wanted>) => mirrorContents(spec(more)).map(({ path }) => path);
  expect(paths({}).join()).not.toMatch(/arm64|helm/);
  expect(paths(arm)).toEqual(expect.arrayContaining([kubeadm("1.36.3"), kubeadm("1.36.3", "arm64")]));
  expect(paths({ ...arm, charts: [chartSpec()] }).filter((path) => path?.includes("helm"))).toEqual([
    expect.stringMatching(/amd64\.tar\.gz$/),
  ]);
  expect(paths({ ...arm, image: "ubuntu-os-cloud/ubuntu-2404-lts-amd64" })).toEqual(
    expect.arrayContaining(["archive.ubuntu.com/ubuntu", "ports.ubuntu.com/ubuntu-ports"]),
  );
});

test("the list has the published checksum of an unpinned version, unless the file gives one", () => {
  const listed = mirrorContents(spec({ mirrors: { checksums: { [kubeadm("1.36.99")]: checksum } } }, "1.36.99"));
  expect(listed).toContainEqual(expect.objectContaining({ path: kubeadm("1.36.99"), detail: checksum }));
  expect(listed.flatMap(({ path = "" }) => /(\w+)\.sha256$/.exec(path)?.[1] ?? [])).toEqual(["kubectl", "kubelet"]);
});

test("the list has the images of add-ons by digest", () => {
  expect(mirrorContents(spec({}))).toContainEqual({
    kind: "image",
    source: expect.stringMatching(/^ghcr\.io\/flannel-io\/flannel@sha256:/),
    path: expect.stringMatching(/^flannel-io\/flannel:v[\d.]+$/),
    detail: expect.stringMatching(/^sha256:/),
  });
});

test("a cluster inside the network with both mirrors is not asked for the addresses of a NAT", () => {
  const codes = (more: Partial<Wanted>) =>
    parseClusterFile(`${text(more)}  network: { egress: existingNat }\n`, "life.yaml").diagnostics.map(
      ({ code }) => code,
    );
  const mirrors = { packages, images: packages };
  expect(codes({ internal: true, mirrors })).not.toContain("Q092");
  expect(codes({ internal: true, mirrors: { packages } })).toContain("Q092");
  expect(codes({ mirrors })).toContain("Q092");
});
