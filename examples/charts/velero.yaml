# yaml-language-server: $schema=../../schema/cluster.schema.json
# Velero copies objects, and the files of volumes, to a bucket each night.
# Nobody has applied this file. Read docs/workloads.md first.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: velero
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
      - name: velero
        chart: https://vmware-tanzu.github.io/helm-charts/velero
        version: 12.1.0
        digest: sha256:cd23589ad1b2d25cdd3220f6866b3f6f4c5683c4c09494e76a14700b33f81f83
        namespace: velero
        values:
          initContainers:
            - name: gcp
              image: docker.io/velero/velero-plugin-for-gcp:v1.14.2
              volumeMounts: [{ name: plugins, mountPath: /target }]
          # Pods do not reach the metadata server. You create this Secret, with the key `cloud`.
          credentials: { existingSecret: velero-google }
          # The cluster has no controller for snapshots of volumes.
          snapshotsEnabled: false
          deployNodeAgent: true
          configuration:
            defaultVolumesToFsBackup: true
            backupStorageLocation:
              - { name: default, provider: gcp, bucket: acme-backups, default: true }
          schedules:
            nightly:
              schedule: 0 3 * * *
              template:
                ttl: 720h
                # Quorate makes these again, and Velero has no agent on replicas.
                excludedNamespaces: [kube-system, kube-flannel]
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
