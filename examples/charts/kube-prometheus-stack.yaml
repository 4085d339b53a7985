# yaml-language-server: $schema=../../schema/cluster.schema.json
# Two of Prometheus and three of Alertmanager, spread over zones, each with a disk.
# Nobody has applied this file. Read docs/workloads.md first.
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
    charts:
      - name: monitoring
        chart: https://prometheus-community.github.io/helm-charts/kube-prometheus-stack
        version: 87.19.2
        digest: sha256:b846cc368aaafd122148c8eec9b361d3893c6068d6301ec20d41c8023dcd8c88
        namespace: monitoring
        values:
          prometheus:
            podDisruptionBudget: { enabled: true }
            prometheusSpec:
              replicas: 2
              podAntiAffinity: hard
              podAntiAffinityTopologyKey: topology.kubernetes.io/zone
              retentionSize: 40GB
              storageSpec:
                volumeClaimTemplate:
                  spec:
                    storageClassName: balanced
                    accessModes: [ReadWriteOnce]
                    resources:
                      requests: { storage: 50Gi }
          alertmanager:
            podDisruptionBudget: { enabled: true }
            alertmanagerSpec:
              replicas: 3
              podAntiAffinity: hard
              podAntiAffinityTopologyKey: topology.kubernetes.io/zone
              storage:
                volumeClaimTemplate:
                  spec:
                    storageClassName: balanced
                    accessModes: [ReadWriteOnce]
                    resources:
                      requests: { storage: 10Gi }
          # These serve metrics only at 127.0.0.1, so their alerts would never end.
          kubeEtcd: { enabled: false }
          kubeControllerManager: { enabled: false }
          kubeScheduler: { enabled: false }
          kubeProxy: { enabled: false }
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
