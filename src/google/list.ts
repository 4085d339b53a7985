import type { Call, GoogleClient } from "./client.ts";

/** The items on all pages of one of Compute Engine's lists. Throws what the client throws. */
export async function listAll(client: GoogleClient, url: string, call?: Call): Promise<readonly unknown[]> {
  const all: unknown[] = [];
  for (let query = ""; ; ) {
    const { items = [], nextPageToken } = JSON.parse((await client.send(url + query, call))?.text ?? "{}");
    all.push(...items);
    if (!nextPageToken) return all;
    query = `?pageToken=${encodeURIComponent(nextPageToken)}`;
  }
}
