import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { type LocalCloud, startLocalCloud } from "../../src/local-cloud/local-cloud.ts";
import { patience, Workbench } from "../kit/run/workbench.ts";

let bench: Workbench;
let cloud: LocalCloud;
beforeAll(async () => {
  bench = await Workbench.open({ provider: "own" });
  cloud = await startLocalCloud({ newProjects: true });
}, 900_000);
afterAll(async () => {
  await cloud.stop();
  await bench.close();
});

const enable = (api: string) =>
  fetch(`${cloud.url}/v1/projects/acme-prod/services:batchEnable`, {
    method: "POST",
    headers: { authorization: "Bearer local" },
    body: JSON.stringify({ serviceIds: [`${api}.googleapis.com`] }),
  });

test(
  "D12: an apply that meets an API that is off names the command that switches it on, and goes on after it",
  async () => {
    const args = ["apply", await bench.write({ zones: "b", backend: "local" }), "--yes", "--gate-timeout", "60"];
    for (const api of ["compute", "iam", "secretmanager"]) {
      const { code, stderr } = await bench.quorate(args, cloud.environment());
      expect(code).toBe(1);
      expect(stderr).toMatch(/gcloud services enable [a-z]+\.googleapis\.com --project=acme-prod/);
      await enable(api);
    }
    await enable("cloudresourcemanager");
    expect(await bench.quorate(args, cloud.environment())).toMatchObject({ code: 0 });
  },
  patience,
);
