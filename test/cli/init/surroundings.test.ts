import { afterEach, expect, jest, test } from "@jest/globals";
import { surroundings } from "../../../src/cli/init/surroundings.ts";

afterEach(() => void jest.restoreAllMocks());

test.each([
  ["Google Cloud", {}, "198.51.100.7", 1],
  ["a local cloud", { GOOGLE_COMPUTE_CUSTOM_ENDPOINT: "http://127.0.0.1:1/compute/v1/" }, "203.0.113.254", 0],
])("with %s, this machine's address is the one that the cloud sees", async (_, env, address, requests) => {
  const fetched = jest.spyOn(globalThis, "fetch").mockResolvedValue(new Response("198.51.100.7\n"));
  expect(await surroundings(env).address()).toBe(address);
  expect(fetched).toHaveBeenCalledTimes(requests);
});
