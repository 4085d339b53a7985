# yaml-language-server: $schema=../../schema/cluster.schema.json
# Cilium as the network of pods.
# Nobody has applied this file. Read docs/workloads.md first.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: cilium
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
    charts:
      - name: cilium
        chart: https://helm.cilium.io/cilium
        version: 1.20.2
        digest: sha256:b2afd87b7f75f875f92a14559f14f59b7babbb479d968e3fd625a20bf30ec20e
        namespace: kube-system
        values:
          # Addresses come from podCidr. Cilium's own range would overlap the subnetworks.
          ipam: { mode: kubernetes }
          # The VPC has no routes to pods.
          routingMode: tunnel
          tunnelProtocol: vxlan
          # Packets have to pass netfilter, which keeps pods from the metadata server.
          kubeProxyReplacement: false
          bpf: { hostLegacyRouting: true }
          # Otherwise pods keep their old settings when these values change.
          rollOutCiliumPods: true
          operator:
            rollOutPods: true
            replicas: 2
            podDisruptionBudget: { enabled: true }
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  - topologyKey: topology.kubernetes.io/zone
                    labelSelector:
                      matchLabels: { io.cilium/app: operator }
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
