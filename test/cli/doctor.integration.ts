import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { type LocalCloud, startLocalCloud } from "../../src/local-cloud/local-cloud.ts";
import { Repository } from "./repository.ts";

let cloud: LocalCloud;
let repository: Repository;
beforeAll(async () => {
  cloud = await startLocalCloud({ newProjects: true });
  repository = await Repository.create();
  await repository.write("clusters/prod.yaml", { name: "prod", zones: "bcd", backend: "gcs" });
});
afterAll(async () => {
  await repository.remove();
  await cloud.stop();
});

test("D12: quorate doctor says what a new project lacks, how to go on, and exits with 1", async () => {
  const { code, stdout, stderr } = await repository.quorateIn(".", cloud.environment(), "doctor");
  expect(stderr).toBe("Checking the project acme-prod…\n");
  expect(stdout).toMatch(/^prod in the project acme-prod, for a manual apply:\n/);
  expect(stdout).toMatch(/^ {2}✗ APIs: disabled: .*\n(?:.*\n)? {4}gcloud services enable .* --project=acme-prod$/m);
  expect(stdout).toMatch(/ then again: quorate doctor clusters\/prod.yaml\n$/);
  expect(code).toBe(1);
});

test("D12: as JSON, the same findings are a document", async () => {
  const args = ["doctor", "clusters/prod.yaml", "--role", "plan", "--format", "json"];
  const { code, stdout } = await repository.quorateIn(".", cloud.environment(), ...args);
  expect(JSON.parse(stdout)).toMatchObject([
    { file: "clusters/prod.yaml", cluster: "prod", project: "acme-prod", role: "plan", workflow: true },
  ]);
  expect(JSON.parse(stdout)[0].findings).toContainEqual(
    expect.objectContaining({ state: "missing", subject: "bucket" }),
  );
  expect(code).toBe(1);
});
