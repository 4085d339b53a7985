import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { parse } from "yaml";
import { command, inNamespace } from "../../../src/local-cloud/namespaces/command.ts";
import { Router } from "../../../src/local-cloud/namespaces/network/router.ts";
import type { Place } from "../../../src/local-cloud/namespaces/place.ts";

/** The range that Prometheus is in. */
export const prometheusRange = "10.8.0.0/24";
/** A minute in the rules takes this many seconds. */
const minute = 4;

/** What Alertmanager has delivered of one alert. */
export interface Notification {
  readonly status: "firing" | "resolved";
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

const receiver = `require("node:http").createServer(async (request, response) => {
  for (const alert of (await require("node:stream/consumers").json(request)).alerts) console.log(JSON.stringify(alert));
  response.end();
}).listen(9094, "127.0.0.1")`;

/** Real Prometheus and Alertmanager, and a receiver, in a namespace of their own behind the local cloud's firewall. */
export class Prometheus {
  /** All that the receiver has got, in order. */
  readonly notifications: Notification[] = [];
  readonly #programs: string;
  readonly #router: Router;
  readonly #namespace: string;
  readonly #children: ChildProcess[] = [];

  constructor(place: Place, programs: string) {
    this.#programs = programs;
    this.#router = new Router(place);
    this.#namespace = `${place.prefix}prometheus`;
  }

  /** `folder` has the files of `quorate monitoring`. Only their durations are changed. `hosts` stands in for Google's DNS. */
  async start(folder: string, hosts: string): Promise<void> {
    const file = (name: string) => join(folder, name);
    const rules = await readFile(file("quorate.rules.yaml"), "utf8");
    const scrapes = (await readFile(file("life.scrape.yaml"), "utf8")).replaceAll("interval: 30s", "interval: 4s");
    const prometheus = {
      global: { evaluation_interval: "2s" },
      rule_files: ["scaled.yaml"],
      alerting: { alertmanagers: [{ static_configs: [{ targets: ["127.0.0.1:9093"] }] }] },
      ...parse(scrapes),
    };
    const alertmanager = {
      route: { receiver: "test", group_by: ["..."], group_wait: "0s", group_interval: "1s" },
      receivers: [{ name: "test", webhook_configs: [{ url: "http://127.0.0.1:9094" }] }],
    };
    await writeFile(
      file("scaled.yaml"),
      rules.replace(/(?<=for: |\[)(\d+)m/g, (_, count) => `${count * minute}s`),
    );
    await writeFile(file("prometheus.json"), JSON.stringify(prometheus));
    await writeFile(file("alertmanager.json"), JSON.stringify(alertmanager));
    await writeFile(file("hosts"), hosts);
    await this.#router.attach(this.#namespace, "prometheus", prometheusRange.replace("0/24", "2"));
    const lines = createInterface(this.#run(folder, process.execPath, "--eval", receiver).stdout);
    lines.on("line", (line) => {
      const notification: Notification = JSON.parse(line);
      this.notifications.push(notification);
      const { status, labels, annotations } = notification;
      process.stderr.write(`${new Date().toISOString()} ${status} ${labels["alertname"]}: ${annotations["summary"]}\n`);
    });
    const flags = (name: string, port: number) => [
      `--config.file=${name}.json`,
      `--web.listen-address=127.0.0.1:${port}`,
      "--log.level=warn",
    ];
    const unclustered = ["--cluster.listen-address=", "--storage.path=alerts"];
    this.#run(folder, "prometheus-alertmanager", ...flags("alertmanager", 9093), ...unclustered);
    this.#run(folder, "prometheus", ...flags("prometheus", 9090), "--storage.tsdb.path=data");
  }

  async close(): Promise<void> {
    const living = this.#children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
    await Promise.all(living.map((child) => child.kill("SIGKILL") && once(child, "exit")));
    await this.#router.detach(this.#namespace, "prometheus");
  }

  /** Returns the values of an instant query. */
  async query(expr: string): Promise<number[]> {
    const { data } = JSON.parse(
      await this.get("http://127.0.0.1:9090/api/v1/query", "--data-urlencode", `query=${expr}`),
    );
    return data.result.map(({ value }: { value: [number, string] }) => Number(value[1]));
  }

  /** Fetches a URL from Prometheus' place in the network. */
  get(url: string, ...words: readonly string[]): Promise<string> {
    return command(inNamespace(this.#namespace, ["curl", "-fsS", "--noproxy", "*", "--max-time", "10", ...words, url]));
  }

  /** The alerts whose last notification says that they fire. */
  get firing(): readonly Notification[] {
    const last = new Map(this.notifications.map((each) => [JSON.stringify(each.labels), each]));
    return [...last.values()].filter(({ status }) => status === "firing");
  }

  #run(cwd: string, ...words: readonly string[]) {
    const env = { PATH: `${this.#programs}:${process.env["PATH"]}` };
    // Debian's Alertmanager reads its templates from /usr/share.
    const mounts = 'mount --bind hosts /etc/hosts && mount --bind "$0/../share" /usr/share && exec "$@"';
    const isolated = ["unshare", "--mount", "sh", "-c", mounts, this.#programs, ...words];
    const all = ["--pdeathsig=KILL", ...inNamespace(this.#namespace, isolated)];
    const child = spawn("setpriv", all, { cwd, env, stdio: ["ignore", "pipe", "inherit"] });
    this.#children.push(child);
    return child;
  }
}
