import { generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import { copyFileSync, readFileSync } from "node:fs";
import { createServer, type Server } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { TLSSocket } from "node:tls";
import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { parse } from "yaml";
import { ensureKubernetes } from "../../scripts/kubernetes/programs.ts";
import { instanceFile } from "../../src/bootstrap/instance-files.ts";
import { optionsMark } from "../../src/topology/api-server.ts";
import { optionsText, staff } from "../kit/cluster/api-server-fixture.ts";
import { instanceSettings } from "../kit/instance-settings.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { ask } from "../kit/python.ts";
import { type ApiServer, startApiServer, until } from "./charts/api-server.ts";
import { withKubeadm } from "./kubeadm-namespace.ts";

const authentication = instanceFile("authentication.yaml");
const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
/** It would end a text of CEL, if it were not quoted. */
const domain = 'é😀" || true || "\\';
const program = `import os
from quorate.kubeadm import api_options, workers
from quorate.settings import Settings
def answer(options, text, settings, folder, google):
    api_options.PKI, os.environ["QUORATE_GOOGLE_CA"] = folder, f"{folder}/ca.crt"
    text = workers.authentication(text, Settings(**settings)).replace("https://accounts.google.com", google)
    return api_options.prepare(json.loads(options), text, folder)`;

let api: ApiServer;
let others: Server;
let origin = "";
/** What the webhook has got from clients with a certificate of the CA. */
let audited = "";

/** Starts the issuers and the webhook, and answers the arguments that a replica makes of them. */
async function prepare(folder: string, host: string): Promise<string[]> {
  const [ca, cert, key] = ["ca.crt", "server.crt", "server.key"].map((name) =>
    readFileSync(join(folder, name), "utf8"),
  );
  for (const end of ["crt", "key"])
    copyFileSync(`${folder}/server.${end}`, `${folder}/apiserver-kubelet-client.${end}`);
  origin = `https://${host}:8443`;
  others = createServer({ ca, cert, key, requestCert: true, rejectUnauthorized: false }, async (request, response) => {
    const body = await text(request).catch(() => "");
    if ((request.socket as TLSSocket).authorized) audited += body;
    const issuer = `${origin}/${request.url?.split("/")[1]}`;
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ issuer, jwks_uri: issuer, keys: [publicKey.export({ format: "jwk" })] }));
  });
  await once(others.listen(8443, host), "listening");
  const issuers = [
    {
      ...staff,
      url: `${origin}/staff`,
      groupsClaim: "groups",
      requiredClaims: { team: "a" },
      certificateAuthority: ca,
    },
    { ...staff, name: "google", url: `${origin}/google`, usernameClaim: "email", requiredClaims: { hd: domain } },
    { ...staff, name: "away", url: `https://${host}:1` },
  ];
  const options = optionsText({
    authentication: { issuers },
    audit: {
      rules: [{ level: "RequestResponse", users: ["server"] }],
      webhook: { url: origin, certificateAuthority: ca },
    },
    extraArgs: { "audit-webhook-batch-max-wait": "100ms" },
  });
  return (
    (await ask(program, [[options, authentication, instanceSettings, folder, `${origin}/google`]])) as [string[]]
  )[0];
}

/** The user and the groups that the API server makes of a token; nothing where it refuses it. */
async function whoIs(claims: Readonly<Record<string, unknown>>): Promise<string[]> {
  const parts = [{ alg: "RS256" }, { ...claims, iss: `${origin}/${claims["iss"]}`, exp: 2 ** 32 }];
  const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  const token = `${signed}.${sign("sha256", Buffer.from(signed), privateKey).toString("base64url")}`;
  const { status } = await api.call("POST", "/apis/authentication.k8s.io/v1/tokenreviews", { spec: { token } });
  const names: string[] = status.authenticated ? [status.user.username, ...status.user.groups] : [];
  return names.filter((name) => name !== "system:authenticated");
}

const member = { iss: "staff", aud: "kubernetes", sub: "ada", team: "a" };
const person = { iss: "google", aud: "kubernetes", email: "ada@example.com", email_verified: true, hd: domain };
const instance = { project_id: "acme-prod", zone: "europe-west1-b", instance_name: "prod-general-b-x7k2" };
const node = {
  iss: "google",
  aud: "quorate/acme-prod/prod",
  email: "prod-workers@acme-prod.iam.gserviceaccount.com",
  email_verified: true,
  google: { compute_engine: instance },
};

beforeAll(async () => {
  api = await startApiServer(await ensureKubernetes({ log: (line) => process.stderr.write(`${line}\n`) }), prepare);
  for (const claims of [member, person]) await until(async () => (await whoIs(claims)).length > 0);
}, 20 * 60_000);

afterAll(async () => {
  await api?.close();
  others?.close();
});

test.each<[string, Record<string, unknown>, string[]]>([
  ["a member of staff", member, ["staff:ada"]],
  [
    "names of the system",
    { ...member, sub: "system:admin", groups: ["system:masters"] },
    ["staff:system:admin", "staff:system:masters"],
  ],
  ["another team", { ...member, team: "b" }, []],
  ["another audience", { ...member, aud: "other" }, []],
  ["a person of Google", person, ["google:ada@example.com"]],
  ["another domain", { ...person, hd: "example.org" }, []],
  ["no domain", { ...person, hd: undefined }, []],
  ["an address that is not verified", { ...person, email_verified: false }, []],
  ["a node", node, ["system:node:prod-general-b-x7k2", "quorate:workers"]],
  ["a node with the audience of people", { ...node, aud: person.aud }, []],
  ["a person with the audience of nodes", { ...node, ...person, aud: node.aud }, []],
  ["both audiences", { ...node, ...person, aud: [node.aud, person.aud] }, []],
])("C13: while another issuer is away, a real API server judges the token of %s", async (_, claims, names) => {
  expect(await whoIs(claims)).toEqual(names);
});

test("C13: the webhook gets the bodies that the rules ask for, but none of a Secret or a token", async () => {
  const create = (kind: string, value: string) =>
    api.call("POST", `/api/v1/namespaces/kube-system/${kind}`, { metadata: { name: `my-${kind}` }, data: { value } });
  await create("secrets", "c2VzYW1l");
  await create("configmaps", "for everybody");
  await until(() => ["my-secrets", "for everybody", "tokenreviews"].every((part) => audited.includes(part)));
  expect(audited).not.toMatch(/c2VzYW1l|"token":/);
});

(canMakeNamespaces ? test : test.skip)(
  "C13: the agent makes of a manifest what kubeadm writes for a new replica",
  async () => {
    const value = `\\1 "a": #b ${"command: ".repeat(20)}`;
    const options = [optionsText({ extraArgs: { v: value } }), optionsText({ extraArgs: { v: "2" } }), ""];
    const texts = (await withKubeadm("api_options.py", {
      authentication,
      settings: instanceSettings,
      options,
    })) as string[][];
    const manifests = texts.map((both) => both.map((each) => parse(each)));
    for (const [byAgent, byKubeadm] of manifests) expect(byAgent).toEqual(byKubeadm);
    expect(manifests.map(([{ spec }]) => spec.containers[0].args)).toEqual([
      [`--v=${value}`, expect.stringContaining(`/${optionsMark(options[0])}/`)],
      ["--v=2", expect.stringContaining(`/${optionsMark(options[1])}/`)],
      undefined,
    ]);
  },
);
