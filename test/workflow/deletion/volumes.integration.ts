import { afterAll, beforeAll, expect, test } from "@jest/globals";
import { bucketPermissions, projectPermissions } from "../../../src/doctor/permissions.ts";
import { patience, Workbench } from "../../kit/run/workbench.ts";
import { deletion, inRegion, inZone, makeVolume, volumes } from "./made.ts";

let bench: Workbench;

beforeAll(async () => {
  bench = await Workbench.open({
    identities: { local: [...projectPermissions("apply"), ...bucketPermissions("apply")] },
  });
}, 900_000);
afterAll(() => bench.close());

test(
  "A4, D10: after the cluster is gone, the role that applies deletes its volumes, and no others",
  async () => {
    await bench.write({ zones: "b" });
    await makeVolume(bench, "pvc-1");
    await makeVolume(bench, "pvc-2", inRegion);
    await makeVolume(bench, "pvc-3", inZone, "life-2");
    const ended = await bench.quorate([...deletion, "--with-volumes"]);
    expect(ended).toMatchObject({ code: 0, stdout: expect.stringContaining("shop/db (pvc-1, 10 GB pd-balanced") });
    expect(ended.stdout).not.toContain("money");
    expect(await volumes(bench)).toEqual(["pvc-3"]);
  },
  patience,
);
