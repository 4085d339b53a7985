# yaml-language-server: $schema=../../schema/cluster.schema.json
# Ceph on persistent disks: volumes of the class `ceph` have a copy in each of three zones.
# Before use, raise both Rook charts to v1.20.6 or later, with their digests: v1.20.2 installs a Ceph with CVE-2025-30156.
# Nobody has applied this file. Read docs/workloads.md first.
apiVersion: quorate.dev/v1
kind: Cluster
metadata:
  name: ceph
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
      machineType: e2-standard-8
  addons:
    network: flannel
    persistentDisk: true
    charts:
      - name: rook-ceph
        chart: https://charts.rook.io/release/rook-ceph
        version: v1.20.2
        digest: sha256:6e0f10f5ca54e618fb90dd149dc9dfbc8a4932955bff2227b692fb32069daf52
        namespace: rook-ceph
      - name: ceph-csi-drivers
        chart: https://ceph.github.io/ceph-csi-operator/ceph-csi-drivers
        version: 1.0.4
        digest: sha256:76a1787baa7d62232eb073ab8260a455a016c02b59aae584a47be6791f05994b
        namespace: rook-ceph
        values:
          operatorConfig:
            namespace: rook-ceph
            driverSpecDefaults:
              imageSet: { name: rook-csi-operator-image-set-configmap }
              nodePlugin: { priorityClassName: system-node-critical }
              controllerPlugin: { priorityClassName: system-cluster-critical }
          drivers:
            rbd:
              enabled: true
              name: rook-ceph.rbd.csi.ceph.com
              controllerPlugin: { replicas: 2 }
            cephfs: { enabled: false }
            nfs: { enabled: false }
            nvmeof: { enabled: false }
      - name: rook-ceph-cluster
        chart: https://charts.rook.io/release/rook-ceph-cluster
        version: v1.20.2
        digest: sha256:fca482746239bfc9fb2d888f1f5fc206fcc6305934674759f122b011ece87827
        namespace: rook-ceph
        values:
          cephClusterSpec:
            # All data is on claims: a node that is made again has an empty boot disk.
            mon:
              count: 3
              failureDomainLabel: topology.kubernetes.io/zone
              zones: [{ name: europe-west1-b }, { name: europe-west1-c }, { name: europe-west1-d }]
              volumeClaimTemplate:
                spec:
                  storageClassName: ssd
                  resources:
                    requests: { storage: 10Gi }
            mgr: { count: 2 }
            storage:
              useAllNodes: false
              useAllDevices: false
              storageClassDeviceSets:
                - name: disks
                  count: 3
                  portable: true
                  # A disk is made in the zone of the pod that prepares it.
                  preparePlacement:
                    topologySpreadConstraints:
                      - topologyKey: topology.kubernetes.io/zone
                        maxSkew: 1
                        whenUnsatisfiable: DoNotSchedule
                        labelSelector:
                          matchLabels: { app: rook-ceph-osd-prepare }
                  volumeClaimTemplates:
                    - metadata: { name: data }
                      spec:
                        storageClassName: ssd
                        volumeMode: Block
                        accessModes: [ReadWriteOnce]
                        resources:
                          requests: { storage: 200Gi }
          cephBlockPools:
            - name: zones
              spec:
                failureDomain: zone
                replicated: { size: 3 }
              storageClass:
                enabled: true
                name: ceph
                isDefault: false
                parameters:
                  imageFeatures: layering
                  csi.storage.k8s.io/fstype: ext4
                  csi.storage.k8s.io/provisioner-secret-name: rook-csi-rbd-provisioner
                  csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph
                  csi.storage.k8s.io/controller-expand-secret-name: rook-csi-rbd-provisioner
                  csi.storage.k8s.io/controller-expand-secret-namespace: rook-ceph
                  csi.storage.k8s.io/controller-publish-secret-name: rook-csi-rbd-provisioner
                  csi.storage.k8s.io/controller-publish-secret-namespace: rook-ceph
                  csi.storage.k8s.io/node-stage-secret-name: rook-csi-rbd-node
                  csi.storage.k8s.io/node-stage-secret-namespace: rook-ceph
          cephFileSystems: []
          cephObjectStores: []
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
