import { describe, expect, test } from "@jest/globals";
import { examine } from "../../src/doctor/examine.ts";
import { fine, subject, withNetwork } from "./fine-answers.ts";
import { problems, refused } from "./problems.ts";

const without = (state: "ok" | "missing" | "unknown", findings: ReturnType<typeof examine>) =>
  findings.filter((finding) => finding.state !== state);

describe("D12: what a project lacks", () => {
  test("is nothing where the needs of the cluster are just met", () => {
    expect(without("ok", examine(subject, fine))).toEqual([]);
  });

  test.each(problems)("$what: it is said, with the command that mends it", ({ changes, says, mend, ...problem }) => {
    const found = without("ok", examine(problem.subject ?? subject, { ...fine, ...changes }));
    expect(found).toMatchObject([{ state: "missing", says: expect.stringMatching(says) }]);
    const commands = found.flatMap((finding) => finding.commands);
    expect(commands).toHaveLength(mend.length);
    for (const [index, command] of mend.entries()) expect(commands[index]).toContain(`gcloud ${command}`);
  });

  test("is named all at once", () => {
    const [api, bucket, quota] = ["an API is off", "there is no bucket", "the project has too few CPUs left"].map(
      (name) => problems.find(({ what }) => what === name),
    );
    const all = { ...fine, ...api?.changes, ...bucket?.changes, ...quota?.changes };
    expect(without("ok", examine(subject, all)).map((finding) => finding.subject)).toEqual(["APIs", "bucket", "quota"]);
  });
});

describe("what could not be asked", () => {
  test("is no finding of something missing", () => {
    const found = without("ok", examine(subject, { ...fine, permissions: refused(false), quotas: refused(false) }));
    expect(found.map(({ state, subject }) => `${state} ${subject}`)).toEqual([
      "unknown permissions on the project",
      "unknown quotas",
    ]);
  });

  test("because an API is off, is one line, after the command that switches it on", () => {
    const off = refused(true);
    const answers = { ...fine, apis: { value: [] }, permissions: off, zones: off, quotas: off, network: off };
    const found = without("ok", examine(subject, answers));
    expect(found.map(({ state }) => state)).toEqual(["missing", "unknown"]);
    expect(found[1]?.subject).toBe("permissions on the project, zones and machine types, quotas, network");
  });

  test("of groups that a policy allows, only Google knows", () => {
    const locations = { value: { enforced: false, denyAll: false, allowed: ["in:eu-locations"], denied: [] } };
    const policies = { ...fine.policies, "gcp.resourceLocations": locations };
    expect(without("ok", examine(subject, { ...fine, policies }))).toMatchObject([{ state: "unknown" }]);
  });
});

describe("who asks", () => {
  test("a workflow logs in by federation, and has a service account of its own", () => {
    const answers = { ...fine, apis: { value: [] }, permissions: { value: [] } };
    const [apis, permissions] = without("ok", examine({ ...subject, role: "plan", workflow: true }, answers));
    expect(apis?.commands[0]).toContain("sts.googleapis.com");
    expect(permissions?.commands.join()).toContain(
      '--member="serviceAccount:quorate-plan@acme-prod.iam.gserviceaccount.com" --role=projects/acme-prod/roles/quoratePlan',
    );
  });

  test("replicas that exist need no more quota", () => {
    const full = { ...fine.quotas, value: [] };
    const existing = { value: subject.spec.controlPlane.replicas.map(({ name }) => name) };
    expect(without("ok", examine(subject, { ...fine, quotas: full, instances: existing }))).toEqual([]);
    expect(without("ok", examine(subject, { ...fine, quotas: full }))).not.toEqual([]);
  });

  test("the cluster's own NAT is not in its way", () => {
    const nats = {
      value: [
        { router: "prod-nat", subnetworks: null },
        { router: "theirs", subnetworks: ["other"] },
      ],
    };
    expect(without("ok", examine(withNetwork({}), { ...fine, nats }))).toEqual([]);
  });
});

test("rules of a bucket's lifecycle are kept, and cannot leave the shell's quotes", () => {
  const theirs = { action: { type: "Delete" }, condition: { matchesPrefix: ["it's'; reboot; '"] } };
  const settings = { uniformAccess: true, versioning: true, retentionSeconds: null, lifecycle: [theirs] };
  const [command = ""] = without("ok", examine(subject, { ...fine, bucket: { value: settings } }))[0]?.commands ?? [];
  const [, quoted = "", rest] = /^[^']* printf %s '([^']*)' >"\$f" && (gcloud [^']*)$/.exec(command) ?? [];
  expect(rest).toBeDefined();
  expect(JSON.parse(quoted).rule[0]).toEqual(theirs);
});
