import { STATUS_CODES } from "node:http";
import { CloudError } from "../cloud-error.ts";
import { queryOf, type Reply, type Request } from "../request.ts";

const replyBoundary = "batch_local";
const mostCalls = 1000;

/**
 * Answers a batch of Compute Engine: a multipart/mixed body with one HTTP request in each part. gcloud sends one if it asks about
 * several zones. Each call succeeds or fails by itself. Throws CloudError: 400 if the batch is malformed.
 */
export function answerBatch(batch: Request, answer: (request: Request) => Reply): Reply {
  const [, boundary] = /^multipart\/mixed;\s*boundary="?([^";]+)/.exec(batch.headers["content-type"] ?? "") ?? [];
  const parts = boundary === undefined ? [] : batch.content.toString().split(`--${boundary}`).slice(1, -1);
  if (parts.length === 0 || parts.length > mostCalls) throw malformed();
  const calls = parts.map((part) => parsePart(batch, part));
  const replies = calls.map(({ id, request }) => ({ id, reply: attempt(answer, request) }));
  const lost = replies.find(({ reply }) => reply.lost !== undefined);
  if (lost !== undefined) return lost.reply;
  const lines = replies.flatMap(({ id, reply: { status, body } }) => [
    `--${replyBoundary}`,
    "Content-Type: application/http",
    ...(id === undefined ? [] : [`Content-ID: <response-${id}>`]),
    "",
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}`,
    "Content-Type: application/json; charset=UTF-8",
    "",
    JSON.stringify(body),
  ]);
  return {
    status: 200,
    body: Buffer.from([...lines, `--${replyBoundary}--`, ""].join("\r\n")),
    headers: { "content-type": `multipart/mixed; boundary=${replyBoundary}` },
  };
}

/** The batch's own headers, such as its token, apply to each call. */
function parsePart({ headers }: Request, part: string): { id: string | undefined; request: Request } {
  const [envelope = "", head = "", ...body] = part.trim().split(/\r?\n\r?\n/);
  const [, method, target] = /^([A-Z]+) (\/compute\/v1\/\S+)/.exec(head) ?? [];
  if (method === undefined) throw malformed();
  const url = new URL(`http://local${target}`);
  return {
    id: /^content-id:\s*<(.*)>/im.exec(envelope)?.[1],
    request: { method, path: url.pathname, query: queryOf(url), headers, content: Buffer.from(body.join("\n\n")) },
  };
}

function attempt(answer: (request: Request) => Reply, request: Request): Reply {
  try {
    return answer(request);
  } catch (error) {
    if (error instanceof CloudError) return { status: error.code, body: error.body() };
    throw error;
  }
}

function malformed(): CloudError {
  return new CloudError(400, "badRequest", `A batch is multipart/mixed, with 1 to ${mostCalls} calls of this API.`);
}
