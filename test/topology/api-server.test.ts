import { expect, test } from "@jest/globals";
import { synth } from "../../src/constructs/synth.ts";
import { observe } from "../../src/topology/observe.ts";
import { having } from "../kit/cluster/api-server-fixture.ts";
import { applied } from "../kit/cluster/applied.ts";
import { atRest, settings } from "../kit/cluster/cluster-fixture.ts";

test("C13, R11: each replica's options are read back, also what looks like a template", () => {
  const topology = having(atRest("b c d"), { extraArgs: { v: "%%{if} é" } }, "prod-c");
  expect(observe(applied(synth(settings, topology)))).toEqual({ kind: "cluster", topology });
});
