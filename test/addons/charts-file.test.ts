import { expect, test } from "@jest/globals";
import { parseClusterFile } from "../../src/cluster/parse.ts";
import { type ChartSpec, chartsPart } from "../kit/cluster/chart-fixture.ts";
import { validFileOver } from "../kit/cluster/valid-file.ts";

const read = (...charts: Partial<ChartSpec>[]) => parseClusterFile(validFileOver(chartsPart(...charts)), "prod.yaml");
const codes = ({ diagnostics }: ReturnType<typeof read>) => diagnostics.map(({ code }) => code).join();

test("values are read as they are written", () => {
  const values = { a: { b: [1, 0.5, "2", null, { c: false }], d: {} }, e: null };
  expect(read({ values }).spec?.addons.charts[0]?.values).toEqual(values);
});

test.each<[Partial<ChartSpec>, string]>([
  [{ chart: "https://charts.example.com:8443/a/b.c/shop", version: "v1.2.3-rc.1+b2", name: "a".repeat(53) }, ""],
  [{ name: "a".repeat(54) }, "Q110"],
  [{ name: "--debug" }, "Q110"],
  [{ namespace: "../kube-system" }, "Q110"],
  [{ chart: "http://example.com/shop" }, "Q111"],
  [{ chart: "https://example.com/--untar" }, "Q111"],
  [{ chart: "https://me:sesame@example.com/shop" }, "Q111"],
  [{ chart: "https://example.com/shop-1.0.0.tgz" }, "Q111"],
  [{ chart: "https://example.com/shop.tgz" }, "Q111"],
  [{ chart: "https://example.com/crd.example.org.v1" }, ""],
  [{ chart: "oci://example.com/shop:1.0.0" }, "Q111"],
  [{ version: "1.0.0 --devel" }, "Q112"],
  [{ digest: "0".repeat(64) }, "Q112"],
  [{ values: { a: ["-----BEGIN EC PRIVATE KEY-----\nsesame"] } }, "Q114"],
  [{ values: { a: btoa("-----BEGIN RSA PRIVATE KEY-----") } }, "Q114"],
  [{ values: { auth: { adminPassword: "sesame" } } }, "Q115"],
  [{ values: { env: [{ name: "API_KEY", value: "sesame" }] } }, "Q115"],
  [{ values: { url: "postgres://me:sesame@db/shop" } }, "Q115"],
  [{ values: { grafana: { adminPassword: 1234 } } }, "Q115"],
  [{ values: { receiver: "https://hooks.slack.com/services/T0/B0/sesame" } }, "Q115"],
  [{ values: { cookieSecret: "sesame", "client-secret": "sesame", SMTP_PASS: "sesame" } }, "Q115,Q115,Q115"],
  [{ values: { ini: "[smtp]\nuser = me\npassword = sesame\n" } }, "Q115"],
  [{ values: { config: '{"api_key":"sesame"}', args: ["--db-password=sesame"] } }, "Q115,Q115"],
  [{ values: { url: "redis://:sesame@cache", dsn: "https://db/?user=me&token=sesame" } }, "Q115,Q115"],
  [{ values: { ini: "password = $__file{/etc/smtp}\ntoken =\nbypass = on", tlsSecret: "tls", secretKey: "key" } }, ""],
  [{ values: { existingSecret: "shop", passwordKey: "key", password: "", mountToken: true, token: "$(T)" } }, ""],
])("%j gives %j, and no message repeats a secret", (chart, expected) => {
  expect(codes(read(chart))).toBe(expected);
  expect(JSON.stringify(read(chart).diagnostics)).not.toContain("sesame");
});

test("two charts cannot have one name (Q110)", () => {
  expect(codes(read({}, { namespace: "other" }))).toBe("Q110");
});

test("charts must fit into metadata, as they are written there (Q113)", () => {
  const many = (length: number) => Array.from({ length }, (_, at) => ({ name: `shop-${at}` }));
  expect([16, 17].map((count) => codes(read(...many(count))))).toEqual(["", "Q113"]);
  expect(["e", "é"].map((sign) => codes(read({ values: { a: sign.repeat(90_000) } })))).toEqual(["", "Q113"]);
});

test.each([
  ["&loop { a: *loop }", "Q008"],
  ["{ a: 2, <<: { a: 1 } }", "Q008"],
  ["{ a: [.nan, .inf, 12345678901234567890] }", "Q012,Q012,Q012"],
  ["[]", "Q012"],
])("values: %s would not arrive as it is meant", (values, expected) => {
  const text = validFileOver(chartsPart({})).replace("values: {}", `values: ${values}`);
  expect(codes(parseClusterFile(text, "prod.yaml"))).toBe(expected);
});
