import { InputError } from "../input-error.ts";

/** What a pull request needs before it may be applied without being merged. */
export const requirements = ["approved", "checks", "up-to-date", "default-branch"] as const;
export type Requirement = (typeof requirements)[number];

/**
 * Reads the input `apply-requirements`: words with commas or blanks between them. Nothing asks for all, because a variable
 * that is not set must not open the door; `none` asks for nothing. Throws an InputError for any other word.
 */
export function parseRequirements(text: string): readonly Requirement[] {
  const words = text.split(/[\s,]+/).filter((word) => word !== "");
  if (words.length === 0) return requirements;
  if (words.length === 1 && words[0] === "none") return [];
  return words.map((word) => {
    const known = requirements.find((each) => each === word);
    if (known !== undefined) return known;
    throw new InputError(
      `The input apply-requirements has the unknown value ${JSON.stringify(word)}`,
      `Use any of ${requirements.join(", ")}, or none by itself`,
    );
  });
}
