# yaml-language-server: $schema=../schema/cluster.schema.json
# Five replicas over three zones, no more than two in each: the cluster survives any one zone, or any two replicas.
# Where a zone repeats, each of its replicas has a name of its own. Most keys are written out here.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: core
spec:
  project: acme-prod
  region: europe-west1
  kubernetesVersion: 1.36.3
  image: debian-cloud/debian-13
  deletionProtection: true
  network:
    name: shared
    subnetwork: shared-europe-west1
    podCidr: 10.64.0.0/14
    serviceCidr: 10.96.0.0/16
    egress: existingNat
    natIps:
      - 198.51.100.20
  controlPlane:
    machineType: n2-standard-4
    acceptTwoReplicas: false
    acceptOutage: false
    replicas:
      - name: core-b1
        zone: europe-west1-b
      - name: core-c1
        zone: europe-west1-c
      - name: core-d1
        zone: europe-west1-d
      - name: core-b2
        zone: europe-west1-b
      - name: core-c2
        zone: europe-west1-c
        machineType: n2-standard-8
  endpoint:
    kind: external
    loadBalancer: always
    port: 443
    internalAddress: true
    extraSans:
      - api.core.example.com
    allowedCidrs:
      - 203.0.113.0/24
      - 198.51.100.7/32
      - 10.0.0.0/8
  etcd:
    topology: stacked
    quorumReads: true
    disk:
      type: pd-ssd
      sizeGb: 100
  workers:
    - name: general
      zones: [europe-west1-b, europe-west1-c, europe-west1-d]
      size: 6
      machineType: n2-standard-4
      diskSizeGb: 200
    - name: batch
      zones: [europe-west1-b]
      size: 2
      machineType: n2-highcpu-16
      # They cost less, and Compute Engine may stop them at any time.
      autoRepair: false
      spot: true
      labels:
        tier: batch
      taints:
        - tier=batch:NoSchedule
  addons:
    network: flannel
    metricsServer: true
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
    googleProviderVersion: 7.33.0
