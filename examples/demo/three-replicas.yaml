# yaml-language-server: $schema=../../schema/cluster.schema.json
# What `npm run demo` grows the cluster to: three replicas in three zones.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: demo
spec:
  project: acme-demo
  region: europe-west1
  kubernetesVersion: 1.36.3
  controlPlane:
    replicas:
      - zone: europe-west1-b
      - zone: europe-west1-c
      - zone: europe-west1-d
  endpoint:
    allowedCidrs: [203.0.113.0/24]
  terraform:
    backend: { kind: gcs, bucket: acme-quorate }
