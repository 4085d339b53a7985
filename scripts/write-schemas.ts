/** Writes the JSON Schemas below schema/, and the dashboard. With `--check` it only says which are not current. */
import { clusterJsonSchema } from "../src/cluster/json-schema.ts";
import { eventJsonSchema } from "../src/report/json/event-document.ts";
import { planJsonSchema } from "../src/report/json/plan-schema.ts";
import { statusJsonSchema } from "../src/report/json/status-document.ts";
import { validationJsonSchema } from "../src/report/json/validation-document.ts";
import { writeFiles } from "./generated/write-files.ts";
import { dashboard } from "./monitoring/dashboard.ts";

writeFiles("schema", {
  "schema/cluster.schema.json": () => json(clusterJsonSchema()),
  "schema/event.schema.json": () => json(eventJsonSchema()),
  "schema/plan.schema.json": () => json(planJsonSchema()),
  "schema/status.schema.json": () => json(statusJsonSchema()),
  "schema/validation.schema.json": () => json(validationJsonSchema()),
  "src/monitoring/dashboard.json": () => json(dashboard()),
});

function json(schema: object): string {
  return `${JSON.stringify(schema, null, 2)}\n`;
}
