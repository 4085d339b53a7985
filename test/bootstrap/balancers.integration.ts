import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { ensureKubernetes } from "../../scripts/kubernetes/programs.ts";
import { balancerRefusal } from "../../src/addons/no-balancers/no-balancers.ts";
import { ask } from "../kit/python.ts";
import { type ApiServer, startApiServer, until } from "./charts/api-server.ts";

const services = "/api/v1/namespaces/kube-system/services";
const program = `
from quorate import tls
from quorate.agent import balancers
from contextlib import redirect_stdout
def answer(server, keys):
    with redirect_stdout(sys.stderr):
        return balancers.delete_all(tls.Client(server, f"{keys}/ca.crt", f"{keys}/server.crt", f"{keys}/server.key"))`;
let api: ApiServer;

beforeAll(async () => {
  api = await startApiServer(await ensureKubernetes({ log: (line) => void process.stderr.write(`${line}\n`) }));
}, 1_800_000);
afterAll(() => api?.close());

const turn = async () => ((await ask(program, [[api.url, api.folder]])) as unknown[])[0];
const create = (name: string, type: string | undefined, ...finalizers: string[]) =>
  api.call("POST", services, { metadata: { name, finalizers }, spec: { type, ports: [{ port: 80 }] } });

test("A4: a replica deletes Services with load balancers once nobody can make them again, and waits for the controller", async () => {
  await create("web", "LoadBalancer", "service.kubernetes.io/load-balancer-cleanup");
  await create("held", "LoadBalancer", "example.com/other");
  expect(await turn()).toBeNull();
  expect((await api.call("GET", `${services}/web`)).metadata.deletionTimestamp).toBeUndefined();

  for (const each of balancerRefusal)
    await api.call("POST", `/apis/${each.apiVersion}/${each.kind.toLowerCase().replace(/y$/, "ie")}s`, each);
  await until(async () => (await turn()) !== null);
  await create("inner", undefined);
  expect(await turn()).toEqual(["kube-system/web"]);
  await api.call("PATCH", `${services}/web`, { metadata: { finalizers: null } });
  expect(await turn()).toEqual([]);
  await expect(create("web", "LoadBalancer")).rejects.toThrow("being deleted");
  await expect(api.call("PATCH", `${services}/inner`, { spec: { type: "LoadBalancer" } })).rejects.toThrow(
    "being deleted",
  );
}, 300_000);
