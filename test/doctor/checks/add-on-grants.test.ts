import { expect, test } from "@jest/globals";
import { grantedPermissions } from "../../../src/cluster/grants.ts";
import { addOnGrants, addOnRoles } from "../../../src/doctor/checks/add-on-grants.ts";
import { fine, subject as plain } from "../fine-answers.ts";

const addons = { ...plain.spec.addons, cloudControllerManager: true, persistentDisk: true };
const subject = { ...plain, spec: { ...plain.spec, addons } };

function grants(value: readonly string[] | undefined) {
  const [found] = addOnGrants(subject, { ...fine, addOns: { roles: {}, granted: { value } } });
  return { state: found?.state, commands: found?.commands.join("\n") };
}

test("D12: before the cluster runs, no grant is missing yet", () => {
  expect(grants(undefined)).toEqual({ state: "unknown", commands: "" });
});

test("D12: commands are those of the add-ons that are off, with the cluster's keys unless Google has them", () => {
  expect(grants([]).commands).toMatch(/jwks.*-balancer.*-volumes/s);
  expect(grants(["cloud-controller-manager"])).toEqual({
    state: "missing",
    commands: expect.not.stringMatching(/jwks|-balancer/),
  });
  expect(grants(["cloud-controller-manager", "persistent-disk"])).toEqual({ state: "ok", commands: "" });
});

test("D12: a role that an earlier release has made gets what it lacks", () => {
  const roles = {
    "cloud-controller-manager": { value: grantedPermissions("cloud-controller-manager") },
    "persistent-disk": { value: grantedPermissions("persistent-disk").slice(1) },
  };
  expect(addOnRoles(subject, { ...fine, addOns: { roles, granted: { value: [] } } })).toMatchObject([
    { state: "ok" },
    { state: "missing", commands: [expect.stringMatching(/update quorateVolumes .*=compute.disks.create$/)] },
  ]);
});

test("D12: --grants prints all commands again, with the keys of the very cluster that the file names", () => {
  const answers = {
    ...fine,
    addOns: { roles: {}, granted: { value: ["cloud-controller-manager", "persistent-disk"] } },
  };
  const [found] = addOnGrants({ ...subject, file: "a $(b).yaml", allGrants: true }, answers);
  expect(found?.commands.join()).toMatch(/quorate kubeconfig 'a \$\(b\).yaml'.*jwks.*-balancer.*-volumes/);
});
