import type { BackendService } from "./compute/balancing/backend-service.ts";
import type { ForwardingRule } from "./compute/balancing/forwarding-rule.ts";
import type { HealthCheck } from "./compute/balancing/health-check.ts";
import type { InstanceGroup } from "./compute/balancing/instance-group.ts";
import type { HttpHealthCheck, TargetPool } from "./compute/balancing/target-pool.ts";
import type { Disk } from "./compute/instances/disk.ts";
import type { Instance } from "./compute/instances/instance.ts";
import type { InstanceGroupManager } from "./compute/instances/instance-group-manager.ts";
import type { InstanceTemplate } from "./compute/instances/instance-template.ts";
import type { Snapshot } from "./compute/instances/snapshot.ts";
import type { Address } from "./compute/network/address.ts";
import type { Firewall } from "./compute/network/firewall.ts";
import type { Router } from "./compute/network/router.ts";
import type { Subnetwork } from "./compute/network/subnetwork.ts";
import type { Operation } from "./compute/operation.ts";
import type { Resource } from "./compute/resource.ts";
import type { Fault } from "./faults/fault.ts";
import type { GroupFailure } from "./faults/group-faults.ts";
import type { AccessToken, IdentityProvider } from "./identity/identity-provider.ts";
import type { Policy } from "./identity/policy.ts";
import type { ServiceAccount } from "./identity/service-account.ts";
import type { OrganizationPolicy } from "./project/organization-policy.ts";
import type { Project } from "./project/project.ts";
import type { Secret, SecretVersion } from "./secrets/secret.ts";
import type { Bucket } from "./storage/bucket.ts";
import type { StoredObject } from "./storage/stored-object.ts";
import { Tables } from "./table.ts";

/** Everything that the local cloud knows, as tables in memory. */
export class Store extends Tables {
  readonly addresses = this.table<Address>();
  readonly backendServices = this.table<BackendService>();
  readonly disks = this.table<Disk>();
  readonly firewalls = this.table<Firewall>();
  readonly forwardingRules = this.table<ForwardingRule>();
  readonly healthChecks = this.table<HealthCheck>();
  readonly instances = this.table<Instance>();
  readonly instanceGroups = this.table<InstanceGroup>();
  readonly instanceGroupManagers = this.table<InstanceGroupManager>();
  readonly instanceTemplates = this.table<InstanceTemplate>();
  readonly networks = this.table<Resource>();
  readonly routers = this.table<Router>();
  readonly snapshots = this.table<Snapshot>();
  readonly subnetworks = this.table<Subnetwork>();
  readonly targetPools = this.table<TargetPool>();
  readonly httpHealthChecks = this.table<HttpHealthCheck>();
  readonly operations = this.table<Operation>();
  readonly objects = this.table<StoredObject>();
  readonly buckets = this.table<Bucket>();
  /** By ID. */
  readonly projects = this.table<Project>();
  /** APIs that were switched on, by project. */
  readonly services = this.table<readonly string[]>();
  /** By project and constraint. */
  readonly organizationPolicies = this.table<OrganizationPolicy>();
  readonly policies = this.table<Policy>();
  readonly serviceAccounts = this.table<ServiceAccount>();
  /** Permissions of the roles that projects have made, by `projects/P/roles/ID`. */
  readonly roles = this.table<readonly string[]>();
  /** Workload identity pools, by their names with the project's number: of each, its providers by ID. */
  readonly identityPools = this.table<Readonly<Record<string, IdentityProvider>>>();
  /** What was given for the tokens of such providers, by the SHA-256 of its text. */
  readonly accessTokens = this.table<AccessToken>();
  readonly secrets = this.table<Secret>();
  readonly secretVersions = this.table<SecretVersion>();
  /** Guest attributes by instance ID, then by `namespace/key`. */
  readonly guestAttributes = this.table<Readonly<Record<string, string>>>();
  /** What an instance has written to its first serial port, by instance ID. */
  readonly serialConsoles = this.table<string>();
  readonly faults = this.table<Fault>();
  /** The last failure of each managed group to create an instance, by the group's ID. */
  readonly groupFailures = this.table<GroupFailure>();
  readonly counters = this.table<number>();
  /** Whether projects begin as they do at Google: with most APIs off, and without the bucket. */
  newProjects = false;
  /** True if no quota has a limit. */
  unlimitedQuotas = false;

  /** The next number of a sequence that starts with 1. */
  next(counter: "id" | "operation" | "generation" | "external-ip" | "fault"): number {
    const value = (this.counters.get(counter) ?? 0) + 1;
    this.counters.set(counter, value);
    return value;
  }
}
