import { CloudError, notImplemented } from "../cloud-error.ts";
import { getPolicy, setPolicy } from "../identity/policies.ts";
import { ok, type Reply, type Request } from "../request.ts";
import type { Store } from "../store.ts";
import { bucketView, createBucket, findBucket, updateBucket } from "./buckets.ts";
import { parseMultipart } from "./multipart.ts";
import {
  deleteObject,
  listObjects,
  md5Of,
  objectView,
  type Preconditions,
  readObject,
  writeObject,
} from "./objects.ts";
import type { StoredObject } from "./stored-object.ts";

const bucketName = /^[a-z0-9][a-z0-9._-]{1,61}[a-z0-9]$/;
const atRoot = /^\/([^/]+)\/(.+)$/;
const pageSize = 1000;
const reserved = ["compute", "storage", "upload", "local"];

/** Answers calls of Cloud Storage: JSON API, uploads, and reads at the host's root. Undefined for other paths. */
export function answerStorage(store: Store, request: Request, now: number): Reply | undefined {
  const { method, path, query } = request;
  const upload = /^\/upload\/storage\/v1\/b\/([^/]+)\/o$/.exec(path);
  if (upload?.[1] !== undefined) {
    findBucket(store, decode(upload[1]));
    return answerUpload(store, request, decode(upload[1]), now);
  }
  if (path === "/storage/v1/b" && method === "POST") return answerBucket(store, request);
  const [, bucket, rest] = /^\/storage\/v1\/b\/([^/]+)(?:\/(.*))?$/.exec(path) ?? [];
  if (bucket !== undefined) {
    const found = findBucket(store, decode(bucket));
    if (rest === undefined) return method === "GET" ? ok(bucketView(found)) : answerBucket(store, request, found.name);
    if (rest === "iam") return answerPolicy(store, request, found.name);
    if (rest === "o" && method === "GET") return answerList(store, decode(bucket), query);
    const [, name] = /^o\/([^/]+)$/.exec(rest ?? "") ?? [];
    if (name !== undefined) return answerObject(store, request, decode(bucket), decode(name));
    throw notImplemented(method, path);
  }
  if (!isObjectAtRoot(method, path)) return undefined;
  const [, root = "", object = ""] = atRoot.exec(path) ?? [];
  findBucket(store, root);
  return contentReply(readObject(store, root, decode(object), preconditions(query)));
}

/** Whether a call reads an object where the XML API has it: `GET /bucket/object`. */
export function isObjectAtRoot(method: string, path: string): boolean {
  const [, root = ""] = atRoot.exec(path) ?? [];
  return (method === "GET" || method === "HEAD") && bucketName.test(root) && !reserved.includes(root);
}

/** Creates a bucket, or changes the one of that name. */
function answerBucket(store: Store, { method, path, content }: Request, name?: string): Reply {
  const body: unknown = JSON.parse(content.toString() || "{}");
  if (name === undefined) {
    const bucket = store.transact(() => createBucket(store, body));
    return ok(bucketView(bucket), bucket.name);
  }
  if (method !== "PATCH") throw notImplemented(method, path);
  return ok(bucketView(store.transact(() => updateBucket(store, name, body))), name);
}

function answerPolicy(store: Store, { method, query, content }: Request, bucket: string): Reply {
  const resourceId = `projects/_/buckets/${bucket}`;
  const view = { kind: "storage#policy", resourceId };
  const policy = getPolicy(store, resourceId);
  if (method === "GET" && Number(query["optionsRequestedPolicyVersion"] ?? 1) < Number(policy["version"]))
    throw new CloudError(400, "invalid", "The requested policy version is less than the existing policy's.");
  if (method === "GET") return ok({ ...view, ...policy });
  return ok({ ...view, ...setPolicy(store, resourceId, { policy: JSON.parse(content.toString() || "{}") }) }, bucket);
}

function answerUpload(store: Store, request: Request, bucket: string, now: number): Reply {
  const { method, path, query, headers, content } = request;
  const type = query["uploadType"];
  if (method !== "POST" || (type !== "multipart" && type !== "media"))
    throw notImplemented(method, `${path}?uploadType=${type ?? ""}`);
  const sent = headers["content-type"] ?? "application/octet-stream";
  const parts =
    type === "multipart" ? parseMultipart(sent, content) : { metadata: {}, contentType: sent, bytes: content };
  const name = query["name"] ?? parts.metadata["name"];
  if (typeof name !== "string" || name === "")
    throw new CloudError(400, "required", "Required object name is missing.");
  const md5 = parts.metadata["md5Hash"];
  if (md5 !== undefined && md5 !== md5Of(parts.bytes))
    throw new CloudError(400, "invalid", "The provided MD5 hash does not match the calculated one.");
  const custom = parts.metadata["metadata"];
  const object = {
    bucket,
    name,
    bytes: parts.bytes,
    contentType:
      typeof parts.metadata["contentType"] === "string" ? parts.metadata["contentType"] : (parts.contentType ?? ""),
    metadata: custom === undefined ? undefined : (Object(custom) as Record<string, string>),
  };
  const written = store.transact(() => writeObject(store, now, object, preconditions(query)));
  return ok(objectView(written), `${bucket}/${name}`);
}

function answerList(store: Store, bucket: string, query: Request["query"]): Reply {
  const { objects, prefixes } = listObjects(store, bucket, query["prefix"] ?? "", query["delimiter"] ?? "");
  const left = objects.filter(({ name }) => name >= (query["pageToken"] ?? ""));
  const next = left[pageSize] && { nextPageToken: left[pageSize].name };
  return ok({ kind: "storage#objects", items: left.slice(0, pageSize).map(objectView), prefixes, ...next });
}

function answerObject(store: Store, request: Request, bucket: string, name: string): Reply {
  const { method, query } = request;
  const conditions = preconditions(query);
  if (method === "GET") {
    const object = readObject(store, bucket, name, conditions);
    return query["alt"] === "media" ? inRange(contentReply(object), request) : ok(objectView(object));
  }
  if (method !== "DELETE") throw notImplemented(method, request.path);
  const generation = query["generation"] === undefined ? {} : { ifGenerationMatch: query["generation"] };
  store.transact(() => deleteObject(store, bucket, name, { ...generation, ...conditions }));
  return { status: 204, resource: `${bucket}/${name}` };
}

/** Cuts an object's content to the range that a request names, if it names one. */
function inRange(reply: Reply, { headers }: Request): Reply {
  const [, first, last] = /^bytes=(\d+)-(\d*)$/.exec(headers["range"] ?? "") ?? [];
  if (first === undefined || !Buffer.isBuffer(reply.body)) return reply;
  const body = reply.body.subarray(Number(first), last ? Number(last) + 1 : undefined);
  if (body.length === 0) throw new CloudError(416, "requestedRangeNotSatisfiable", "The range cannot be satisfied.");
  const range = `bytes ${first}-${Number(first) + body.length - 1}/${reply.body.length}`;
  return { status: 206, body, headers: { ...reply.headers, "content-range": range } };
}

function contentReply(object: StoredObject): Reply {
  const bytes = object.content;
  return {
    status: 200,
    body: bytes,
    headers: {
      "content-type": object.contentType || "application/octet-stream",
      "x-goog-generation": object.generation,
      "x-goog-metageneration": object.metageneration,
      "x-goog-stored-content-length": String(bytes.length),
      "x-goog-stored-content-encoding": "identity",
      "x-goog-hash": `md5=${object.md5Hash}`,
      "last-modified": new Date(object.createdAt).toUTCString(),
    },
  };
}

function preconditions(query: Request["query"]): Preconditions {
  const { ifGenerationMatch, ifGenerationNotMatch, ifMetagenerationMatch } = query;
  return { ifGenerationMatch, ifGenerationNotMatch, ifMetagenerationMatch };
}

/** Decodes a segment of a path. Throws CloudError: 400. */
export function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new CloudError(400, "invalid", `'${text}' is not a valid path.`);
  }
}
