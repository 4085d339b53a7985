# yaml-language-server: $schema=../schema/cluster.schema.json
# A cluster to use: three replicas, a network for pods, and three nodes for workloads, each in another zone.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: whole
spec:
  project: acme-prod
  region: europe-west1
  kubernetesVersion: 1.36.3
  network:
    podCidr: 10.64.0.0/14
  controlPlane:
    replicas:
      - zone: europe-west1-b
      - zone: europe-west1-c
      - zone: europe-west1-d
  endpoint:
    allowedCidrs:
      - 203.0.113.0/24
  workers:
    - name: general
      zones: [europe-west1-b, europe-west1-c, europe-west1-d]
      size: 3
      # With the default of 100 GB, the cluster would exceed a new project's quota of 500 GB of SSD.
      diskSizeGb: 50
  addons:
    network: flannel
    metricsServer: true
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
