import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, expect, test } from "@jest/globals";
import { endpoint } from "../../src/cluster/file/endpoint/endpoint.ts";
import { printClusterMetadata } from "../../src/topology/cluster-metadata.ts";
import { metadataKey } from "../../src/topology/names.ts";
import { atRest } from "../kit/cluster/cluster-fixture.ts";
import { ask, python } from "../kit/python.ts";

/** What an instance makes of its metadata: its settings, and which modules it runs by. */
const program = `import json, sys
from dataclasses import asdict
from quorate.endpoint import endpoint_of
from quorate.roles import role_of
from quorate.settings import read_settings
json.load(sys.stdin)
settings = read_settings()
chosen = {"role": role_of(settings).__name__, "endpoint": endpoint_of(settings).__name__}
json.dump({"settings": asdict(settings), "chosen": chosen}, sys.stdout)`;

const { settings } = atRest("b");
const cluster = printClusterMetadata(settings, "192.0.2.1");
let server: Server | undefined;

afterEach(() => void server?.close());

/** What an instance with these attributes makes of them. */
async function read(attributes: Readonly<Record<string, string>>): Promise<unknown> {
  const values: Readonly<Record<string, string>> = {
    "project/project-id": "acme",
    "instance/name": "prod-b",
    "instance/id": "42",
    "instance/machine-type": "projects/7/machineTypes/n2-custom-4-8192",
    "instance/zone": "projects/7/zones/europe-west1-b",
    "instance/network-interfaces/0/ip": "10.132.0.2",
  };
  const listening = createServer(({ url = "" }, response) => {
    const path = url.slice(1);
    const value = values[path] ?? attributes[path.replace("instance/attributes/", "")];
    response.writeHead(value === undefined ? 404 : 200).end(value);
  });
  server = listening;
  await new Promise<void>((done) => listening.listen(0, "127.0.0.1", done));
  const { port } = listening.address() as AddressInfo;
  return python(program, null, { QUORATE_METADATA_URL: `http://127.0.0.1:${port}` });
}

test.each(["init", "join"])(
  "a replica that is to %s is one of the control plane, and knows its cluster",
  async (role) => {
    const attributes = {
      [metadataKey.cluster]: cluster,
      [metadataKey.role]: role,
      [metadataKey.kubernetesVersion]: "1.36.3",
      [metadataKey.etcdVersion]: "3.6.16",
    };
    expect(await read(attributes)).toEqual({
      chosen: { role: "quorate.roles.control_plane", endpoint: "quorate.endpoint.external" },
      settings: {
        project: "acme",
        name: "prod-b",
        instance_id: "42",
        zone: "europe-west1-b",
        ip: "10.132.0.2",
        cluster: "prod",
        endpoint_kind: settings.endpoint.kind,
        endpoint: "192.0.2.1",
        port: 6443,
        allowed: [],
        internal_endpoint: "",
        extra_sans: [],
        pod_cidr: "10.244.0.0/16",
        service_cidr: "10.96.0.0/12",
        role,
        kubernetes_version: "1.36.3",
        etcd_version: "3.6.16",
        emulated_version: "",
        kubelet_version: "",
        etcd_quota: "",
        etcd_servers: [],
        api_server: "",
        pool: "",
        machine_type: "",
        node_labels: "",
        node_taints: "",
        pool_accounts: [],
        health_port: 0,
      },
    });
  },
);

test.each<[string, string, Readonly<Record<string, string>>, string]>([
  ["an etcd node", "etcd-init", { [metadataKey.etcdVersion]: "3.6.16" }, "etcd_node"],
  ["a node of a pool", "worker", { [metadataKey.pool]: "general" }, "worker"],
  ["an API server beside etcd nodes", "join", { [metadataKey.etcdServers]: '["prod-etcd-b.z"]' }, "api_server"],
])("%s has a role of its own (B1, C2)", async (_, role, more, module) => {
  const attributes = {
    [metadataKey.cluster]: cluster,
    [metadataKey.role]: role,
    [metadataKey.kubernetesVersion]: "1.36.3",
  };
  expect(await read({ ...attributes, ...more })).toMatchObject({ chosen: { role: `quorate.roles.${module}` } });
});

test.each([
  ["role", cluster, "guest", /Halt: this agent does not support the role 'guest'/],
  ["kind of endpoint", cluster.replace('"external"', '"moon"'), "join", /Halt: .* the endpoint kind 'moon'/],
])("a %s that is unknown here stops the instance with the reason", async (_, text, role, reason) => {
  const attributes = {
    [metadataKey.cluster]: text,
    [metadataKey.role]: role,
    [metadataKey.kubernetesVersion]: "1.36.3",
    [metadataKey.etcdVersion]: "3.6.16",
  };
  await expect(read(attributes)).rejects.toThrow(reason);
});

test("instances know every kind of endpoint that a cluster file can name, and no other", async () => {
  const kinds = endpoint.metadata.options.map(({ shape }) => shape.kind.value);
  const known = await ask("from quorate.endpoint import KINDS\ndef answer(): return sorted(KINDS)", [[]]);
  expect(known).toEqual([kinds.toSorted()]);
});

test("C2: a node of a pool gives its Node the label of its machine type, as the autoscaler expects", async () => {
  const { settings: found } = Object(
    await read({
      [metadataKey.cluster]: cluster,
      [metadataKey.role]: "worker",
      [metadataKey.kubernetesVersion]: "1.36.3",
      [metadataKey.pool]: "general",
    }),
  );
  const joining = `from quorate.kubeadm.configuration import node_join_documents
from quorate.settings import Settings
answer = lambda settings: json.dumps(node_join_documents(Settings(**settings), ""))`;
  expect(String(await ask(joining, [[found]]))).toContain(",node.kubernetes.io/instance-type=n2-custom-4-8192");
});
