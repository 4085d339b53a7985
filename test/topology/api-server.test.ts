import { expect, test } from "@jest/globals";
import { apiServer } from "../../src/cluster/file/api-server/api-server.ts";
import { synth } from "../../src/constructs/synth.ts";
import { desiredTopology } from "../../src/topology/desired.ts";
import { observe } from "../../src/topology/observe.ts";
import { having } from "../kit/cluster/api-server-fixture.ts";
import { applied } from "../kit/cluster/applied.ts";
import { atRest, settings, specOf, startupScript } from "../kit/cluster/cluster-fixture.ts";

test("C13, R11: each replica's options are read back, also what looks like a template", () => {
  const topology = having(atRest("b c d"), { extraArgs: { v: "%%{if} é" } }, "prod-c");
  expect(observe(applied(synth(settings, topology)))).toEqual({ kind: "cluster", topology });
});

test("C13: all replicas are to have the file's options", () => {
  const [spec, options] = [specOf("b c d"), { extraArgs: { v: "2" } }];
  const controlPlane = { ...spec.controlPlane, apiServer: apiServer.schema.parse(options) };
  const { replicas } = desiredTopology({ ...spec, controlPlane }, startupScript);
  expect(replicas.map((each) => JSON.parse(each.apiServer ?? ""))).toEqual([options, options, options]);
});
