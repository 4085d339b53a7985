import { notFound, notImplemented } from "../cloud-error.ts";
import type { Store } from "../store.ts";
import type { AnyCollection, Json } from "./collection.ts";
import { collections } from "./collections.ts";
import { type ComputePath, parseComputePath } from "./compute-request.ts";
import { filtered } from "./filter.ts";
import { imageFamilyView, imageView } from "./instances/image.ts";
import { machineTypeList, machineTypeView } from "./instances/machine-type.ts";
import { regionQuotas } from "./quotas.ts";
import { regionNames, zonesOf } from "./region.ts";
import { baseView, keyOf, lastPart, link, type Resource, regionOf } from "./resource.ts";
import { withUsualFields } from "./usual-fields.ts";

/** Answers a call that changes nothing: GET, or the POST that lists a group's instances. */
export function readCompute(store: Store, method: string, path: string, query: Readonly<Record<string, string>>): Json {
  const at = parseComputePath(method, path);
  const { collection, name, verb } = at;
  if (collection === undefined) return readGiven(store, method, path, at, query);
  if (name === undefined) return list(store, at, collection, query);
  const key = keyOf(at.place, collection.name, name);
  const resource = resourcesIn(store, at, collection).find((each) => each.key === key || isById(each, at));
  const question = verb === undefined ? undefined : collection.questions?.[verb];
  if (verb !== undefined && question === undefined) throw notImplemented(method, path);
  if (resource === undefined) throw notFound(key);
  return question === undefined ? view(store, collection, resource) : question(store, resource, query);
}

/** Whether a path names this resource by its ID, which GCE takes in the place of a name. */
export function isById(resource: Resource, { place, name }: ComputePath): boolean {
  return resource.id === name && resource.key.startsWith(`projects/${place.project}/${place.scope}/`);
}

function view(store: Store, collection: AnyCollection, resource: Resource): Json {
  return withUsualFields(collection.kind, {
    ...baseView(collection.kind, resource),
    ...collection.view?.(store, resource),
  });
}

/** A list, on one page. */
function list(store: Store, at: ComputePath, collection: AnyCollection, query: Readonly<Record<string, string>>): Json {
  const prefix = keyOf(at.place, collection.name, "");
  const items = listed(store, at, collection, query);
  return { kind: `${collection.kind}List`, id: prefix, selfLink: link(prefix.slice(0, -1)), items };
}

/** Lists a collection in all zones and regions of a project. */
export function aggregatedList(
  store: Store,
  project: string,
  name: string,
  query: Readonly<Record<string, string>>,
): Json {
  const scopes = regionNames().flatMap((region) => [
    `regions/${region}`,
    ...zonesOf(region).map((zone) => `zones/${zone}`),
  ]);
  const named = collections.filter((collection) => collection.name === name);
  const items = named.flatMap((collection) =>
    scopes
      .filter((scope) => scope.startsWith(collection.level))
      .map((scope) => {
        const found = listed(store, { place: { project, scope } }, collection, query);
        const warning = {
          code: "NO_RESULTS_ON_PAGE",
          message: `There are no results for scope '${scope}' on this page.`,
        };
        return [scope, found.length > 0 ? { [name]: found } : { warning }];
      }),
  );
  const id = `projects/${project}/aggregated/${name}`;
  return { kind: `${named[0]?.kind}AggregatedList`, id, selfLink: link(id), items: Object.fromEntries(items) };
}

function listed(
  store: Store,
  at: Pick<ComputePath, "place">,
  collection: AnyCollection,
  query: Readonly<Record<string, string>>,
): readonly Json[] {
  const prefix = keyOf(at.place, collection.name, "");
  const all = resourcesIn(store, at, collection)
    .filter((resource) => resource.key.startsWith(prefix))
    .map((resource) => view(store, collection, resource));
  return filtered(all, query["filter"], prefix);
}

function resourcesIn(
  store: Store,
  { place }: Pick<ComputePath, "place">,
  collection: AnyCollection,
): readonly Resource[] {
  return [...(collection.given?.(place, store) ?? []), ...collection.table(store).values()];
}

/** What every project has without anybody creating it. */
function readGiven(
  store: Store,
  method: string,
  path: string,
  at: ComputePath,
  query: Readonly<Record<string, string>>,
): Json {
  const { place, collectionName, name, verb } = at;
  const key = name === undefined ? "" : keyOf(place, collectionName, name);
  if (method !== "GET") throw notImplemented(method, path);
  if (collectionName === "" && place.scope !== "global") return placeView(store, at);
  if (collectionName === "machineTypes" && name === undefined) return machineTypeList(place, query["filter"]);
  if (name !== undefined && verb === undefined) {
    if (collectionName === "images") return imageView(place.project, name);
    if (collectionName === "machineTypes") return machineTypeView(place, name);
    if (collectionName === "diskTypes") return { kind: "compute#diskType", name, selfLink: link(key) };
  }
  if (collectionName === "images" && name === "family" && verb !== undefined)
    return imageFamilyView(place.project, verb);
  throw notImplemented(method, path);
}

function placeView(store: Store, { place }: Pick<ComputePath, "place">): Json {
  const key = `projects/${place.project}/${place.scope}`;
  const name = lastPart(place.scope);
  const base = { id: "1", name, selfLink: link(key), status: "UP", description: name };
  if (place.scope.startsWith("regions/"))
    return {
      kind: "compute#region",
      ...base,
      zones: zonesOf(name).map((zone) => link(`projects/${place.project}/zones/${zone}`)),
      quotas: regionQuotas(store, place.project, name),
    };
  if (!regionNames().includes(regionOf(place))) throw notFound(key);
  return { kind: "compute#zone", ...base, region: link(`projects/${place.project}/regions/${regionOf(place)}`) };
}

/** The list of all zones. */
export function listZones(store: Store, project: string, filter: string | undefined): Json {
  const zones = regionNames()
    .flatMap(zonesOf)
    .map((zone) => placeView(store, { place: { project, scope: `zones/${zone}` } }));
  return { kind: "compute#zoneList", items: filtered(zones, filter, `projects/${project}/zones`) };
}
