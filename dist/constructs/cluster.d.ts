/** A cluster file as one writes it: what has a default may be left out. Nothing has checked it yet. */
export type ClusterDocument = {
  /**
   * Version of this format.
   */
  readonly apiVersion: "quorate.dev/v1";
  /**
   * What the file describes.
   */
  readonly kind: "Cluster";
  /**
   * Identifies the cluster.
   */
  readonly metadata: {
    /**
     * At most 20 characters, because resource names derive from it. It cannot change later.
     */
    readonly name: string;
  };
  /**
   * The desired state of the cluster.
   */
  readonly spec: {
    /**
     * ID of the Google Cloud project.
     */
    readonly project: string;
    /**
     * Region of all replicas, such as europe-west1.
     */
    readonly region: string;
    /**
     * Full version x.y.z. Changing it upgrades the cluster, by at most one minor.
     */
    readonly kubernetesVersion: string;
    /**
     * The full version before an upgrade to a new minor. While it is set, the upgrade can be reverted. Removing it commits the upgrade.
     */
    readonly emulatedVersion?: string;
    /**
     * Image family of the replicas. Another family replaces them, one at a time. Arm machines use the Arm image of the same release.
     * @default "debian-cloud/debian-12"
     */
    readonly image?: "debian-cloud/debian-12" | "debian-cloud/debian-13" | "ubuntu-os-cloud/ubuntu-2404-lts-amd64";
    /**
     * Protects instances, data disks and the address from deletion. A reviewed step removes the protection only from what the plan deletes.
     * @default true
     */
    readonly deletionProtection?: boolean;
    /**
     * The cluster's VPC network and IP ranges.
     * @default {}
     */
    readonly network?: {
      /**
       * VPC network, by its short name.
       * @default "default"
       */
      readonly name?: string;
      /**
       * Subnetwork of the region; by default it has the network's name, as in auto-mode networks.
       */
      readonly subnetwork?: string;
      /**
       * IPv4 range that pods get addresses from, /8 to /21.
       * @default "10.244.0.0/16"
       */
      readonly podCidr?: string;
      /**
       * IPv4 range that services get addresses from, /12 to /28; it may not overlap the pod range.
       * @default "10.96.0.0/12"
       */
      readonly serviceCidr?: string;
      /**
       * How replicas reach the internet: through a Cloud NAT of the cluster's own, or through yours.
       * @default "managedNat"
       */
      readonly egress?: "managedNat" | "existingNat";
      /**
       * With egress: existingNat, the addresses of that NAT. The API is open to them, because nodes reach it from there.
       * @default []
       */
      readonly natIps?: ReadonlyArray<string>;
    };
    /**
     * The replicas of the control plane.
     */
    readonly controlPlane: {
      /**
       * Machine type of all replicas without their own.
       * @default "e2-standard-4"
       */
      readonly machineType?: string;
      /**
       * Two replicas fail more often than one, because etcd needs both. Set this to allow two.
       * @default false
       */
      readonly acceptTwoReplicas?: boolean;
      /**
       * Allow changes that stop the API of a cluster with one or two replicas while a replica restarts.
       * @default false
       */
      readonly acceptOutage?: boolean;
      /**
       * Allow an older Quorate, with its older agent, on a cluster that this newer release has changed last.
       */
      readonly acceptDowngradeFrom?: string;
      /**
       * 1, 3, 5 or 7 control-plane instances; with external etcd, any number from 1 to 7. The first one initialises a new cluster.
       */
      readonly replicas: ReadonlyArray<{
        /**
         * Default: <cluster>-<zone letter>. If several replicas are in one zone, each needs a name.
         */
        readonly name?: string;
        /**
         * Zone of the region.
         */
        readonly zone: string;
        /**
         * Machine type of this replica, instead of controlPlane's.
         */
        readonly machineType?: string;
      }>;
      /**
       * Options of the API servers. A change restarts them, one at a time.
       */
      readonly apiServer?: {
        /**
         * User authentication, in addition to client certificates.
         * @default {}
         */
        readonly authentication?: {
          /**
           * OpenID Connect providers whose ID tokens the API accepts.
           * @default []
           */
          readonly issuers?: ReadonlyArray<{
            /**
             * Prefix of its user and group names, followed by a colon.
             */
            readonly name: string;
            /**
             * The issuer, exactly as in the claim `iss` of its tokens.
             */
            readonly url: string;
            /**
             * Client IDs. A token must be for one of them.
             */
            readonly audiences: ReadonlyArray<string>;
            /**
             * The claim that names the user, such as `email`.
             * @default "sub"
             */
            readonly usernameClaim?: string;
            /**
             * The claim that lists the user's groups. Default: no groups.
             */
            readonly groupsClaim?: string;
            /**
             * Claims that a token must have, with their values.
             * @default {}
             */
            readonly requiredClaims?: {
            };
            /**
             * Certificates of its CA, as PEM. Default: the public CAs.
             */
            readonly certificateAuthority?: string;
          }>;
        };
        /**
         * What API servers record, and where.
         * @default {}
         */
        readonly audit?: {
          /**
           * They replace Quorate's default rules. The first matching rule applies. Secrets are always recorded as Metadata.
           * @default []
           */
          readonly rules?: ReadonlyArray<{
            /**
             * How much of a request is recorded.
             */
            readonly level: "None" | "Metadata" | "Request" | "RequestResponse";
            /**
             * Names of users. Default: all.
             */
            readonly users?: ReadonlyArray<string>;
            /**
             * Groups of users. Default: all.
             */
            readonly userGroups?: ReadonlyArray<string>;
            /**
             * Such as `get` or `delete`. Default: all.
             */
            readonly verbs?: ReadonlyArray<string>;
            /**
             * Names of namespaces. Default: all.
             */
            readonly namespaces?: ReadonlyArray<string>;
            /**
             * By API group. Default: all.
             */
            readonly resources?: ReadonlyArray<{
              /**
               * Default: the core group.
               */
              readonly group?: string;
              /**
               * Such as `pods` or `pods/exec`. Default: all of the group.
               */
              readonly resources?: ReadonlyArray<string>;
              /**
               * Names of objects. Default: all.
               */
              readonly resourceNames?: ReadonlyArray<string>;
            }>;
            /**
             * Non-resource URL paths, such as `/readyz*`.
             */
            readonly nonResourceURLs?: ReadonlyArray<string>;
          }>;
          /**
           * A webhook that also receives the audit events.
           */
          readonly webhook?: {
            /**
             * Where events are sent. It is not secret.
             */
            readonly url: string;
            /**
             * Certificates of its CA, as PEM. Default: the public CAs.
             */
            readonly certificateAuthority?: string;
          };
        };
        /**
         * More arguments of kube-apiserver, without `--`. Those that Quorate relies on are refused.
         * @default {}
         */
        readonly extraArgs?: {
        };
      };
    };
    /**
     * Where clients and kubelets reach the API. Its IP never changes.
     * @default {}
     */
    readonly endpoint?: {
      /**
       * external: a regional static IP on a passthrough load balancer.
       * @default "external"
       */
      readonly kind?: "external";
      /**
       * whenReplicated: a single replica holds the endpoint's IP itself. always: the IP is on a load balancer from the start and never moves; recommended for a cluster that will grow.
       * @default "whenReplicated"
       */
      readonly loadBalancer?: "whenReplicated" | "always";
      /**
       * Whether there is a second address, of the cluster's subnetwork, for nodes and clients in your network. The cluster then always has a load balancer.
       * @default false
       */
      readonly internalAddress?: boolean;
      /**
       * Port of the API.
       * @default 6443
       */
      readonly port?: number;
      /**
       * Additional subject alternative names for the API servers' certificates, such as your DNS name for the API.
       * @default []
       */
      readonly extraSans?: ReadonlyArray<string>;
      /**
       * Client ranges that may reach the API; by default the whole internet, which raises a warning.
       * @default ["0.0.0.0/0"]
       */
      readonly allowedCidrs?: ReadonlyArray<string>;
    } | {
      /**
       * internal: a static IP of the cluster's subnetwork, on an internal passthrough load balancer. Nobody outside the network reaches it.
       */
      readonly kind: "internal";
      /**
       * Whether clients in other regions of the network reach the API, too.
       * @default false
       */
      readonly globalAccess?: boolean;
      /**
       * Port of the API.
       * @default 6443
       */
      readonly port?: number;
      /**
       * Additional subject alternative names for the API servers' certificates, such as your DNS name for the API.
       * @default []
       */
      readonly extraSans?: ReadonlyArray<string>;
      /**
       * Client ranges that may reach the API; by default all private ones.
       * @default ["10.0.0.0/8","172.16.0.0/12","192.168.0.0/16"]
       */
      readonly allowedCidrs?: ReadonlyArray<string>;
    } | {
      /**
       * unmanaged: a load balancer of your own. Quorate creates none; `quorate balancer-config` prints what yours needs.
       */
      readonly kind: "unmanaged";
      /**
       * DNS name or IPv4 address at which clients and nodes reach your load balancer.
       */
      readonly host: string;
      /**
       * Port of the API.
       * @default 6443
       */
      readonly port?: number;
      /**
       * Additional subject alternative names for the API servers' certificates, such as your DNS name for the API.
       * @default []
       */
      readonly extraSans?: ReadonlyArray<string>;
      /**
       * Addresses that your load balancer connects from, for health checks too. Not those of the cluster's own nodes.
       */
      readonly allowedCidrs: ReadonlyArray<string>;
    } | {
      /**
       * virtualIp: a static IP of the cluster's subnetwork that one replica holds. HAProxy there sends clients to all replicas; keepalived chooses who takes the IP when its holder fails.
       */
      readonly kind: "virtualIp";
      /**
       * Port of the API.
       * @default 6443
       */
      readonly port?: number;
      /**
       * Additional subject alternative names for the API servers' certificates, such as your DNS name for the API.
       * @default []
       */
      readonly extraSans?: ReadonlyArray<string>;
      /**
       * Client ranges that may reach the API; by default all private ones.
       * @default ["10.0.0.0/8","172.16.0.0/12","192.168.0.0/16"]
       */
      readonly allowedCidrs?: ReadonlyArray<string>;
    };
    /**
     * The cluster's etcd.
     * @default {}
     */
    readonly etcd?: {
      /**
       * stacked: a member on every replica.
       * @default "stacked"
       */
      readonly topology?: "stacked";
      /**
       * Full version x.y.z. Changing it upgrades etcd, and a new minor cannot be reverted. Default: the version that the cluster runs.
       */
      readonly version?: string;
      /**
       * Size of the database at which etcd refuses writes, from 100Mi to 32Gi. Changing it restarts one member at a time. Default: 8Gi.
       */
      readonly quota?: string;
      /**
       * Reads are linearizable. They cannot be turned off.
       * @default true
       */
      readonly quorumReads?: true;
      /**
       * The data disk of each member.
       * @default {}
       */
      readonly disk?: {
        /**
         * etcd waits for every write, so a slow disk makes a slow API. Default: pd-ssd, or hyperdisk-balanced for machines that cannot use pd-ssd.
         */
        readonly type?: "pd-ssd" | "hyperdisk-balanced" | "pd-balanced" | "pd-standard";
        /**
         * Size in GB. It can grow, never shrink.
         * @default 50
         */
        readonly sizeGb?: number;
      };
      /**
       * Regular snapshots of etcd. Without this key there are none.
       */
      readonly backup?: {
        /**
         * Cloud Storage bucket for the snapshots. `quorate doctor` prints the command that creates it.
         */
        readonly bucket: string;
        /**
         * Time between backups, from 1m to 24h.
         * @default "5m"
         */
        readonly every?: string;
      };
    } | {
      /**
       * external: members on instances of their own.
       */
      readonly topology: "external";
      /**
       * Machine type of all nodes without their own.
       * @default "e2-standard-2"
       */
      readonly machineType?: string;
      /**
       * 1, 3 or 5 instances. The first one bootstraps a new cluster.
       */
      readonly nodes: ReadonlyArray<{
        /**
         * Default: <cluster>-etcd-<zone letter>. If several nodes are in one zone, each needs a name.
         */
        readonly name?: string;
        /**
         * Zone of the region.
         */
        readonly zone: string;
        /**
         * Machine type of this node, instead of etcd's.
         */
        readonly machineType?: string;
      }>;
      /**
       * Full version x.y.z. Changing it upgrades etcd, and a new minor cannot be reverted. Default: the version that the cluster runs.
       */
      readonly version?: string;
      /**
       * Size of the database at which etcd refuses writes, from 100Mi to 32Gi. Changing it restarts one member at a time. Default: 8Gi.
       */
      readonly quota?: string;
      /**
       * Reads are linearizable. They cannot be turned off.
       * @default true
       */
      readonly quorumReads?: true;
      /**
       * The data disk of each member.
       * @default {}
       */
      readonly disk?: {
        /**
         * etcd waits for every write, so a slow disk makes a slow API. Default: pd-ssd, or hyperdisk-balanced for machines that cannot use pd-ssd.
         */
        readonly type?: "pd-ssd" | "hyperdisk-balanced" | "pd-balanced" | "pd-standard";
        /**
         * Size in GB. It can grow, never shrink.
         * @default 50
         */
        readonly sizeGb?: number;
      };
      /**
       * Regular snapshots of etcd. Without this key there are none.
       */
      readonly backup?: {
        /**
         * Cloud Storage bucket for the snapshots. `quorate doctor` prints the command that creates it.
         */
        readonly bucket: string;
        /**
         * Time between backups, from 1m to 24h.
         * @default "5m"
         */
        readonly every?: string;
      };
    };
    /**
     * Pools of nodes for workloads. Compute Engine replaces a node that is gone.
     * @default []
     */
    readonly workers?: ReadonlyArray<{
      /**
       * Part of the names of its nodes, such as prod-general-b-x7k2.
       */
      readonly name: string;
      /**
       * Zones of the pool. Nodes are spread evenly over them.
       */
      readonly zones: ReadonlyArray<string>;
      /**
       * Total number of nodes across all zones. Write this or `autoscale`.
       */
      readonly size?: number;
      /**
       * Instead of `size`: the cluster autoscaler adds and removes nodes.
       */
      readonly autoscale?: {
        /**
         * Minimum number of nodes across all zones.
         */
        readonly min: number;
        /**
         * Maximum number of nodes across all zones.
         */
        readonly max: number;
      };
      /**
       * Machine type of its nodes.
       * @default "e2-standard-4"
       */
      readonly machineType?: string;
      /**
       * Size of each node's boot disk in GB. Container images and logs are there.
       * @default 100
       */
      readonly diskSizeGb?: number;
      /**
       * Kubernetes labels of the pool's nodes.
       * @default {}
       */
      readonly labels?: {
      };
      /**
       * Taints of the pool's nodes, each as KEY=VALUE:EFFECT.
       * @default []
       */
      readonly taints?: ReadonlyArray<string>;
      /**
       * Spot VMs cost less, and Compute Engine may stop them at any time.
       * @default false
       */
      readonly spot?: boolean;
      /**
       * Compute Engine recreates a node if its kubelet or containerd has not answered for five minutes.
       * @default true
       */
      readonly autoRepair?: boolean;
      /**
       * How the pool is drained when it is replaced or removed.
       */
      readonly rollout?: {
        /**
         * Nodes that are drained at once, over all zones. A percentage of the pool is rounded up.
         * @default 1
         */
        readonly maxUnavailable?: number | string;
      };
      /**
       * ID of your own service account in the project, as which its nodes run. Without it, pools share one.
       */
      readonly serviceAccount?: string;
    }>;
    /**
     * Add-ons that Quorate manages in the cluster.
     * @default {}
     */
    readonly addons?: {
      /**
       * Pod network (CNI). flannel: Quorate installs it and keeps it up to date. none: you install one; until then, nodes are not ready.
       * @default "none"
       */
      readonly network?: "none" | "flannel";
      /**
       * Whether Quorate installs metrics-server, which `kubectl top` and horizontal pod autoscalers need.
       * @default false
       */
      readonly metricsServer?: boolean;
      /**
       * Whether Services of the type LoadBalancer get a load balancer. It is disabled until an administrator grants its IAM permissions.
       * @default false
       */
      readonly cloudControllerManager?: boolean;
      /**
       * Whether Quorate installs the CSI driver for persistent disks, and storage classes. It is disabled until an administrator grants its IAM permissions.
       * @default false
       */
      readonly persistentDisk?: boolean;
      /**
       * Whether Quorate installs the snapshot controller and a default VolumeSnapshotClass for persistent disks. It implies persistentDisk.
       */
      readonly volumeSnapshots?: boolean;
      /**
       * Metrics, alerts and a dashboard. `{}` turns them on. Without this key there are none.
       */
      readonly monitoring?: {
        /**
         * Whether Quorate installs Prometheus, Alertmanager and Grafana. false: it only opens the metrics port, for a Prometheus of your own.
         * @default true
         */
        readonly install?: boolean;
        /**
         * Private ranges that may reach the metrics port, besides the cluster's nodes and pods.
         * @default []
         */
        readonly allowedCidrs?: ReadonlyArray<string>;
        /**
         * Address of kube-prometheus-stack, for a mirror. Version and digest are pinned.
         * @default "https://prometheus-community.github.io/helm-charts/kube-prometheus-stack"
         */
        readonly chart?: string;
        /**
         * Helm values on top of Quorate's: maps are merged, and lists are appended. They are not secret.
         * @default {}
         */
        readonly values?: {
        };
      };
      /**
       * Helm charts that Quorate installs, upgrades and removes, as cluster-admin.
       * @default []
       */
      readonly charts?: ReadonlyArray<{
        /**
         * Helm release name. Changing it removes the release and installs a new one.
         */
        readonly name: string;
        /**
         * Address of an OCI or HTTPS repository that needs no login, a slash, and the chart's name.
         */
        readonly chart: string;
        /**
         * Exact version of the chart.
         */
        readonly version: string;
        /**
         * `sha256:` and the checksum of the chart's archive (.tgz). No other archive is installed.
         */
        readonly digest: string;
        /**
         * Created if it is missing. Changing it removes the release and installs a new one.
         */
        readonly namespace: string;
        /**
         * Helm values. They are not secret: plans and instance metadata show them.
         * @default {}
         */
        readonly values?: {
        };
      }>;
    };
    /**
     * Sources of programs and images. A change replaces the worker pools.
     */
    readonly mirrors?: {
      /**
       * Has each download and apt repository as `HOST/PATH`.
       */
      readonly packages?: string;
      /**
       * Registry that is asked first for every image.
       */
      readonly images?: string;
      /**
       * Certificates of its CA, as PEM. Default: the public CAs.
       */
      readonly certificateAuthority?: string;
      /**
       * By `HOST/PATH`, for your own builds and unpinned versions.
       */
      readonly checksums?: {
      };
    };
    /**
     * State and provider.
     */
    readonly terraform: {
      /**
       * Where Terraform's state lives.
       */
      readonly backend: {
        /**
         * gcs: a Cloud Storage bucket.
         */
        readonly kind: "gcs";
        /**
         * Bucket for Terraform's state, which goes under quorate/<project>/<name>.
         */
        readonly bucket: string;
      } | {
        /**
         * local: a directory on this machine.
         */
        readonly kind: "local";
        /**
         * Directory for Terraform's state.
         * @default ".quorate"
         */
        readonly path?: string;
      };
      /**
       * Exact version of Terraform's google provider, so that plan and apply use the same one.
       * @default "7.33.0"
       */
      readonly googleProviderVersion?: string;
    };
  };
};

/** A cluster file, parsed, checked and with every default filled in; each replica has its own machine type. */
export type ClusterSpec = Filled<Omit<ClusterDocument["spec"], "controlPlane" | "etcd">> & {
  /** The cluster's name, the file's `metadata.name`. */
  readonly name: string;
  /** The replicas of the control plane. */
  readonly controlPlane: Omit<Filled<ClusterDocument["spec"]["controlPlane"]>, "machineType">;
  /** The store behind the API. A disk without a type has one that its replica's machine can use. */
  readonly etcd: Etcd;
};

/** Each node has its own machine type, where there are some. */
type Etcd<Written = NonNullable<ClusterDocument["spec"]["etcd"]>> = Written extends unknown
  ? Omit<Filled<Written>, "disk" | "machineType"> & { readonly disk: Omit<Filled<Disk>, "type"> & Pick<Disk, "type"> }
  : never;
type Disk = NonNullable<NonNullable<ClusterDocument["spec"]["etcd"]>["disk"]>;

type Filled<T> = T extends readonly (infer E)[]
  ? readonly Filled<E>[]
  : T extends object
    ? { readonly [K in keyof T as Exclude<K, WithoutDefault>]-?: Filled<T[K]> } & {
        readonly [K in keyof T as Extract<K, WithoutDefault>]: Filled<T[K]>;
      }
    : T;

/** Keys that stay absent where the file leaves them out. */
type WithoutDefault =
  | ("size" | "autoscale" | "serviceAccount" | "rollout" | "emulatedVersion" | "version")
  | ("monitoring" | "quota" | "backup" | "volumeSnapshots" | "acceptDowngradeFrom" | "mirrors" | "packages" | "images" | "checksums")
  | ("apiServer" | "groupsClaim" | "certificateAuthority" | "webhook")
  | ("users" | "userGroups" | "verbs" | "namespaces" | "nonResourceURLs" | "group" | "resources" | "resourceNames");
