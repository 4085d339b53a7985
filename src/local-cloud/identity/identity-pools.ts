import { alreadyExists, invalid, notFound } from "../cloud-error.ts";
import type { ComputeCall } from "../compute/operation.ts";
import { parseBody } from "../compute/resource.ts";
import { ok, type Reply } from "../request.ts";
import type { Store } from "../store.ts";
import { providerBody } from "./identity-provider.ts";
import { projectNumber } from "./project-number.ts";

const pattern =
  /^\/v1\/projects\/[^/]+\/locations\/global\/workloadIdentityPools(?:\/([^/]+)\/providers(?:\/([^/]+))?)?$/;
const pools = `projects/${projectNumber}/locations/global/workloadIdentityPools`;

/** Creates a workload identity pool or a provider, or changes a provider. Undefined for other paths. Throws CloudError. */
export function answerIdentityPools(store: Store, { path, query, body }: ComputeCall): Reply | undefined {
  const [whole, poolId, changed] = pattern.exec(path) ?? [];
  if (whole === undefined) return undefined;
  const pool = `${pools}/${poolId ?? newId(query, "workloadIdentityPoolId")}`;
  const providers = store.identityPools.get(pool);
  if (poolId === undefined) {
    if (providers !== undefined) throw alreadyExists(pool);
    store.identityPools.set(pool, {});
  } else {
    if (providers === undefined) throw notFound(pool);
    const id = changed ?? newId(query, "workloadIdentityPoolProviderId");
    const known = providers[id];
    if ((known === undefined) !== (changed === undefined))
      throw (known ? alreadyExists : notFound)(`${pool}/providers/${id}`);
    const merged = { ...known, ...Object(body), oidc: { ...known?.oidc, ...Object(body)["oidc"] } };
    store.identityPools.set(pool, { ...providers, [id]: parseBody(providerBody, merged) });
  }
  return ok({ name: `${pool}/operations/${store.next("operation")}`, done: true }, pool);
}

function newId(query: ComputeCall["query"], parameter: string): string {
  const id = query[parameter] ?? "";
  if (!/^(?!gcp-)[a-z0-9-]{4,32}$/.test(id)) throw invalid(parameter, id, "IDs have 4 to 32 lower case characters.");
  return id;
}
