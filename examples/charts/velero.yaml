# yaml-language-server: $schema=../../schema/cluster.schema.json
# Each night, Velero copies objects to a bucket and takes snapshots of volumes. It needs no key.
# Grant its rights as docs/workloads.md says, and replace acme-prod, its number 123456789012, and the cluster's name in `cluster-velero`.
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
      diskSizeGb: 50
  addons:
    network: flannel
    persistentDisk: true
    volumeSnapshots: true
    charts:
      - name: velero
        chart: https://vmware-tanzu.github.io/helm-charts/velero
        version: 12.1.0
        digest: sha256:cd23589ad1b2d25cdd3220f6866b3f6f4c5683c4c09494e76a14700b33f81f83
        namespace: velero
        values:
          image: { tag: v1.18.3 }
          initContainers:
            - name: gcp
              image: docker.io/velero/velero-plugin-for-gcp:v1.14.2
              volumeMounts: [{ name: plugins, mountPath: /target }]
          # Google's library exchanges the pod's token for one of the service account.
          credentials: { useSecret: false }
          extraObjects:
            - apiVersion: v1
              kind: ConfigMap
              metadata: { name: google }
              data:
                credentials.json: |
                  {
                    "type": "external_account",
                    "audience": "//iam.googleapis.com/projects/123456789012/locations/global/workloadIdentityPools/cluster-velero/providers/kubernetes",
                    "subject_token_type": "urn:ietf:params:oauth:token-type:jwt",
                    "token_url": "https://sts.googleapis.com/v1/token",
                    "service_account_impersonation_url": "https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/velero@acme-prod.iam.gserviceaccount.com:generateAccessToken",
                    "credential_source": { "file": "/var/run/google/token" }
                  }
          extraVolumes:
            - name: google
              projected:
                sources:
                  - serviceAccountToken: { path: token, audience: sts.googleapis.com }
                  - configMap: { name: google }
          extraVolumeMounts: [{ name: google, mountPath: /var/run/google, readOnly: true }]
          # Snapshots go through the CSI driver, so Velero's own way of taking them is off.
          snapshotsEnabled: false
          configuration:
            features: EnableCSI
            extraEnvVars: [{ name: GOOGLE_APPLICATION_CREDENTIALS, value: /var/run/google/credentials.json }]
            backupStorageLocation:
              - { name: default, provider: gcp, bucket: acme-velero, default: true }
          schedules:
            nightly:
              schedule: 0 3 * * *
              template:
                ttl: 720h
                # Quorate makes these again.
                excludedNamespaces: [kube-system, kube-flannel]
  terraform:
    backend:
      kind: gcs
      bucket: acme-quorate
