import { describe, expect, test } from "@jest/globals";
import { TerraformStack, Testing } from "cdktf";
import packageJson from "../../package.json" with { type: "json" };
import type { ClusterDocument, ClusterSpec, ControlPlaneProps, ParsedCluster } from "../../src/constructs/index.ts";
import * as constructs from "../../src/constructs/index.ts";
import { readReleases, storedResources } from "./release.ts";

describe.each(readReleases())("apps written for $name", ({ surface, cluster }) => {
  test("find the package's program, entry points and exports, on the same Node.js", () => {
    const { bin, engines, exports = {} } = JSON.parse(surface.files["package.json"] ?? "");
    const oldest = (range: string): number => Number(/\d+/.exec(range)?.[0]);
    expect(oldest(packageJson.engines.node)).toBeLessThanOrEqual(oldest(engines.node));
    expect(Object.keys(packageJson.bin)).toEqual(expect.arrayContaining(Object.keys(bin)));
    expect(Object.keys(packageJson.exports)).toEqual(expect.arrayContaining(Object.keys(exports)));
    expect(Object.keys(constructs)).toEqual(expect.arrayContaining([...surface.exports]));
  });

  // The annotations make the compiler check the exported types, which no recording shows.
  test("get every instance and disk of a stored cluster from the construct, at the address that its state has", () => {
    const document: string | ClusterDocument = cluster.files["cluster.yaml"] ?? "";
    const parsed: ParsedCluster = constructs.parseCluster(document, "cluster.yaml");
    const spec: ClusterSpec = parsed.spec;
    const props: ControlPlaneProps = { spec };
    const stack = new TerraformStack(Testing.app(), spec.name);
    new constructs.ControlPlane(stack, spec.name, props);
    const { resource } = stack.toTerraform();
    const stored = storedResources(cluster).filter(({ type }) => /^google_compute_(instance|disk)$/.test(type));
    expect(stored).toHaveLength(6);
    expect(stored.filter(({ type, name }) => resource[type]?.[name] === undefined)).toEqual([]);
  });
});
