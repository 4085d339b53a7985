import * as z from "zod";
import { clusterFile } from "./cluster-file.ts";

/** The JSON Schema of cluster files, for editors: draft 7, which the YAML language server knows best. */
export function clusterJsonSchema(): Record<string, unknown> {
  const extension = { title: "Extension", description: "Holds anchors for other keys. Quorate ignores it." };
  const schema = z.toJSONSchema(clusterFile, { target: "draft-7", io: "input", override: simplify });
  return { ...schema, patternProperties: { "^x-": extension } };
}

/** Of a section that has one kind so far, editors tell more about a mistake if there is nothing to choose. And all keys are text. */
function simplify({ jsonSchema }: { readonly jsonSchema: z.core.JSONSchema.BaseSchema }): void {
  delete jsonSchema.propertyNames;
  const [only, ...others] = jsonSchema.oneOf ?? [];
  if (only === undefined || others.length > 0) return;
  delete jsonSchema.oneOf;
  Object.assign(jsonSchema, { ...only, ...jsonSchema });
}
