import * as z from "zod";
import type { Diagnostic } from "../../cluster/diagnostic.ts";
import { diagnosticDocument, toDiagnosticDocument } from "./diagnostic-document.ts";
import { publicSchema } from "./public-schema.ts";

const file = z
  .object({
    file: z.string(),
    valid: z.boolean().describe("Whether it has no errors. It may have warnings."),
    cluster: z.string().nullable().describe("The cluster's name; null if the file has errors."),
  })
  .meta({ id: "file", description: "One cluster file." });

/** What was found in cluster files, as JSON: a public contract to which later versions only add. */
const validationDocument = z.object({
  formatVersion: z
    .string()
    .regex(/^1\.\d+$/)
    .describe("1.0. Additions raise the minor version, breaking changes the major version."),
  files: z.array(file),
  diagnostics: z.array(diagnosticDocument).describe("Everything that was found in the files."),
});

export function validationJsonSchema(): object {
  return publicSchema(validationDocument, "Quorate validation", "quorate validate --format json");
}

/** JSON text with a line end. */
export function renderValidationJson(
  files: readonly z.infer<typeof file>[],
  diagnostics: readonly Diagnostic[],
): string {
  const document: z.infer<typeof validationDocument> = {
    formatVersion: "1.0",
    files: [...files],
    diagnostics: diagnostics.map(toDiagnosticDocument),
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}
