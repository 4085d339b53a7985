# yaml-language-server: $schema=../schema/cluster.schema.json
# Load balancers for Services, and persistent disks for claims. They need a grant after the first apply: docs/workloads.md.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: shop
spec:
  project: acme-prod
  region: europe-west1
  kubernetesVersion: 1.36.3
  network:
    podCidr: 10.76.0.0/14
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
  addons:
    network: flannel
    cloudControllerManager: true
    persistentDisk: true
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
