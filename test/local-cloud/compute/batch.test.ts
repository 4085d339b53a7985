import { expect, test } from "@jest/globals";
import { eachTest, zoneB } from "../../kit/local-cloud/client.ts";

const local = eachTest(() => ({ identities: { reader: ["compute.machineTypes.list"] } }));

function batch(...calls: readonly string[]): Promise<Response> {
  const parts = calls.map((call, index) => `--cut\r\nContent-ID: <${index}>\r\n\r\n${call} HTTP/1.1\r\n\r\n`);
  return fetch(`${local.client.cloud.url}/batch/compute/v1`, {
    method: "POST",
    headers: { authorization: "Bearer reader", "content-type": "multipart/mixed; boundary=cut" },
    body: `${parts.join("")}--cut--`,
  });
}

test("each call of a batch is checked by itself", async () => {
  const response = await batch(
    `GET ${zoneB}/machineTypes`,
    `GET ${zoneB}/disks`,
    `GET ${zoneB}/machineTypes?sort=name`,
  );
  expect((await response.text()).match(/<response-\d>|HTTP\/1\.1 \d+/g)?.join(" ")).toBe(
    "<response-0> HTTP/1.1 200 <response-1> HTTP/1.1 403 <response-2> HTTP/1.1 400",
  );
});

test("a batch is refused if it is empty or has a call of another API", async () => {
  expect((await batch()).status).toBe(400);
  expect((await batch("GET /storage/v1/b/acme-state")).status).toBe(400);
});
