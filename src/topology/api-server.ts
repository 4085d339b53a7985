import { createHash } from "node:crypto";
import type { Instance } from "./topology.ts";

/** The instance with these options of its API server, or with none. */
export function withOptions({ apiServer: _, ...instance }: Instance, apiServer: string | undefined): Instance {
  return apiServer === undefined ? instance : { ...instance, apiServer };
}

/** What a replica reports whose API server runs with these options; null without any. `api_options.py` does the same. */
export function optionsMark(apiServer: string | undefined): string | null {
  return apiServer === undefined ? null : createHash("sha256").update(apiServer).digest("hex").slice(0, 16);
}
