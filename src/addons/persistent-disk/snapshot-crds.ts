import type { Manifest } from "../addon.ts";

export const snapshotGroup = "snapshot.storage.k8s.io";

type Schemas = Readonly<Record<string, object>>;

const text = { type: "string" };
const flag = { type: "boolean" };
const time = { ...text, format: "date-time" };
const int64 = { type: "integer", format: "int64" };
const deletionPolicy = { ...text, enum: ["Delete", "Retain"] };
const error = object({ message: text, time });
const immutable = validated(text, "self == oldSelf", "cannot be changed");

function object(properties: Schemas, ...required: readonly string[]): object {
  return { type: "object", properties, ...(required.length > 0 && { required }) };
}

function validated(schema: object, rule: string, message: string): object {
  return { ...schema, "x-kubernetes-validations": [{ rule, message }] };
}

/** Returns the schema of a source that has one of two fields for its whole life. */
function oneOf(first: string, second: string): object {
  const rules = [
    { rule: `has(self.${first}) != has(self.${second})`, message: `needs either ${first} or ${second}` },
    { rule: "self == oldSelf", message: "cannot be changed" },
  ];
  return { ...object({ [first]: text, [second]: text }), "x-kubernetes-validations": rules };
}

interface Kind {
  readonly kind: string;
  readonly plural: string;
  readonly shortNames: readonly string[];
  readonly scope: "Cluster" | "Namespaced";
  readonly fields: Schemas;
  readonly required: readonly string[];
  /** What `kubectl get` shows: the JSON path of each column. */
  readonly columns: Readonly<Record<string, string>>;
}

const kinds: readonly Kind[] = [
  {
    kind: "VolumeSnapshotClass",
    plural: "volumesnapshotclasses",
    shortNames: ["vsclass", "vsclasses"],
    scope: "Cluster",
    fields: { deletionPolicy, driver: text, parameters: { type: "object", additionalProperties: text } },
    required: ["deletionPolicy", "driver"],
    columns: { Driver: ".driver", DeletionPolicy: ".deletionPolicy" },
  },
  {
    kind: "VolumeSnapshotContent",
    plural: "volumesnapshotcontents",
    shortNames: ["vsc", "vscs"],
    scope: "Cluster",
    fields: {
      spec: validated(
        object(
          {
            deletionPolicy,
            driver: text,
            source: oneOf("snapshotHandle", "volumeHandle"),
            sourceVolumeMode: immutable,
            volumeSnapshotClassName: text,
            volumeSnapshotRef: {
              ...object(
                Object.fromEntries(
                  "apiVersion fieldPath kind name namespace resourceVersion uid".split(" ").map((name) => [name, text]),
                ),
                "name",
                "namespace",
              ),
              "x-kubernetes-map-type": "atomic",
            },
          },
          ...["deletionPolicy", "driver", "source", "volumeSnapshotRef"],
        ),
        "has(self.sourceVolumeMode) || !has(oldSelf.sourceVolumeMode)",
        "sourceVolumeMode cannot be removed",
      ),
      status: object({
        creationTime: int64,
        error,
        readyToUse: flag,
        restoreSize: { ...int64, minimum: 0 },
        snapshotHandle: text,
        volumeGroupSnapshotHandle: text,
      }),
    },
    required: ["spec"],
    columns: {
      ReadyToUse: ".status.readyToUse",
      DeletionPolicy: ".spec.deletionPolicy",
      VolumeSnapshot: ".spec.volumeSnapshotRef.name",
      VolumeSnapshotNamespace: ".spec.volumeSnapshotRef.namespace",
    },
  },
  {
    kind: "VolumeSnapshot",
    plural: "volumesnapshots",
    shortNames: ["vs"],
    scope: "Namespaced",
    fields: {
      spec: object(
        {
          source: oneOf("persistentVolumeClaimName", "volumeSnapshotContentName"),
          volumeSnapshotClassName: { ...text, minLength: 1 },
        },
        "source",
      ),
      status: object({
        boundVolumeSnapshotContentName: text,
        creationTime: time,
        error,
        readyToUse: flag,
        restoreSize: { ...text, "x-kubernetes-int-or-string": true },
        volumeGroupSnapshotName: text,
      }),
    },
    required: ["spec"],
    columns: {
      ReadyToUse: ".status.readyToUse",
      SourcePVC: ".spec.source.persistentVolumeClaimName",
      RestoreSize: ".status.restoreSize",
    },
  },
];

/** Kubernetes' API of volume snapshots, version v1. A test compares its fields with the definitions of external-snapshotter. */
export const snapshotCrds: readonly Manifest[] = kinds.map(({ scope, fields, required, columns, ...names }) => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: {
    name: `${names.plural}.${snapshotGroup}`,
    // API servers require this in groups of k8s.io.
    annotations: { "api-approved.kubernetes.io": "https://github.com/kubernetes-csi/external-snapshotter/pull/814" },
  },
  spec: {
    group: snapshotGroup,
    names,
    scope,
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        schema: { openAPIV3Schema: object(fields, ...required) },
        subresources: "status" in fields ? { status: {} } : {},
        additionalPrinterColumns: [
          ...Object.entries(columns).map(([name, jsonPath]) => ({ name, jsonPath, ...text })),
          { name: "Age", jsonPath: ".metadata.creationTimestamp", type: "date" },
        ],
      },
    ],
  },
}));
