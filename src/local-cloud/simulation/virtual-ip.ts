import { CloudError } from "../cloud-error.ts";
import type { Machine } from "../driver.ts";
import { isBalanced, virtualIp } from "./machine-metadata.ts";
import type { World } from "./world.ts";

/** How long an instance waits for Compute Engine before it asks again. */
const patienceMs = 5000;

/** The holder of a virtual IP passes it on when it is closed or unhealthy: another replica takes it, with the rights that it has. */
export function passVirtualIps(world: World): void {
  for (const key of world.clusters.keys()) {
    const machines = world.machines().filter((machine) => world.keyOf(machine) === key);
    const [address] = machines.flatMap((machine) => virtualIp(machine) ?? []);
    const able = machines.filter((machine) => world.lives(machine) && isBalanced(machine));
    const [heir] = able;
    if (address === undefined || heir === undefined) continue;
    const holder = machines.find((machine) => holds(machine, address));
    if (holder !== undefined && able.includes(holder)) continue;
    const asked = world.asked.get(key);
    const waitsFor = holder?.id ?? "";
    if (asked?.waitsFor === waitsFor && world.now() - asked.at < patienceMs) continue;
    world.asked.set(key, { waitsFor, at: world.now() });
    ask(world, heir, holder ?? heir, holder === undefined ? [address] : []);
  }
}

/** Whether an instance has its cluster's virtual IP. */
export function holds(machine: Machine, address = virtualIp(machine)): boolean {
  return address !== undefined && machine.aliasIps.includes(address);
}

/** Asks for an instance's alias IPs, as `caller` may. */
function ask(world: World, caller: Machine, { project, zone, name }: Machine, addresses: readonly string[]): void {
  const path = `/compute/v1/projects/${project}/zones/${zone}/instances/${name}`;
  const call = (method: string, at: string, query: Readonly<Record<string, string>>, body?: unknown) =>
    world.host.callCompute(caller, {
      method,
      path: at,
      query,
      headers: {},
      content: Buffer.from(body === undefined ? "" : JSON.stringify(body)),
    });
  try {
    const { body } = call("GET", path, {});
    const { fingerprint } = Object(body).networkInterfaces[0];
    const aliasIpRanges = addresses.map((address) => ({ ipCidrRange: `${address}/32` }));
    call("PATCH", `${path}/updateNetworkInterface`, { networkInterface: "nic0" }, { fingerprint, aliasIpRanges });
  } catch (error) {
    if (!(error instanceof CloudError)) throw error;
    world.host.writeSerial(caller, `quorate: virtual IP: ${error.message}`);
  }
}
