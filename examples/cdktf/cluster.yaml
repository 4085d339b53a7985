# yaml-language-server: $schema=../../schema/cluster.schema.json
# The control plane of the app in main.ts. The app keeps its state in this backend, so Quorate can take over.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: prod
spec:
  project: acme-prod
  region: europe-west1
  kubernetesVersion: 1.36.3
  controlPlane:
    replicas:
      - zone: europe-west1-b
      - zone: europe-west1-c
      - zone: europe-west1-d
  endpoint:
    allowedCidrs:
      - 203.0.113.0/24
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
