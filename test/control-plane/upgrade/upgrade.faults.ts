import { afterEach, describe, expect, test } from "@jest/globals";
import {
  ensureNextReleases,
  ensurePatchReleases,
  hasPatchReleases,
  PATCH_RELEASES,
  type Releases,
} from "../../../scripts/kubernetes/releases.ts";
import { debianImage } from "../../../scripts/machine-image/container-images.ts";
import { seenBetween } from "../../../src/rehearse/history.ts";
import type { Wanted } from "../../kit/cluster/cluster-text.ts";
import { backupBucket } from "../../kit/local-cloud/backups.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, type Players, patience } from "../control-plane-lab.ts";
import { flawless, historyFlaws } from "../history-flaws.ts";
import { Informers } from "../informers/informers.ts";
import { reportedBackup } from "../restore/first-backup.ts";
import { prioritizeServers } from "../server-priority.ts";
import { curl, fields, untilReady, webServer } from "../workloads/reach.ts";
import { upgradeByHand } from "./by-hand.ts";
import { Upgrades } from "./upgrades.ts";

const options = { log: (line: string) => void process.stderr.write(`${line}\n`) };
const [old, emulating, next, nextEtcd] = ["1.36.3", "1.37.3/1.36.3", "1.37.3", "1.37.3 etcd 3.7.5"];

// Without root there are no namespaces.
(canMakeNamespaces ? describe : describe.skip)("C8: real upgrades, while clients write, read and watch", () => {
  let lab: ControlPlaneLab;
  let informers: Informers | undefined;
  let endPriority: (() => void) | undefined;
  afterEach(async () => {
    endPriority?.();
    informers?.kill();
    await lab?.close();
  }, patience);

  async function create(players: Players, wanted: Wanted, version = old, releases?: Releases): Promise<Upgrades> {
    lab = await ControlPlaneLab.open(players, [], undefined, releases ?? (await ensureNextReleases(options)));
    if (players === "machines") endPriority = await prioritizeServers(lab.place);
    const upgrades = new Upgrades(lab, wanted);
    await lab.quorate("apply", await upgrades.write(version));
    await lab.clients.start();
    informers = await Informers.start(lab.clients, 2);
    return upgrades;
  }

  /** After an outage, informers list again and so skip events. They must still end at the current state. */
  async function expectNothingLost(hadOutage = false): Promise<void> {
    const present = await lab.clients.stop();
    expect(await historyFlaws(lab.clients.history, present)).toEqual(flawless);
    expect(await informers?.stop()).toMatchObject({ stale: [], ...(!hadOutage && { lost: [] }) });
  }

  /** Applies a version whose kubeadm is that of a working one, and whose images have no programs. */
  async function neverStarts(upgrades: Upgrades, working: string, broken: string): Promise<void> {
    await upgrades.on("life-b", `cd /usr/local/lib/quorate/kubernetes; cp --no-dereference ${working} ${broken}`);
    const { code, stdout, stderr } = await lab.start("apply", await upgrades.write(broken), "--gate-timeout", "60")
      .ended;
    expect([code, (stdout + stderr).replace(/\s+/g, " ")]).toEqual([
      1,
      expect.stringContaining(`kube-apiserver ${broken} is not ready`),
    ]);
  }

  test(
    "one replica: a binary that never starts, and the way back",
    async () => {
      const upgrades = await create("namespaces", { zones: "b", acceptOutage: true });
      await neverStarts(upgrades, "1.37.3", "1.37.4");
      await upgrades.to(old);
      await expectNothingLost(true);
    },
    patience,
  );

  test(
    "the result agrees with a cluster that `kubeadm upgrade` has upgraded",
    async () => {
      const wanted = { zones: "b", acceptOutage: true };
      const ours = await create("namespaces", wanted);
      await ours.to(next);
      const result = await ours.configuration("life-b");
      informers?.kill();
      await lab.close();
      const theirs = await create("namespaces", wanted);
      await upgradeByHand(lab, "life-b", next, true);
      // The new kubelet restarts the API server, and kubeadm does not wait for that.
      let expected: unknown;
      await lab.until("the API server answers", async () => {
        expected = await theirs.configuration("life-b");
        return true;
      });
      expect(result).toEqual(expected);
    },
    patience,
  );

  (hasPatchReleases ? test : test.skip)(
    "three replicas: a binary that never starts, the way back, and a patch release during which one is replaced",
    async () => {
      const upgrades = await create("namespaces", { zones: "bcd" }, "1.34.0", await ensurePatchReleases(options));
      const from = Date.now();
      await neverStarts(upgrades, "1.34.3", "1.34.4");
      expect(seenBetween(lab.clients.history, from, Date.now()).failed).toEqual([]);
      expect(await upgrades.to("1.34.0")).toEqual([]);
      // The first change of metadata belongs to the drain.
      let changes = 0;
      const told = lab.bench.barrier.hold(
        "after",
        ({ path }) => path.includes("life-b/setMetadata") && ++changes === 2,
      );
      const killed = lab.start("apply", await upgrades.write("1.34.3"));
      await killed.until("life-b is told", () => told.call);
      await killed.kill();
      told.cut();
      // While life-b restarts, the others would be no quorum without life-d, and the replacement is refused.
      await lab.until(
        "life-b has restarted",
        async () => Object((await lab.report("life-b"))["versions"]).controlPlane === "1.34.3",
      );
      expect(await upgrades.to("1.34.3", ["replace", "life-d"])).toEqual([]);
      await expectNothingLost();
    },
    2 * patience,
  );

  /** Takes real machines with a worker and a deployment through these versions. Returns the failed requests, by version. */
  async function upgradeMachines(shape: Wanted, [first, ...versions]: readonly string[], releases?: Releases) {
    const pools = { general: { size: 1, zones: ["europe-west1-b"] } };
    const upgrades = await create(
      "machines",
      { ...shape, podNetwork: "flannel", pools, backupBucket },
      first,
      releases,
    );
    await lab.clients.kubectl("create", "deployment", "web", `--image=${debianImage}`, "--", ...webServer);
    await reportedBackup(lab, shape.nodes ? "life-etcd-b" : "life-b");
    const failed = [];
    for (const version of versions) {
      failed.push(...(await upgrades.to(version)).map((request) => ({ version, request })));
      await untilReady(lab, 1, "pods", "--selector=app=web");
      const [pod = ""] = await fields(lab, "status.podIP", "pods", "--selector=app=web");
      await lab.until(
        "exec reaches the pod",
        async () => (await lab.clients.kubectl("exec", "deployment/web", "--", ...curl, `http://${pod}:8080`)) !== "",
      );
      expect(await lab.clients.kubectl("logs", "deployment/web")).toContain("GET /");
    }
    const images = await fields(lab, "spec.template.spec.containers[0].image", "daemonsets", "--namespace=kube-system");
    await expectNothingLost(shape.acceptOutage);
    return { upgrades, images, failed };
  }

  describe.each<[string, Wanted, string]>([
    ["three replicas", { zones: "bcd" }, "life-d"],
    ["external etcd", { zones: "bc", nodes: "bcd" }, "life-etcd-d"],
    ["one replica", { zones: "b", acceptOutage: true }, "life-b"],
  ])("machines with %s", (_, shape, member) => {
    (hasPatchReleases ? test : test.skip)(
      "take a patch release",
      async () => {
        const { images, failed } = await upgradeMachines(shape, PATCH_RELEASES, await ensurePatchReleases(options));
        expect(images).toContain("registry.k8s.io/kube-proxy:v1.34.3");
        if (!shape.acceptOutage) expect(failed).toEqual([]);
      },
      2 * patience,
    );

    test(
      "take a minor with emulation, the way back, the commit and etcd",
      async () => {
        const { upgrades, images, failed } = await upgradeMachines(shape, [
          old,
          emulating,
          old,
          emulating,
          next,
          nextEtcd,
        ]);
        expect(images).toContain("registry.k8s.io/kube-proxy:v1.37.3");
        expect(await upgrades.etcdOn(member)).toBe("3.7.5");
        // External etcd drops writes while its leader hands over (docs/limits.md).
        const unexpected = failed.filter(({ version }) => !(shape.nodes && version === nextEtcd));
        if (!shape.acceptOutage) expect(unexpected).toEqual([]);
      },
      4 * patience,
    );
  });
});
