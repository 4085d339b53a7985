/** What Quorate knows of one minor release of Kubernetes. */
interface MinorRelease {
  /** From the release schedule on kubernetes.io. */
  readonly endOfSupport: string;
  /** The newest patch release that this table knows. */
  readonly patch: number;
  /** Tags of the images that kubeadm installs, from its `constants.go`. */
  readonly coredns: string;
  readonly pause: string;
  /** Tags and digests of add-ons that are released for each minor. */
  readonly cloudControllerManager: string;
  readonly autoscaler: string;
  /** Feature gates (from `versioned_feature_list.yaml`) and arguments that its API server no longer starts with. */
  readonly dropped: string;
}

/** The minors of Kubernetes 1 that Quorate accepts. Each runs with every etcd below, and with the pinned containerd. */
export const kubernetesReleases = {
  34: {
    endOfSupport: "2026-10-27",
    patch: 10,
    coredns: "v1.12.1",
    pause: "3.10.1",
    cloudControllerManager: "v34.2.0@sha256:3c0e6a99414cb090a7ec70217691b1dbeac31886e6b39bd1c8c3c07a1f5f4a2e",
    autoscaler: "v1.34.5@sha256:5c3a56440ffc76eac79e7d7e840153c1fbe7b6e02d415e76a45ba2e0ef99a266",
    dropped: "",
  },
  35: {
    endOfSupport: "2027-02-28",
    patch: 12,
    coredns: "v1.13.1",
    pause: "3.10.1",
    cloudControllerManager: "v35.0.8@sha256:5c801120f535c1e1bcbb2a840e6919fa26dcd7498ab93f5af02e26056f500e0f",
    autoscaler: "v1.35.2@sha256:aac369dc283927a623deb1af54696efcc722ae79255aa07788422e495bab887d",
    dropped:
      "AllowServiceLBStatusOnNonLB CPUCFSQuotaPeriod ComponentSLIs CronJobsScheduledAnnotation LoadBalancerIPMode PodIndexLabel ProbeHostPodSecurityStandards RuntimeClassInImageCriAPI SizeMemoryBackedVolumes StatefulSetAutoDeletePVC StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks UserNamespacesPodSecurityStandards",
  },
  36: {
    endOfSupport: "2027-06-28",
    patch: 8,
    coredns: "v1.14.2",
    pause: "3.10.2",
    cloudControllerManager: "v36.0.7@sha256:a4cc05c7b22871ed0ecea0d6b2622123b483e8c8ad1576195243fd176c4fffa8",
    autoscaler: "v1.36.1@sha256:461388d03eb5b55db58941ee7a81d9a619dd15302b01cbab9f5a9946715994b4",
    dropped:
      "CSIMigrationPortworx HonorPVReclaimPolicy InPlacePodVerticalScalingAllocatedStatus InTreePluginPortworxUnregister MemoryManager ServiceTrafficDistribution StructuredAuthorizationConfiguration TopologyAwareHints WatchFromStorageWithoutResourceVersion",
  },
  37: {
    endOfSupport: "2027-10-28",
    patch: 3,
    coredns: "v1.14.6",
    pause: "3.10.2",
    cloudControllerManager: "v37.0.1@sha256:46f1594881b8829d7dc7bbb2c4a69c71d413cc5ad9bbd13b8a9e11c67a6a8bcf",
    // The release for 1.36: no digest of a newer one is pinned.
    autoscaler: "v1.36.1@sha256:461388d03eb5b55db58941ee7a81d9a619dd15302b01cbab9f5a9946715994b4",
    dropped:
      "APIServerTracing AnonymousAuthConfigurableEndpoints AnyVolumeDataSource AuthorizeNodeWithSelectors AuthorizeWithSelectors BtreeWatchCache ConsistentListFromCache GangScheduling JobBackoffLimitPerIndex JobPodReplacementPolicy JobSuccessPolicy LogarithmicScaleDown OrderedNamespaceDeletion PodLifecycleSleepAction PodLifecycleSleepActionAllowZero PreventStaticPodAPIReferences RelaxedDNSSearchValidation ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints SidecarContainers StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf StructuredAuthenticationConfiguration WorkloadAwarePreemption",
  },
} as const satisfies Record<number, MinorRelease>;

export type Minor = keyof typeof kubernetesReleases;

/** Oldest first. */
export const minors = Object.keys(kubernetesReleases).map(Number) as readonly Minor[];

/**
 * The oldest accepted and the newest known patch release of each minor of etcd 3. 3.6.14 has the fixes for stale reads and for TLS
 * handshakes without a time-out, and an upgrade to 3.7 needs 3.6.11.
 */
export const etcdReleases: Readonly<Record<number, { readonly oldest: number; readonly patch: number }>> = {
  6: { oldest: 14, patch: 18 },
  7: { oldest: 0, patch: 5 },
};

/** Returns the second number of a version such as 1.36.3 or 1.36. */
export function minorOf(version: string): Minor {
  return Number(version.split(".")[1]) as Minor;
}

/** Returns the newest known release of a minor, such as 1.36.8. */
export function newestOf(minor: Minor): string {
  return `1.${minor}.${kubernetesReleases[minor].patch}`;
}

/** Returns a negative number if version `a` is older than `b`, zero if they are equal, and a positive one otherwise. */
export function compareVersions(a: string, b: string): number {
  const others = b.split(".").map(Number);
  const differences = a.split(".").map((part, index) => Number(part) - (others[index] ?? 0));
  return differences.find((difference) => difference !== 0) ?? 0;
}

/** Returns the version of kubelets, kube-proxy and add-ons: they stay behind while the control plane emulates. */
export function nodeVersion(spec: {
  readonly kubernetesVersion: string;
  readonly emulatedVersion?: string | undefined;
}): string {
  return spec.emulatedVersion ?? spec.kubernetesVersion;
}
