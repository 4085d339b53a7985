/** How GKE, kops, Cluster API, eksctl, kubeadm and Terraform spell what a cluster file has under another key. */
interface Spelling {
  /** Our key. The row applies in mappings that have it. */
  readonly key: string;
  readonly others: string;
  /** What to write, if renaming the key is not enough. */
  readonly write?: string;
}

const spellings: readonly Spelling[] = [
  {
    key: "size",
    others: "replicas count nodes nodeCount numNodes initialNodeCount desiredCapacity desiredSize targetSize",
  },
  {
    key: "autoscale",
    others:
      "min max minSize maxSize minCount maxCount minNodes maxNodes minNodeCount maxNodeCount minReplicas maxReplicas autoscaling",
    write: "autoscale: { min: 1, max: 9 }, with your numbers",
  },
  { key: "min", others: "minSize minCount minNodes minNodeCount minReplicas totalMinNodeCount" },
  { key: "max", others: "maxSize maxCount maxNodes maxNodeCount maxReplicas totalMaxNodeCount" },
  { key: "spot", others: "preemptible" },
  { key: "spot", others: "provisioningModel gcpProvisioningModel capacityType", write: "spot: true for Spot VMs" },
  {
    key: "rollout",
    others: "maxUnavailable rollingUpdate upgradeSettings updateConfig updateStrategy strategy",
    write: "rollout: { maxUnavailable: 10% }, with your number",
  },
  { key: "maxUnavailable", others: "maxUnavailablePercentage maxUnavailablePercent maxUnavailableFixed" },
  { key: "labels", others: "nodeLabels kubernetesLabels" },
  { key: "taints", others: "nodeTaints registerWithTaints" },
  { key: "machineType", others: "instanceType vmSize flavor" },
  { key: "diskSizeGb", others: "diskSize rootVolumeSize rootDeviceSize volumeSize bootDiskSize bootDiskSizeGb" },
  { key: "zones", others: "nodeLocations locations availabilityZones failureDomains" },
  { key: "zone", others: "location availabilityZone failureDomain" },
  { key: "replicas", others: "count size", write: "replicas, a list with one entry for each: - zone: europe-west1-b" },
  { key: "workers", others: "nodePools pools workerPools nodeGroups instanceGroups machineDeployments machinePools" },
  { key: "controlPlane", others: "master masters" },
  { key: "kubernetesVersion", others: "version k8sVersion kubeVersion minMasterVersion" },
  { key: "emulatedVersion", others: "emulationVersion emulateVersion compatibilityVersion" },
  { key: "project", others: "projectId" },
  { key: "network", others: "networking clusterNetwork" },
  { key: "subnetwork", others: "subnet" },
  { key: "podCidr", others: "pods podSubnet podNetworkCidr clusterCidr clusterIpv4Cidr" },
  { key: "serviceCidr", others: "services serviceSubnet serviceClusterIpRange servicesIpv4Cidr" },
  { key: "allowedCidrs", others: "authorizedNetworks masterAuthorizedNetworks kubernetesApiAccess sourceRanges" },
  { key: "apiServer", others: "kubeApiServer" },
  { key: "extraArgs", others: "args flags" },
  { key: "url", others: "issuer issuerUrl oidcIssuerUrl" },
  { key: "audiences", others: "clientId oidcClientId", write: "audiences: [CLIENT-ID]" },
  { key: "digest", others: "sha256 checksum" },
  { key: "chart", others: "repo repoUrl repository", write: "the repository into chart: https://HOST/PATH/NAME" },
  { key: "version", others: "targetRevision chartVersion" },
  { key: "namespace", others: "targetNamespace" },
  { key: "values", others: "valuesInline valuesObject" },
  { key: "values", others: "set valuesFile valuesFiles valuesContent", write: "the values as a mapping below values" },
];

/** Returns the row for a key that other tools use for one of `keys`, in any case and with `_` or `-`. */
export function foreignSpelling(written: string, keys: readonly string[]): Spelling | undefined {
  const word = written.toLowerCase().replace(/[-_]/g, "");
  return spellings.find(({ key, others }) => keys.includes(key) && others.toLowerCase().split(" ").includes(word));
}
