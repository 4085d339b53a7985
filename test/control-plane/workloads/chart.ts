import { cp } from "node:fs/promises";
import { basename, join } from "node:path";
import { ensureHelm } from "../../../scripts/kubernetes/programs.ts";
import { debianImage } from "../../../scripts/machine-image/container-images.ts";
import { sharedFolder } from "../../../src/local-cloud/namespaces/place.ts";
import { type ChartSpec, chartSpec } from "../../kit/cluster/chart-fixture.ts";
import type { ControlPlaneLab } from "../control-plane-lab.ts";
import { inside } from "../inside.ts";

const repository = "https://127.0.0.1:8443";
const script = `set -eu
cd /var/lib/quorate/program
helm=/var/lib/quorate/helm-$(python3 -c 'from quorate.agent.helm import VERSION; print(VERSION)')
cp /run/lab/helm $helm
mkdir /srv/charts && cd /srv/charts
$helm package /run/lab/chart --version 1.0.0 >&2
$helm repo index . --url ${repository}
trusted=/etc/ssl/certs/charts.pem
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=charts -addext subjectAltName=IP:127.0.0.1 -keyout ../key -out $trusted
systemd-run --same-dir openssl s_server -WWW -quiet -accept 127.0.0.1:8443 -key ../key -cert $trusted
sha256sum *.tgz | head --bytes=64`;

/** Gives a real machine what it would fetch from the internet: Helm, and a repository with the chart in `folder`. By default, one that runs a pod. */
export async function offerChart(
  lab: ControlPlaneLab,
  name: string,
  folder = join(import.meta.dirname, "../../bootstrap/charts/shop"),
): Promise<ChartSpec> {
  const replica = await lab.instance(name);
  const shared = sharedFolder(lab.place, replica.id);
  const programs = await ensureHelm({ log: (line) => process.stderr.write(`${line}\n`) });
  await cp(join(programs, "helm"), join(shared, "helm"));
  await cp(folder, join(shared, "chart"), { recursive: true });
  const digest = `sha256:${await inside(lab.place, replica, script)}`;
  return chartSpec({
    chart: `${repository}/${basename(folder)}`,
    digest,
    values: { workload: "Deployment", image: debianImage },
  });
}
