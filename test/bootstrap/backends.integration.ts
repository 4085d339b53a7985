import { expect, test } from "@jest/globals";
import { ask } from "../kit/python.ts";

/** Returns the changes of labels that one refresh makes to a Node that it has left out before. */
const program = `import types
from quorate.agent import backends
from quorate.agent.drain import stages
def answer(is_drained):
    labels = {stages.EXCLUDE_LABEL: "true", **({stages.LABEL: stages.EXCLUDED} if is_drained else {})}
    notes = {"quorate.dev/left-out": "true", "quorate.dev/boot": "1"}
    node = {"metadata": {"name": "a", "labels": labels, "annotations": notes}, "status": {"nodeInfo": {"bootID": "1"}}}
    changes = []
    def call(method, path, body=None, **_):
        return {"items": [node]} if method == "GET" else changes.append(body["metadata"]["labels"])
    backends.refresh(types.SimpleNamespace(call=call), types.SimpleNamespace(hold=lambda _: True))
    return changes`;

test("a Node that was left out for a moment returns to the load balancers, unless a drain has excluded it", async () => {
  const returned = { "node.kubernetes.io/exclude-from-external-load-balancers": null };
  expect(await ask(program, [[false], [true]])).toEqual([[returned], []]);
});
