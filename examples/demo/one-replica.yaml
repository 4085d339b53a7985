# yaml-language-server: $schema=../../schema/cluster.schema.json
# What `npm run demo` begins with: one replica, which holds the endpoint's IP itself.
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
  endpoint:
    allowedCidrs: [203.0.113.0/24]
  terraform:
    backend: { kind: gcs, bucket: acme-quorate }
