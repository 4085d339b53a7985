import { expect, test } from "@jest/globals";
import { statusReport } from "../../../src/topology/status-report.ts";
import { ask } from "../../kit/python.ts";

/** One turn of the duty, with a component that only records what it is asked to do. */
const turn = `
import tempfile
from quorate.upgrade import duty
duty.say, duty.is_member, duty.current_settings = lambda _: None, lambda: True, lambda: "settings"
class Component:
    name = "controlPlane"
    def __init__(self, installed, wanted, failure):
        self.installed, self.wanted, self.failure, self.calls = lambda: installed, wanted, failure, []
    def prepare(self):
        self.calls.append("prepare")
        if self.failure == "download":
            raise OSError("https://dl.k8s.io/kubeadm: <Error 404>\\n::warning::")
    def advance(self):
        self.calls.append("advance")
        return "not ready" if self.failure == "start" else None
def answer(receipt, installed, wanted, failure=None):
    with tempfile.TemporaryDirectory() as duty._RECEIPTS:
        if receipt:
            duty.write_file(duty._RECEIPTS + "/controlPlane", receipt)
        component = Component(installed, wanted, failure)
        row = duty.Upgrades("other settings" if failure == "metadata" else "settings", [component]).duty()
        if row.when():
            row.run()
        return [component.calls, row.report(None)]`;

const changed = ["prepare", "advance"];

test.each([
  ["an agent's first turn changes nothing", [null, "1.36.3", "1.36.3"], [], "1.36.3", null],
  ["a version that was installed by hand is kept", [null, "1.36.8", "1.36.3"], [], "1.36.3", null],
  ["a minor that was installed by hand is not left", ["1.36.3", "1.37.1", "1.36.8"], [], "1.36.3", /by hand/],
  ["a replica that has joined with a newer patch goes back", ["new", "1.36.8", "1.36.3"], changed, "1.36.3", null],
  ["a rollback of an emulation", ["1.37.3 emulating 1.36", "1.37.3 emulating 1.36", "1.36.3"], changed, "1.36.3", null],
  ["a change that was cut short is repeated", ["changing", "1.37.3", "1.37.3"], changed, "1.37.3", null],
  ["a failed download changes nothing", ["1.36.3", "1.36.3", "1.37.3", "download"], ["prepare"], "1.36.3", /404/],
  [
    "nor does one that outlasts its plan",
    ["1.36.3", "1.36.3", "1.37.3", "metadata"],
    ["prepare"],
    "1.36.3",
    /metadata/,
  ],
  ["no version is reported before it runs", ["1.36.3", "1.36.3", "1.37.3", "start"], changed, null, /not ready/],
])("%s", async (_, given, calls, controlPlane, waitsFor) => {
  const [[done, report]] = (await ask(turn, [given])) as [[string[], object]];
  const read = statusReport.pick({ versions: true, upgradeWaitsFor: true }).parse(report);
  expect([done, read]).toEqual([
    calls,
    { versions: { controlPlane }, upgradeWaitsFor: waitsFor && expect.stringMatching(waitsFor) },
  ]);
});

test("of the deprecated APIs in an API server's metrics, those with a release that removes them are named", async () => {
  const line = (group: string, release: string) =>
    `apiserver_requested_deprecated_apis{group="${group}",removed_release="${release}",resource="things",subresource="",version="v1beta1"} 1`;
  const metrics = [
    "# HELP apiserver_requested_deprecated_apis",
    line("a.k8s.io", "1.38"),
    line("", "1.37"),
    line("b", ""),
  ];
  expect(await ask("from quorate.upgrade.obstacles import removed_apis as answer", [[metrics]])).toEqual([
    [
      ["1.37", "things.v1beta1"],
      ["1.38", "things.v1beta1.a.k8s.io"],
    ],
  ]);
});

test("of the features in an API server's metrics, the alpha ones that are on are named", async () => {
  const line = (name: string, stage: string, on: number) =>
    `kubernetes_feature_enabled{name="${name}",stage="${stage}"} ${on}\n`;
  const metrics = [line("On", "ALPHA", 1), line("Off", "ALPHA", 0), line("Beta", "BETA", 1)];
  expect(await ask("from quorate.upgrade.obstacles import alpha_features as answer", [[metrics]])).toEqual([["On"]]);
});
