import { execFileSync, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { chartsText } from "../../../src/cluster/file/charts/charts-text.ts";
import { statusReport } from "../../../src/topology/status-report.ts";
import type { ChartSpec } from "../../kit/cluster/chart-fixture.ts";
import { type ApiServer, until } from "./api-server.ts";

export type Replica = ReturnType<typeof startReplica>;

/** Runs replica.py, which downloads Helm into `home`. */
export function startReplica(name: string, api: ApiServer, helm: { home: string; url: string; digest: string }) {
  const args = [join(import.meta.dirname, "replica.py"), name, api.url, api.folder, helm.home, helm.url, helm.digest];
  const env = {
    PATH: process.env["PATH"],
    PYTHONPATH: join(import.meta.dirname, "../../../src/bootstrap/instance"),
    SSL_CERT_FILE: join(api.folder, "ca.crt"),
    TMPDIR: api.folder,
  };
  const child = spawn("python3", ["-B", ...args], { env, detached: true, stdio: ["pipe", "pipe", "inherit"] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  let killed = false;

  /** One turn, and its report as the command line reads it. */
  async function turn(...charts: readonly ChartSpec[]) {
    child.stdin.write(`${chartsText(charts)}\n`);
    const { value = "null" } = await lines.next();
    const said = statusReport.shape.charts.parse(JSON.parse(value));
    if (!said) throw new Error(`this is no report: ${value}`);
    return said;
  }

  /** Turns until Helm has nothing more to do. */
  async function settle(...charts: readonly ChartSpec[]) {
    await until(async () => !JSON.stringify(await turn(...charts)).includes("Helm has not"));
    return turn(...charts);
  }

  /** The agent and all that it has started: they are one session. */
  function processes(): number[] {
    const rows = execFileSync("ps", ["-eo", "sid=,pid="], { encoding: "utf8" }).split("\n");
    const pairs = rows.map((row) => row.trim().split(/ +/).map(Number));
    return pairs.flatMap(([session, pid]) => (session === child.pid && pid !== undefined ? [pid] : []));
  }

  /** As a loss of power. Only once: afterwards the ID of the session may be another program's. */
  function kill(): void {
    if (killed) return;
    killed = true;
    for (const pid of processes()) {
      try {
        process.kill(pid, "SIGKILL");
      } catch {
        // It has ended by itself.
      }
    }
  }

  return { turn, settle, processes, kill };
}
