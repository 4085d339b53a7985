# yaml-language-server: $schema=../../schema/cluster.schema.json
# Two of Prometheus and three of Alertmanager, spread over zones, each with a disk.
# Nobody has applied this file. Read docs/monitoring.md first.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: monitored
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
  addons:
    network: flannel
    persistentDisk: true
    monitoring: {}
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
