import { sorted } from "../../topology/sorted.ts";
import { reportsOf, type View } from "../view.ts";

/** No Service has a load balancer, or can get one. All that serve must say so: each API server has to refuse new ones. */
export function balancersGone(_: string, view: View): string | undefined {
  const reports = reportsOf(view.servers, view).filter(
    ({ apiReady, balancers }) => apiReady && balancers !== undefined,
  );
  if (reports.length === 0) return "no replica reporting yet";
  const left = sorted(reports.flatMap(({ balancers }) => balancers ?? []));
  if (left.length > 0) return `not deleted yet: ${left.join(", ")}`;
  const behind = reports.filter(({ balancers }) => balancers === null).map(({ name }) => name);
  return behind.length === 0 ? undefined : `waiting for ${behind.join(", ")} to block new load balancers`;
}
