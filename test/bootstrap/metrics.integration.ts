import { expect, test } from "@jest/globals";
import { ask } from "../kit/python.ts";

const monitoring = JSON.stringify({ pools: { general: 3, gen: 0 } });
const replica = { "quorate-role": "join", "quorate-monitoring": monitoring };

async function samples(report: object, attributes: object): Promise<string[]> {
  const [text = ""] = (await ask("from quorate.metrics.report import render as answer", [
    [report, attributes],
  ])) as string[];
  return text.split("\n").filter((line) => /^quorate_/.test(line));
}

test("C6: the leader counts the voters that answer, and a pool has the nodes of all its groups", async () => {
  const report = {
    ...{ agent: "0123456789ab", role: "leader", voters: ["b", "c", "d"], unreachable: ["d"], alarms: ["NOSPACE"] },
    ...{ apiReady: true, acceptsEndpoint: false, drained: false, certificateDays: 0, caDays: 2 },
    ...{ nodes: { "general-b": 1, "general-2-c": 1 }, backup: { ageSeconds: null } },
  };
  expect(await samples(report, { ...replica, "quorate-backup": '{"everySeconds":300}' })).toEqual([
    'quorate_agent_info{version="0123456789ab"} 1.0',
    "quorate_certificate_remaining_seconds 0.0",
    "quorate_ca_remaining_seconds 172800.0",
    "quorate_api_ready 0.0",
    "quorate_drained 0.0",
    "quorate_etcd_voters 3.0",
    "quorate_etcd_reachable_voters 2.0",
    'quorate_etcd_alarm{alarm="NOSPACE"} 1.0',
    'quorate_etcd_alarm{alarm="CORRUPT"} 0.0',
    "quorate_backup_interval_seconds 300.0",
    'quorate_pool_wanted_nodes{pool="general"} 3.0',
    'quorate_pool_wanted_nodes{pool="gen"} 0.0',
    'quorate_pool_ready_nodes{pool="general"} 2.0',
    'quorate_pool_ready_nodes{pool="gen"} 0.0',
  ]);
});

test("C6: an etcd node is not a replica that is out of service", async () => {
  const report = { role: "none", voters: [], apiReady: false, drained: true };
  expect(await samples(report, { ...replica, "quorate-role": "etcd-join" })).toEqual([
    'quorate_agent_info{version=""} 1.0',
  ]);
});

test("C6: the port answers only its paths, says when a program is down, and goes on after many scrapes", async () => {
  const program = `import threading
from http.client import HTTPConnection
from quorate.metrics.server import Server
def down():
    raise OSError("refused")
server = Server(("127.0.0.1", 0), {"/up": lambda: b"a 1", "/down": down})
threading.Thread(target=server.serve_forever, daemon=True).start()
def answer(path):
    connection = HTTPConnection(*server.server_address, timeout=30)
    connection.request("GET", path)
    response = connection.getresponse()
    return f"{response.status} {response.read().decode()}"`;
  const paths = [...Array<string>(40).fill("/down"), "/up", "/debug/pprof"].map((path) => [path]);
  expect(((await ask(program, paths)) as string[]).slice(-3)).toEqual(["503 ", "200 a 1", "404 "]);
});
