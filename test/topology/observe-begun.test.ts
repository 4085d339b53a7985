import { describe, expect, test } from "@jest/globals";
import { planChange } from "../../src/change/plan-change.ts";
import { desiredControlPlane } from "../../src/constructs/desired.ts";
import { synth } from "../../src/constructs/synth.ts";
import { desiredTopology } from "../../src/topology/desired.ts";
import { observe } from "../../src/topology/observe.ts";
import { isBegun, observeBegun } from "../../src/topology/observe-begun.ts";
import type { Resource } from "../../src/topology/resource.ts";
import type { Topology } from "../../src/topology/topology.ts";
import { applied } from "../kit/cluster/applied.ts";
import {
  atRest,
  endpointOf,
  type Mode,
  poolSpec,
  settings,
  specOf,
  startupScript,
} from "../kit/cluster/cluster-fixture.ts";
import { apart } from "../kit/cluster/external-etcd-fixture.ts";
import { behindOwn } from "../kit/cluster/self-closing-fixture.ts";

const addressOf = ({ type, name }: Resource) => `${type}.${name}`;
/** What the creation of a topology has made when its first instance cannot be created: nothing that needs an instance. */
function begun(wanted: Topology): Resource[] {
  const [create] = planChange(null, wanted).steps;
  const needInstances = /^google_compute_(instance|instance_group_membership|forwarding_rule)\./;
  return applied(synth(settings, create?.after ?? null)).filter((resource) => !needInstances.test(addressOf(resource)));
}

function withSpec(change: Parameters<typeof specOf>[2]): Topology {
  return desiredTopology(specOf("b", "whenReplicated", change), startupScript);
}

describe("R11: what a creation has made before its first instance", () => {
  test.each<[string, string, Mode, string, Mode]>([
    ["the same file", "b", "whenReplicated", "b", "whenReplicated"],
    ["three replicas as before", "b c d", "whenReplicated", "b c d", "whenReplicated"],
    ["another machine type", "b", "whenReplicated", "b!", "whenReplicated"],
    ["more replicas after the first one", "b", "whenReplicated", "b c d", "whenReplicated"],
  ])("is for the creation to go on from: %s", (_, before, mode, after, then) => {
    expect(observeBegun(begun(atRest(before, mode)), atRest(after, then))).toBeNull();
  });

  test.each<[string, string, Mode, string, Mode]>([
    ["another zone", "b", "whenReplicated", "c", "whenReplicated"],
    ["another zone under the same name", "b", "whenReplicated", "b@c", "whenReplicated"],
    ["another name in the same zone", "b", "whenReplicated", "e@b", "whenReplicated"],
    ["another replica first", "b c d", "whenReplicated", "c b d", "whenReplicated"],
    ["another one of the same zone first", "e@b b c", "whenReplicated", "b e@b c", "whenReplicated"],
    ["no load balancer any more", "b", "always", "b", "whenReplicated"],
  ])("is deleted in a step of its own, and then nothing of it is in the way: %s", (_, before, mode, after, then) => {
    const [left, wanted] = [begun(atRest(before, mode)), atRest(after, then)];
    const observed = observeBegun(left, wanted);
    const [clear, create] = planChange(observed, wanted).steps;
    expect([clear?.kind, create?.kind, create?.before]).toEqual(["clear-creation", "create", null]);
    const cleared = clear?.after ?? null;
    if (cleared === null) throw new Error("the step ends with a topology");
    expect(cleared.endpoint).toEqual(endpointOf(null));
    const rest = applied(synth(settings, cleared));
    expect(rest.map(addressOf)).toContain("google_compute_address.endpoint");
    expect(observeBegun(rest, wanted)).toBeNull();
  });

  test("is for the creation to go on from behind a load balancer of one's own, too", () => {
    expect(observeBegun(begun(behindOwn("b")), behindOwn("b"))).toBeNull();
  });

  test.each([
    ["a group in another zone", "c", "whenReplicated", /instance_group$/],
    ["a health check without its backend service", "b", "always", /health_check$/],
  ] as const)("is in the way, even if all that does not fit is %s", (_, before, mode, type) => {
    const wanted = atRest("b");
    const extra = begun(atRest(before, mode)).filter((resource) => type.test(resource.type));
    expect(planChange(observeBegun([...begun(wanted), ...extra], wanted), wanted).steps[0]?.kind).toBe(
      "clear-creation",
    );
  });

  test("is not mistaken for a cluster that has lost all its instances", () => {
    const empty: Topology = { ...atRest("b"), replicas: [], members: [], secretAccess: "write" };
    const topologies: Topology[] = [empty, { ...empty, members: ["prod-b"] }, { ...empty, secretAccess: "none" }];
    expect(topologies.map(isBegun)).toEqual([true, false, false]);
  });

  describe("C2: of pools", () => {
    const withPools = desiredControlPlane(specOf("b", undefined, { workers: [poolSpec("general")] }));
    const without = desiredControlPlane(specOf("b"));
    const left = begun(withPools);
    const own = left.filter(({ name }) => /^(workers|ca_certificate)$/.test(name));

    test("the creation goes on from what nodes join by", () => {
      expect(own.map(({ type }) => type).sort()).toEqual([
        "google_compute_firewall",
        "google_secret_manager_secret",
        "google_service_account",
      ]);
      expect(observeBegun(left, withPools)).toBeNull();
    });

    test("that is deleted where the file has no pools any more, and each part of it", () => {
      const others = left.filter(({ name }) => !/^(workers|ca_certificate)/.test(name));
      expect(observeBegun(others, without)).toBeNull();
      for (const rest of [left, ...own.map((one) => [...others, one])]) {
        const observed = observeBegun(rest, without);
        expect(observed?.pools).toEqual([]);
        const [clear] = planChange(observed, without).steps;
        expect(clear?.kind).toBe("clear-creation");
        expect(observeBegun(applied(synth(settings, clear?.after ?? null)), without)).toBeNull();
      }
    });

    test("so is a pool that an interrupted deletion has left, whatever the file has", () => {
      const pools = applied(synth(settings, withPools)).filter(({ name }) => name.startsWith("pool_"));
      for (const wanted of [withPools, without]) {
        const observed = observeBegun([...left, ...pools], wanted);
        expect(observed?.pools).toEqual(withPools.pools);
        expect(planChange(observed, wanted).steps[0]?.after?.pools).toBeUndefined();
      }
    });
  });

  test.each([
    ["the same file", "b c d", true],
    ["the first node in another zone", "b@c c d", false],
    ["another node first", "e@b c d", false],
  ])("B1: so it is where etcd has nodes of its own: %s", (_, nodes, goesOn) => {
    const [left, wanted] = [begun(apart("b c d", "b c")), apart(nodes, "b c")];
    const observed = observeBegun(left, wanted);
    expect(observed === null).toBe(goesOn);
    if (observed === null) return;
    expect(observed).toMatchObject({ etcdNodes: [], replicas: [] });
    expect(observed.orphans).toMatchObject([
      { name: "prod-b", address: true },
      { name: "prod-etcd-b", etcdNode: true, address: true, etcdDisk: { zone: "europe-west1-b" } },
    ]);
    const [clear, create] = planChange(observed, wanted).steps;
    expect([clear?.kind, create?.kind]).toEqual(["clear-creation", "create"]);
    expect(observeBegun(applied(synth(settings, clear?.after ?? null)), wanted)).toBeNull();
  });

  test.each([
    ["of an etcd node, where there are to be some", apart("b@c", "b"), true],
    ["of a replica, where there are none", atRest("b@c"), undefined],
  ])("a disk that is left alone is that %s", (_, wanted, etcdNode) => {
    const left = begun(apart("b", "b")).filter(
      ({ type, name }) => type !== "google_compute_address" || name === "endpoint",
    );
    expect(observeBegun(left, wanted)?.orphans).toEqual([
      { ...(etcdNode && { etcdNode }), name: "prod-etcd-b", address: false, etcdDisk: expect.anything() },
    ]);
  });

  test("is read back whole: observe gives the topology that its resources were made from", () => {
    const wanted = atRest("c");
    const observed = observeBegun(begun(atRest("b", "always")), wanted);
    if (observed === null) throw new Error("there is something in the way");
    const resources = applied(synth(settings, observed));
    expect(observe(resources)).toEqual({ kind: "none" });
    expect(observeBegun(resources, wanted)).toEqual(observed);
    expect(observed).toMatchObject({ replicas: [], members: [], remove: [] });
    expect(observed.orphans).toMatchObject([{ name: "prod-b", address: true, etcdDisk: { zone: "europe-west1-b" } }]);
  });

  test.each([
    ["a smaller disk", { sizeGb: 20, type: "pd-ssd" }],
    ["a disk of another type", { sizeGb: 50, type: "pd-balanced" }],
  ] as const)("its disk cannot become %s", (_, disk) => {
    const wanted = withSpec({ etcd: { topology: "stacked", quorumReads: true, disk } });
    expect(planChange(observeBegun(begun(atRest("b")), wanted), wanted).steps[0]?.kind).toBe("clear-creation");
  });

  test("its NAT goes where the file has another one; its network and region cannot change", () => {
    const { network } = specOf("b");
    const planned = (wanted: Topology) => planChange(observeBegun(begun(atRest("b")), wanted), wanted);
    const existingNat = withSpec({ network: { ...network, egress: "existingNat" } });
    expect(planned(existingNat).steps[0]?.kind).toBe("clear-creation");
    const { steps, diagnostics } = planned(withSpec({ network: { ...network, name: "own", subnetwork: "own" } }));
    expect([steps, diagnostics.map(({ code }) => code)]).toEqual([[], ["Q050", "Q050"]]);
    expect(diagnostics[0]?.remedy).toContain("quorate delete");
    expect(planned(withSpec({ region: "us-west1" })).diagnostics).toMatchObject([{ code: "Q050" }]);
  });

  test("what an earlier release gave it beyond its needs is taken back first, and what it lacks is created", () => {
    const wanted = atRest("b");
    const outdated = ["logWriter", "metricWriter", "wideNat", "closedToNodes", "openToOthers"] as const;
    const left = begun({ ...wanted, outdated });
    const observed = observeBegun(left, wanted);
    expect(observed?.outdated).toEqual(["logWriter", "metricWriter", "wideNat"]);
    const [clear, create] = planChange(observed, wanted).steps;
    expect([clear?.kind, create?.kind, create?.before]).toEqual(["clear-creation", "create", null]);
    expect(observeBegun(applied(synth(settings, clear?.after ?? null)), wanted)).toBeNull();
  });
});
