import { expect, test } from "@jest/globals";
import { endpoints } from "../../src/google/endpoints.ts";
import { environmentOf } from "../../src/local-cloud/local-cloud.ts";

const url = "http://127.0.0.1:4321";

test("a shell with the variables that the first release's `local start` set sends no call to Google", () => {
  const old = {
    GOOGLE_OAUTH_ACCESS_TOKEN: "local",
    GOOGLE_BACKEND_STORAGE_CUSTOM_ENDPOINT: `${url}/storage/v1/`,
    GOOGLE_STORAGE_CUSTOM_ENDPOINT: `${url}/storage/v1/`,
    GOOGLE_COMPUTE_CUSTOM_ENDPOINT: `${url}/compute/v1/`,
    GOOGLE_SECRET_MANAGER_CUSTOM_ENDPOINT: `${url}/v1/`,
    GOOGLE_IAM_CUSTOM_ENDPOINT: `${url}/`,
    GOOGLE_RESOURCE_MANAGER_CUSTOM_ENDPOINT: `${url}/`,
  };
  expect(Object.values(endpoints(old)).filter((each) => !each.startsWith(`${url}/`))).toEqual([]);
});

test("an API that a shell has no variable for is on the local cloud that has its Compute Engine", () => {
  expect(endpoints({ GOOGLE_COMPUTE_CUSTOM_ENDPOINT: `${url}/compute/v1/` })).toEqual(endpoints(environmentOf(url)));
});

test("a private endpoint of Compute Engine leaves the other APIs at Google", () => {
  const compute = "https://compute-acme.p.googleapis.com/compute/v1/";
  expect(endpoints({ GOOGLE_COMPUTE_CUSTOM_ENDPOINT: compute })).toEqual({ ...endpoints({}), compute });
  expect(endpoints({}).serviceUsage).toBe("https://serviceusage.googleapis.com/v1/");
});
