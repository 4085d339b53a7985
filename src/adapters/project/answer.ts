import type { Answer } from "../../doctor/answers.ts";
import { projectRefusal } from "../../doctor/refusal.ts";
import { GoogleError } from "../../google/google-error.ts";

/** Turns Google's refusal of a question into an answer. Throws if the credentials are not valid or Google cannot be reached. */
export async function answerOf<T>(question: Promise<T>): Promise<Answer<T>> {
  try {
    return { value: await question };
  } catch (error) {
    if (!(error instanceof GoogleError) || error.status === 401) throw error;
    return { refused: { reason: error.message, apiOff: projectRefusal(error.message)?.kind === "api-disabled" } };
  }
}

/** Waits for all values of an object, even if one fails, so that no call is left under way. */
export async function all<T extends object>(promises: { readonly [Key in keyof T]: Promise<T[Key]> }): Promise<T> {
  await Promise.allSettled(Object.values(promises));
  const entries = Object.entries(promises).map(async ([key, promise]) => [key, await promise] as const);
  return Object.fromEntries(await Promise.all(entries)) as T;
}
