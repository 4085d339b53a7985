import * as z from "zod";
import { projectRefusal } from "../../doctor/refusal.ts";
import type { GroupError } from "../../workflow/ports.ts";

const listedError = z.object({
  timestamp: z.string(),
  error: z.object({ code: z.string(), message: z.string() }),
});

/**
 * Picks the error to report from a group's `listErrors`: the newest permanent one, else the newest. Errors before `since`
 * (milliseconds since the epoch) are never permanent, because the list keeps them after their cause is fixed.
 */
export function groupError(items: readonly unknown[], since: number): GroupError | undefined {
  const errors = items
    .flatMap((item) => listedError.safeParse(item).data ?? [])
    .sort((a, b) => Date.parse(b.timestamp) - Date.parse(a.timestamp))
    .map(({ timestamp, error }): GroupError => {
      const message = `${error.code} at ${timestamp}: ${error.message}`;
      if (!(Date.parse(timestamp) >= since)) return { message, remedy: undefined, permanent: false };
      return { message, ...causeOf(error.code, error.message) };
    });
  return errors.find(({ permanent }) => permanent) ?? errors[0];
}

function causeOf(code: string, message: string): Omit<GroupError, "message"> {
  if (code === "QUOTA_EXCEEDED") {
    const remedy =
      "Request more quota (in the Google Cloud console: IAM & Admin, Quotas), or delete what you do not need. Then run the same command again: it continues from this step";
    return { remedy, permanent: true };
  }
  if (code.startsWith("ZONE_RESOURCE_POOL_EXHAUSTED")) {
    const remedy =
      "The zone has no such machines at the moment. Run the same command again later, or give the pool other zones or another machine type";
    return { remedy, permanent: false };
  }
  const remedy = projectRefusal(message)?.remedy;
  return { remedy, permanent: remedy !== undefined };
}
