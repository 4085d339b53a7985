import { afterAll, describe, expect, test } from "@jest/globals";
import { ensurePatchReleases, hasPatchReleases, PATCH_RELEASES } from "../../../scripts/kubernetes/releases.ts";
import { canMakeNamespaces } from "../../kit/local-cloud/namespace-cloud.ts";
import { ControlPlaneLab, patience } from "../control-plane-lab.ts";
import { flawless, historyFlaws } from "../history-flaws.ts";
import { Upgrades } from "./upgrades.ts";

/** It fails closed by default, and matches no request. */
const webhook = {
  apiVersion: "admissionregistration.k8s.io/v1",
  kind: "ValidatingWebhookConfiguration",
  metadata: { name: "policy" },
  webhooks: [
    {
      name: "policy.example.com",
      clientConfig: { url: "https://127.0.0.1:1" },
      admissionReviewVersions: ["v1"],
      sideEffects: "None",
    },
  ],
};

// Without root there are no namespaces.
(canMakeNamespaces && hasPatchReleases ? describe : describe.skip)("a real control plane of one replica", () => {
  let lab: ControlPlaneLab;
  afterAll(() => lab?.close(), patience);

  test(
    "C8: takes a patch release, keeps etcd running, and loses no write",
    async () => {
      const [old, next] = PATCH_RELEASES;
      lab = await ControlPlaneLab.open("namespaces", [], undefined, await ensurePatchReleases({ log: () => {} }));
      const upgrades = new Upgrades(lab, { zones: "b", acceptOutage: true });
      await lab.quorate("apply", await upgrades.write(old));
      await lab.clients.start();
      await lab.clients.apply([webhook]);
      const etcd = await upgrades.on("life-b", "pgrep --exact etcd");
      await upgrades.to(next);
      expect(await upgrades.on("life-b", "pgrep --exact etcd")).toBe(etcd);
      const configuration = await lab.clients.kubectl(
        "get",
        "configmap",
        "kubeadm-config",
        "--namespace=kube-system",
        "--output=yaml",
      );
      expect(configuration).toContain(`kubernetesVersion: v${next}`);
      await lab.until("the webhook is reported", async () =>
        JSON.stringify((await lab.report("life-b"))["obstacles"]).includes('"webhooks":["policy"]'),
      );
      const present = await lab.clients.stop();
      expect(await historyFlaws(lab.clients.history, present)).toEqual(flawless);
    },
    patience,
  );
});
