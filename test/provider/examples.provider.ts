import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@jest/globals";
import type { ClusterSpec } from "../../src/cluster/cluster-spec.ts";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { pinnedVersion } from "../../src/terraform/google-provider.ts";
import { Client } from "../kit/local-cloud/client.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";
import { expectApplied, expectEmptyPlan } from "./verified.ts";

const examples = readdirSync("examples", { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".yaml") && !file.includes("node_modules"))
  .sort();

test.concurrent.each(examples)(
  "D14: examples/%s is applied with the default provider, and the next verified plan is empty",
  async (example) => {
    const text = readFileSync(join("examples", example), "utf8");
    const { spec } = parseClusterFile(text, example);
    expect(spec?.terraform.googleProviderVersion).toBe(pinnedVersion);
    const bench = await Workbench.open({ provider: "default" });
    try {
      if (spec && spec.network.name !== "default") await createNetwork(new Client(bench.cloud), spec);
      const file = await bench.write(text);
      await expectApplied(bench, file);
      await expectEmptyPlan(bench, file);
    } finally {
      await bench.close();
    }
  },
  patience,
);

/** Creates the network, subnetwork and NAT that a file expects its owner to have. */
async function createNetwork(client: Client, { project, region, network: { name, subnetwork } }: ClusterSpec) {
  const [root, network] = [`/compute/v1/projects/${project}`, `global/networks/${name}`];
  const nat = {
    name: "nat",
    natIpAllocateOption: "AUTO_ONLY",
    sourceSubnetworkIpRangesToNat: "ALL_SUBNETWORKS_ALL_IP_RANGES",
  };
  await client.create(`${root}/global/networks`, { name, autoCreateSubnetworks: false });
  await client.create(`${root}/regions/${region}/subnetworks`, {
    name: subnetwork,
    network,
    ipCidrRange: "10.0.0.0/20",
  });
  await client.create(`${root}/regions/${region}/routers`, { name: "router", network, nats: [nat] });
}
