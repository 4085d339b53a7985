import { describe, expect, test } from "@jest/globals";
import { synth } from "../../../src/constructs/synth.ts";
import { endpointPicture, endpointShape } from "../../../src/topology/endpoint/endpoint.ts";
import type { LoadBalanced } from "../../../src/topology/endpoint/load-balanced.ts";
import { locate } from "../../../src/topology/resource-types.ts";
import { applied } from "../../kit/cluster/applied.ts";
import { atRest, endpointOf, settings, withEndpoint } from "../../kit/cluster/cluster-fixture.ts";
import { behindOwn } from "../../kit/cluster/self-closing-fixture.ts";

const three = atRest("b c d");
const { replicas } = three;
const endpoint = endpointOf(three);
const shape = endpointShape(endpoint.kind);
const bare = shape.bare(endpoint) as LoadBalanced;
const groups = shape.extend(bare, endpoint.groups);

describe("R11: what a torn apply may have left of a load balancer", () => {
  const parts = shape.parts("prod", "europe-west1", replicas);

  test("each part is a resource of the configuration, and is where that one is", () => {
    const resources = new Map(applied(synth(settings, three)).map((each) => [`${each.type}.${each.name}`, each]));
    for (const part of parts) {
      const planned = resources.get(part.address);
      expect([part.address, locate("acme-prod", part)]).toEqual([
        part.address,
        planned && locate("acme-prod", planned),
      ]);
    }
    expect(parts).toHaveLength(6);
  });

  test("added one after another, they make it whole", () => {
    let known = groups;
    for (const part of parts) {
      expect([part.address, part.isIn(known)]).toEqual([part.address, false]);
      known = part.addTo(known);
      expect([part.address, part.isIn(known)]).toEqual([part.address, true]);
    }
    expect(known).toEqual(endpoint);
  });

  test("everything that may be there is that, but for backends that nobody knows", () => {
    expect(shape.everything(bare, endpoint)).toEqual({ ...endpoint, backends: [] });
    const elsewhere = { zones: ["europe-west1-b"] };
    expect(shape.everything({ ...bare, backendService: elsewhere } as LoadBalanced, endpoint)).toMatchObject({
      backendService: elsewhere,
    });
  });
});

test("people are shown who gets traffic, and whether a load balancer stands idle", () => {
  const names = replicas.map(({ name }) => name);
  const held = { on: "replica", name: "prod-b" } as const;
  expect(endpointPicture(three)).toMatchObject({ backends: names, address: { on: "loadBalancer" }, idle: false });
  expect(endpointPicture(withEndpoint(three, { address: held }))).toMatchObject({ address: held, idle: true });
  expect(endpointPicture(atRest("b"))).toMatchObject({ backends: [], address: held, idle: false });
  const closed = { ...behindOwn("b c d"), endpoint: { kind: "unmanaged", closed: ["prod-c"] } } as const;
  expect(endpointPicture(closed)).toEqual({
    backends: ["prod-b", "prod-d"],
    address: { on: "loadBalancer" },
    balancer: "your load balancer",
    idle: false,
  });
});
