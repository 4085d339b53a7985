import { afterEach, beforeEach, describe, expect, test } from "@jest/globals";
import { staff } from "../kit/cluster/api-server-fixture.ts";
import type { Wanted } from "../kit/cluster/cluster-text.ts";
import { canMakeNamespaces } from "../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "./control-plane-lab.ts";
import { inside } from "./inside.ts";

/** Neither the issuer nor the webhook answers. */
const right = {
  authentication: { issuers: [staff] },
  audit: { rules: [{ level: "Metadata", nonResourceURLs: ["/readyz"] }], webhook: { url: "https://127.0.0.1:1" } },
  extraArgs: { "enable-admission-plugins": "AlwaysPullImages" },
};
const wrong = { ...right, extraArgs: { "no-such-argument": "true" } };
const log = "/var/log/pods/kube-apiserver.log";

// Without root there are no namespaces.
(canMakeNamespaces ? describe : describe.skip)("C13: options of real API servers", () => {
  let lab: ControlPlaneLab;
  beforeEach(async () => {
    lab = await ControlPlaneLab.open();
  }, patience);
  afterEach(() => lab?.close(), patience);

  const on = async (name: string, script: string) => inside(lab.place, await lab.instance(name), script);

  async function expectOptions(name: string): Promise<void> {
    const plugins = await on(name, `grep 'mutating admission controller' ${log} | tail -1`);
    expect(plugins).toContain("AlwaysPullImages");
    expect(plugins).toContain("NodeRestriction");
    // The default policy leaves health checks out.
    expect(await on(name, "grep -m1 /readyz /var/log/kubernetes/audit/audit.log")).toContain("Metadata");
  }

  /** Applies the wrong options until they have stopped the first API server. */
  async function fail(wanted: Wanted): Promise<void> {
    const run = lab.start("apply", await lab.bench.write({ ...wanted, apiServer: wrong }));
    await lab.until("the API server refuses the argument", async () => {
      await on("life-b", `grep 'unknown flag' ${log}`);
      return (await lab.report("life-b"))["apiReady"] === false;
    });
    run.interrupt();
    expect((await run.ended).code).not.toBe(0);
  }

  test(
    "three replicas begin with them; a wrong argument stops one API server, and the old file mends it",
    async () => {
      const wanted = { zones: "bcd", apiServer: right };
      await lab.apply(wanted);
      await fail(wanted);
      expect(await lab.clients.kubectl("get", "--raw=/readyz")).toBe("ok");
      await lab.apply(wanted);
      for (const name of ["life-b", "life-c", "life-d"]) await expectOptions(name);
      for (const name of ["life-c", "life-d"])
        expect(await on(name, `grep -c 'unknown flag' ${log} || true`)).toBe("0");
    },
    patience,
  );

  test(
    "beside an etcd node, a creation goes on when its argument is corrected, and a reboot keeps it",
    async () => {
      const wanted = { zones: "b", nodes: "b", apiServer: right };
      await fail(wanted);
      await lab.apply(wanted);
      await lab.until("it is up", async () => /replica .* is up/.test(await lab.lastBoot("life-b")));
      await on("life-b", `rm ${log} /var/log/kubernetes/audit/audit.log`);
      await lab.restart("life-b");
      await lab.until("it runs with them again", () => expectOptions("life-b").then(() => true));
    },
    patience,
  );
});
