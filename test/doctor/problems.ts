import type { Answers, Policy, Refused } from "../../src/doctor/answers.ts";
import { forgetLocks } from "../../src/doctor/checks/bucket.ts";
import { projectPermissions } from "../../src/doctor/permissions.ts";
import type { Subject } from "../../src/doctor/subject.ts";
import { addressMover } from "../../src/topology/names.ts";
import { fine, withNetwork, withVirtualIp } from "./fine-answers.ts";

/** One thing that is wrong, with what is said of it. */
export interface Problem {
  readonly what: string;
  readonly changes: Partial<Answers>;
  readonly subject?: Subject;
  readonly says: RegExp;
  /** Beginnings of the commands that mend it, without `gcloud`. */
  readonly mend: readonly string[];
}

const settings = { uniformAccess: true, versioning: true, retentionSeconds: null, lifecycle: [forgetLocks] };
const policy = (name: string, changes: Partial<Policy>): Partial<Answers> => ({
  policies: {
    ...fine.policies,
    [name]: { value: { enforced: false, denyAll: false, allowed: [], denied: [], ...changes } },
  },
});
const held = projectPermissions("apply").filter((each) => each !== "compute.disks.resize");
const usedCpus = (region: string | null) => ({
  quotas: {
    value: ("value" in fine.quotas ? fine.quotas.value : []).map((quota) =>
      quota.region === region && quota.metric.startsWith("CPUS") ? { ...quota, usage: 1 } : quota,
    ),
  },
});

export const refused = (apiOff: boolean): { readonly refused: Refused } => ({ refused: { reason: "no.", apiOff } });

export const problems: readonly Problem[] = [
  {
    what: "an API is off",
    changes: { apis: { value: ["compute.googleapis.com"] } },
    says: /disabled: cloudresourcemanager, iam, secretmanager, storage/,
    mend: ["services enable cloudresourcemanager.googleapis.com iam.googleapis.com"],
  },
  {
    what: "nobody has the role yet",
    changes: { permissions: { value: [] } },
    says: /missing: .* and \d+ more/,
    mend: ["iam roles create quorateApply", "projects add-iam-policy-binding acme-prod"],
  },
  {
    what: "the role lacks a permission",
    changes: { permissions: { value: held }, role: { value: held } },
    says: /missing: compute.disks.resize$/,
    mend: ["iam roles update quorateApply --project=acme-prod --add-permissions=compute.disks.resize", "projects add"],
  },
  {
    what: "the role is complete, and not granted",
    changes: { permissions: { value: [] }, role: { value: projectPermissions("apply") } },
    says: /missing/,
    mend: ["projects add-iam-policy-binding"],
  },
  {
    what: "B2: nobody has made the role by which replicas move a virtual IP",
    subject: withVirtualIp,
    changes: { permissions: { value: projectPermissions("apply", "virtualIp") }, addressMover: { value: undefined } },
    says: /quorateAddressMover does not exist/,
    mend: ["iam roles create quorateAddressMover --project=acme-prod"],
  },
  {
    what: "B2: whoever applies may not give that role",
    subject: withVirtualIp,
    changes: { addressMover: { value: [...addressMover.permissions] }, role: { value: held } },
    says: /missing: compute.instances.getIamPolicy, compute.instances.setIamPolicy/,
    mend: ["iam roles update quorateApply", "projects add-iam-policy-binding acme-prod"],
  },
  {
    what: "the bucket may only be read",
    changes: { bucketPermissions: { value: ["storage.objects.get", "storage.objects.list"] } },
    says: /roles\/storage.objectUser has them/,
    mend: ["storage buckets add-iam-policy-binding gs://acme-quorate"],
  },
  {
    what: "there is no bucket",
    changes: { bucket: { value: undefined }, bucketPermissions: { value: undefined } },
    says: /gs:\/\/acme-quorate does not exist/,
    mend: ["storage buckets create gs://acme-quorate", "storage buckets update gs://acme-quorate --versioning"],
  },
  {
    what: "the bucket has access lists",
    changes: { bucket: { value: { ...settings, uniformAccess: false } } },
    says: /uniform bucket-level access/,
    mend: ["storage buckets update gs://acme-quorate --uniform-bucket-level-access"],
  },
  {
    what: "E5: the bucket has a retention policy",
    changes: { bucket: { value: { ...settings, retentionSeconds: 60 } } },
    says: /retention policy/,
    mend: ["storage buckets update gs://acme-quorate --clear-retention-period"],
  },
  {
    what: "E5: the bucket keeps old locks",
    changes: { bucket: { value: { ...settings, lifecycle: [] } } },
    says: /no lifecycle rule/,
    mend: ["storage buckets update gs://acme-quorate --versioning --lifecycle-file"],
  },
  {
    what: "the region does not exist",
    changes: { zones: { value: [] } },
    says: /europe-west1 does not exist/,
    mend: [],
  },
  {
    what: "a zone does not exist",
    changes: { zones: { value: ["europe-west1-b", "europe-west1-c"] } },
    says: /has no europe-west1-d\. .*Available zones: europe-west1-b, europe-west1-c/,
    mend: [],
  },
  {
    what: "a zone lacks the machine type",
    changes: { machineTypes: { ...fine.machineTypes, "europe-west1-c/e2-standard-4": { value: undefined } } },
    says: /no e2-standard-4 in europe-west1-c/,
    mend: ["compute machine-types list"],
  },
  {
    what: "the region has too few CPUs left",
    changes: usedCpus("europe-west1"),
    says: /CPUS in europe-west1: 12 are needed, and 11 of 12 are free/,
    mend: [
      "services enable cloudquotas",
      "quotas preferences create --project=acme-prod --service=compute.googleapis.com --quota-id=CPUS-per-project-region --dimensions=region=europe-west1 --preferred-value=13",
    ],
  },
  {
    what: "the project has too few CPUs left",
    changes: usedCpus(null),
    says: /CPUS_ALL_REGIONS in all regions together/,
    mend: [
      "services enable cloudquotas",
      "quotas preferences create --project=acme-prod --service=compute.googleapis.com --quota-id=CPUS-ALL-REGIONS-per-project --preferred-value=13",
    ],
  },
  {
    what: "there is no network",
    changes: { network: { value: undefined } },
    says: /default does not exist\. An organization policy may/,
    mend: ["compute networks create default"],
  },
  {
    what: "there is no subnetwork",
    changes: { subnetwork: { value: undefined } },
    says: /default does not exist in europe-west1/,
    mend: ["compute networks subnets create default"],
  },
  {
    what: "the subnetwork is another network's",
    changes: { subnetwork: { value: { network: "other", range: "10.0.0.0/20" } } },
    says: /belongs to the network other/,
    mend: [],
  },
  {
    what: "D5: pods would have addresses of the subnetwork",
    changes: { subnetwork: { value: { network: "default", range: "10.244.128.0/20" } } },
    says: /podCidr 10.244.0.0\/16 overlaps/,
    mend: [],
  },
  {
    what: "D1: a NAT serves the subnetwork already",
    changes: { nats: { value: [{ router: "theirs", subnetworks: null }] } },
    says: /router theirs has a NAT for default already/,
    mend: [],
  },
  {
    what: "the NAT that the file counts on is missing",
    changes: { nats: { value: [{ router: "theirs", subnetworks: ["other"] }] } },
    subject: withNetwork({ egress: "existingNat" }),
    says: /none serves default/,
    mend: ["compute routers create default-nat", "compute routers nats create default-nat"],
  },
  {
    what: "guest attributes are forbidden",
    changes: policy("compute.disableGuestAttributesAccess", { enforced: true }),
    says: /so replicas cannot report their health/,
    mend: ["services enable orgpolicy", "org-policies reset compute.disableGuestAttributesAccess --project=acme-prod"],
  },
  {
    what: "no load balancer is allowed",
    changes: policy("compute.restrictLoadBalancerCreationForTypes", { allowed: ["INTERNAL_TCP_UDP"] }),
    says: /no load balancer/,
    mend: ["services enable orgpolicy", "org-policies reset compute.restrictLoadBalancerCreationForTypes"],
  },
  {
    what: "nobody may forward packets",
    changes: policy("compute.vmCanIpForward", { denyAll: true }),
    says: /there can be no replica/,
    mend: ["services enable orgpolicy", "org-policies reset compute.vmCanIpForward"],
  },
  {
    what: "a NAT of one's own is forbidden",
    changes: policy("compute.restrictCloudNATUsage", { denyAll: true }),
    says: /or set spec.network.egress: existingNat/,
    mend: ["services enable orgpolicy", "org-policies reset compute.restrictCloudNATUsage"],
  },
  {
    what: "there is no Terraform",
    changes: { terraform: { problem: "Neither terraform nor tofu is on the PATH.", remedy: "Install Terraform." } },
    says: /on the PATH\. Install Terraform$/,
    mend: [],
  },
];
