import { expect, test } from "@jest/globals";
import { parseClusterFile } from "../../../src/cluster/parse.ts";
import { validFile, validFileOver, validFileWith } from "../../kit/cluster/valid-file.ts";
import { fileWithValues } from "./values-file.ts";

const spec = (part: string) => validFileOver(`spec: { ${part} }`);
const pool = (keys: string) => spec(`addons: { network: flannel }, workers: [{ zones: [europe-west1-b], ${keys} }]`);
const apiServer = (keys: string) => spec(`controlPlane: { apiServer: { ${keys} } }`);
const issuer = (keys: string) => apiServer(`authentication: { issuers: [{ name: a, audiences: [b], ${keys} }] }`);
const google = (claims: string) => issuer(`url: "https://accounts.google.com", requiredClaims: { ${claims} }`);

test.each<[string, string, string[]]>([
  ["a hyphen in a pool's name", pool("name: md-0, size: 1"), ["Q099 .*without hyphens"]],
  ["replicas of a pool", pool("name: a, replicas: 3"), ["Q010 .*Write size instead"]],
  ["Terraform's spelling", pool("name: a, node_count: 3"), ["Q010 .*Write size instead"]],
  ["kube-apiserver's word", spec("emulationVersion: 1.35.3"), ["Q010 .*Write emulatedVersion instead"]],
  ["preemptible", pool("name: a, size: 1, preemptible: true"), ["Q010 .*Write spot instead"]],
  ["nodeLabels", pool("name: a, size: 1, nodeLabels: { a: b }"), ["Q010 .*Write labels instead"]],
  ["bounds beside the size", pool("name: a, size: 1, maxSize: 3"), ["Q010 .*Write autoscale: "]],
  ["bounds", pool("name: a, autoscale: { min: 1, maxNodeCount: 3 }"), ["Q010 .*Write max instead"]],
  ["a taint as a mapping", pool("name: a, size: 1, taints: [{ key: a }]"), ["Q012 .*KEY=VALUE:EFFECT"]],
  ["kubeadm's range", spec("network: { podSubnet: 10.0.0.0/16 }"), ["Q010 .*Write podCidr instead"]],
  ["a list as an argument", apiServer("extraArgs: { feature-gates: [A, B] }"), ["Q012 .*with commas"]],
  ["profiling", apiServer('extraArgs: { profiling: "false" }'), ["Q128 .*false already"]],
  ["anonymous-auth", apiServer('extraArgs: { anonymous-auth: "false" }'), ["Q128 .*only /livez"]],
  ["a template", fileWithValues("a: {{ .Release.Name }}"), ["Q008 .*in quotes"]],
  ["a template with a suffix", fileWithValues("a: {{ .Release.Name }}-db"), ["Q001 .*in quotes"]],
  ["a code fence", `\`\`\`yaml\n${validFile}\`\`\`\n`, ["Q001 .*Markdown"]],
  ["an empty required key", validFileWith("\n  name: prod", ""), ["Q012 .*keys to values$"]],
  ["true for a mapping", spec("addons: { network: flannel, monitoring: true }"), ["Q012 .*Write {} for the defaults"]],
  ["true for a mapping with required keys", spec("etcd: { backup: true }"), ["Q012 .*Write a mapping"]],
  ["a boolean claim", google("hd: a.example, email_verified: true"), ["Q012 .*only claims that the token has as text"]],
  ["a boolean claim in quotes", google('email_verified: "true"'), ["Q126 .*Add hd", "Q123 .*boolean"]],
  ["a claim that names no owner", google("locale: de"), ["Q126 "]],
  ["a claim in Greek", issuer('url: "https://a.example", requiredClaims: { team: Ομάδα }'), []],
  [
    "a discovery document",
    issuer('url: "https://a.example/.well-known/openid-configuration"'),
    ["Q125 .*Remove /.well-known"],
  ],
])("the remedy fits %s", (_, text, expected) => {
  const { diagnostics } = parseClusterFile(text, "prod.yaml");
  expect(diagnostics.map(({ code, message, remedy }) => `${code} ${message}. ${remedy}`)).toEqual(
    expected.map((pattern) => expect.stringMatching(pattern)),
  );
});
