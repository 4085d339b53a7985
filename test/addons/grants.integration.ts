import { expect, test } from "@jest/globals";
import { addOnManifests } from "../../src/addons/addons.ts";
import { specOf } from "../kit/cluster/cluster-fixture.ts";
import { ask } from "../kit/python.ts";

const program = `
import types
from quorate import tls
from quorate.agent import grants
grants.say = lambda _: None
grants.metadata.read = lambda _: "123"
def answer(text, accepted, credentials):
    def google(*_):
        if not accepted:
            raise OSError("refused")
        return {"access_token": "secret"}
    def call(method, *_):
        if method == "GET" and credentials != 200:
            raise tls.Refused(credentials, "")
        return {"status": {"token": "secret"}}
    grants.google_api.call_with = google
    try:
        allowed, granted = grants.Grants().allowed(types.SimpleNamespace(call=call), text)
    except OSError:
        return "nothing changes"
    return [granted, {name: len(each) for name, each in json.loads(allowed).items()}, "secret" in allowed]`;

test("C7: an add-on is held back until Google accepts it, and stays when Google or the API fails later", async () => {
  const spec = specOf("b");
  const text = addOnManifests({ ...spec, addons: { ...spec.addons, network: "flannel", persistentDisk: true } }) ?? "";
  const { flannel, "persistent-disk": disks } = JSON.parse(text);
  const on = [["persistent-disk"], { flannel: flannel.length, "persistent-disk": disks.length + 1 }, false];
  const off = [[], { flannel: flannel.length, "persistent-disk": 1 }, false];
  const cases = [
    [text, false, 404],
    [text, true, 404],
    [text, false, 200],
    [text, false, 500],
  ];
  expect(await ask(program, cases)).toMatchObject([off, on, on, "nothing changes"]);
});
