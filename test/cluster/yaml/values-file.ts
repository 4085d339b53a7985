import { type ParsedClusterFile, parseClusterFile } from "../../../src/cluster/parse.ts";
import { chartsPart } from "../../kit/cluster/chart-fixture.ts";
import { validFileOver } from "../../kit/cluster/valid-file.ts";

const withChart = validFileOver(chartsPart({}));

/** Returns a valid cluster file whose one chart has the text of a values.yaml pasted in. */
export function fileWithValues(values: string): string {
  return withChart.replace("values: {}", () => `values:\n${values.replace(/^/gm, " ".repeat(10))}`);
}

export function parseValues(values: string): ParsedClusterFile & { values: unknown; codes: string } {
  const parsed = parseClusterFile(fileWithValues(values), "prod.yaml");
  const codes = parsed.diagnostics.map(({ code }) => code).join();
  return { ...parsed, values: parsed.spec?.addons.charts[0]?.values, codes };
}
