# yaml-language-server: $schema=../../schema/cluster.schema.json
# ingress-nginx, for those who still depend on it. It is retired: since March 2026 it gets no security fixes.
# Nobody has applied this file. Read docs/workloads.md first.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: ingress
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
    cloudControllerManager: true
    charts:
      - name: ingress-nginx
        chart: https://kubernetes.github.io/ingress-nginx/ingress-nginx
        version: 4.15.1
        digest: sha256:3eff0bd18151d6e6b1c441463410571443dda1ac78292cb189346628de784f0c
        namespace: ingress-nginx
        values:
          controller:
            replicaCount: 3
            minAvailable: 2
            service:
              type: LoadBalancer
              # Only nodes with a ready pod get traffic, and it keeps the client's address.
              externalTrafficPolicy: Local
            topologySpreadConstraints:
              - topologyKey: topology.kubernetes.io/zone
                maxSkew: 1
                whenUnsatisfiable: DoNotSchedule
                nodeTaintsPolicy: Honor # a zone that is lost does not count
                matchLabelKeys: [pod-template-hash]
                labelSelector:
                  matchLabels: { app.kubernetes.io/component: controller }
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
