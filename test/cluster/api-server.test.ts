import { expect, test } from "@jest/globals";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { optionsText, staff } from "../kit/cluster/api-server-fixture.ts";
import { validFileOver } from "../kit/cluster/valid-file.ts";

const said = (apiServer: object) =>
  parseClusterFile(validFileOver(JSON.stringify({ spec: { controlPlane: { apiServer } } })), "a.yaml").diagnostics;
const codes = (apiServer: object) => said(apiServer).map(({ code }) => code);
const issuers = (...all: object[]) => ({ authentication: { issuers: all.map((each) => ({ ...staff, ...each })) } });
const rule = (parts: object) => ({ audit: { rules: [{ level: "None", ...parts }] } });

test.each<[string, object]>([
  ["Q125", issuers({ name: "kubeadm" })],
  ["Q125", issuers({ name: "quorate" })],
  ["Q125", issuers({ name: "system:node" })],
  ["Q125", issuers({ url: "http://login.example.com" })],
  ["Q125", issuers({ audiences: [] })],
  ["Q125", issuers({ audiences: ["quorate/acme-prod/prod"] })],
  ["Q125", issuers({ requiredClaims: { "": "a" } })],
  ["Q125", issuers({}, { name: "other" })],
  ["Q125", issuers({}, { url: "https://other.example.com" })],
  ["Q125", issuers({ url: "https://accounts.google.com", requiredClaims: { hd: "a" }, groupsClaim: "groups" })],
  ["Q127", rule({ nonResourceURLs: ["/a*b"] })],
  ["Q127", rule({ resources: [{ resourceNames: ["a"] }] })],
  ["Q012", { authentication: { issuers: [7] } }],
])("C13: %s refuses %j", (code, options) => {
  expect(codes(options)).toEqual([code]);
});

test("C13: options that leave no room in the metadata are refused", () => {
  expect(codes(rule({ users: ["a".repeat(33_000)] }))).toEqual(["Q125"]);
});

test.each([
  { url: "https://me:sesame@audit.example.com" },
  { url: "https://audit.example.com/?token=sesame" },
  { url: `https://audit.example.com/v1/${"sesame1".repeat(5)}` },
  { url: staff.url, certificateAuthority: "-----BEGIN PRIVATE KEY-----\nsesame\n-----END PRIVATE KEY-----\n" },
])("C13: a secret is refused, and not repeated: %j", (webhook) => {
  expect(codes({ audit: { webhook } })).toEqual(["Q125"]);
  expect(JSON.stringify(said({ audit: { webhook } }))).not.toContain("sesame");
});

test.each([
  ["etcd-servers", "a", false],
  ["etcd_servers", "a", false],
  ["oidc-issuer-url", "a", false],
  ["client-ca-file", "a", false],
  ["service-account-issuer", "a", false],
  ["shutdown-delay-duration", "0s", false],
  ["disable-admission-plugins", "LimitRanger,NodeRestriction", false],
  ["runtime-config", "apps/v1=false", false],
  ["v", "2\n", false],
  ["v", "2 --etcd-servers=a", false],
  ["disable-admission-plugins", "LimitRanger", true],
  ["runtime-config", "api/beta=false,api/all=true", true],
  ["tls-min-version", "VersionTLS13", true],
])("C13: the argument %s=%j is allowed: %s", (name, value, allowed) => {
  expect(codes({ extraArgs: { [name]: value } })).toEqual(allowed ? [] : ["Q128"]);
});

test("C13: neither empty sections nor the order of keys restart an API server", () => {
  expect(optionsText({ audit: { rules: [] }, extraArgs: {} })).toBeUndefined();
  expect(optionsText({ extraArgs: { b: "1", a: "2" } })).toBe('{"extraArgs":{"a":"2","b":"1"}}');
});
