# yaml-language-server: $schema=../../schema/cluster.schema.json
# Calico as the network of pods.
# Nobody has applied this file. Read docs/workloads.md first.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: calico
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
      # Helm keeps a release in a Secret of at most 1 MiB, which this chart nearly fills. Later versions may not install.
      - name: calico-crds
        chart: https://docs.tigera.io/calico/charts/crd.projectcalico.org.v1
        version: v3.32.1
        digest: sha256:0fa7fa4fc7df7942f6a2472d7ac52a26929b6864c9f3563034e2284c6fcce6f0
        namespace: tigera-operator
      - name: calico
        chart: https://docs.tigera.io/calico/charts/tigera-operator
        version: v3.32.1
        digest: sha256:563f75f29bdbb13dde13a1d51244b96f42b4fe0eef5be763fb55fa9756f31c93
        namespace: tigera-operator
        values:
          installation:
            controlPlaneReplicas: 2
            calicoNetwork:
              # Packets have to pass netfilter, which keeps pods from the metadata server.
              linuxDataplane: Iptables
              bgp: Disabled
              nodeAddressAutodetectionV4: { kubernetes: NodeInternalIP }
              ipPools:
                - cidr: 10.64.0.0/14 # podCidr
                  # Not VXLANCrossSubnet: the VPC has no routes to pods, not even within a subnetwork.
                  encapsulation: VXLAN
                  natOutgoing: Enabled
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
