import { describe, expect, it } from "vitest";
import { createErrors, draft, updateErrors } from "../../../testing/harness/kinds";
import type { ApiObject } from "../types";

const common = { accessModes: ["ReadWriteOnce"], capacity: { storage: "1Gi" } };
const expressions = [{ key: "zone", operator: "In", values: ["a"] }];
const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: expressions }] } };
const csi = { driver: "disk.example.com", volumeHandle: "v-1" };
const BAD_NAME =
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start " +
  "and end with an alphanumeric character (e.g. 'example.com', regex used for validation is " +
  "'[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')";

const KEY = "spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key";
const BAD_KEY =
  "name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric " +
  "character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is " +
  "'([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')";

const volume = (spec: object): ApiObject => draft("v1", "PersistentVolume", { spec: { ...common, ...spec } });

describe("PersistentVolume validation", () => {
  it.each<object>([
    { hostPath: { path: "/data/a..b" } },
    { hostPath: { path: "/data" }, persistentVolumeReclaimPolicy: "Recycle" },
    { local: { path: "/data" }, nodeAffinity },
    { nfs: { server: "files", path: "/" } },
    { csi, volumeAttributesClassName: "fast" },
    {
      csi: { ...csi, nodePublishSecretRef: { name: "a", namespace: "b" } },
      accessModes: ["ReadWriteOncePod"],
    },
  ])("accepts %j", (spec) => expect(createErrors(volume(spec))).toEqual([]));

  it.each<[object, ...string[]]>([
    [
      { capacity: undefined, accessModes: undefined },
      "spec.accessModes: Required value",
      "spec.capacity: Required value",
      'spec.capacity: Unsupported value: null: supported values: "storage"',
      "spec: Required value: must specify a volume type",
    ],
    [
      { hostPath: { path: "/data/.." }, accessModes: ["ReadWriteOncePod", "ReadWriteOnce"] },
      "spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes",
      "spec.hostPath.path: Invalid value: \"/data/..\": must not contain '..'",
    ],
    [
      { hostPath: { path: "/" }, persistentVolumeReclaimPolicy: "Recycle" },
      "spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount of '/'",
    ],
    [
      { hostPath: { path: "//." }, persistentVolumeReclaimPolicy: "Recycle" },
      "spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount of '/'",
    ],
    [
      { local: { path: "../a" } },
      "spec.local.path: Invalid value: \"../a\": must not contain '..'",
      "spec.nodeAffinity: Required value: Local volume requires node affinity",
    ],
    [
      { csi, nodeAffinity: {} },
      "spec.nodeAffinity.required: Required value: must specify required node constraints",
    ],
    [
      { csi, nodeAffinity: { required: {} } },
      "spec.nodeAffinity.required.nodeSelectorTerms: Required value: must have at least one node selector term",
    ],
    [
      { hostPath: { path: "/data", type: "Folder" } },
      'spec.hostPath.type: Unsupported value: "Folder": supported values: "", "BlockDevice", "CharDevice", ' +
        '"Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"',
    ],
    [
      {
        csi,
        nodeAffinity: {
          required: { nodeSelectorTerms: [{ matchExpressions: [{ key: "", operator: "Exists" }] }] },
        },
      },
      `${KEY}: Invalid value: "": name part must be non-empty`,
      `${KEY}: Invalid value: "": ${BAD_KEY}`,
    ],
    [{ csi: {} }, "spec.csi.driver: Required value", "spec.csi.volumeHandle: Required value"],
    [
      { csi: { ...csi, nodeExpandSecretRef: { name: "A b" } } },
      `spec.csi.nodeExpandSecretRef.name: Invalid value: "A b": ${BAD_NAME}`,
      "spec.csi.nodeExpandSecretRef.namespace: Required value",
    ],
    [
      { hostPath: { path: "/data" }, volumeAttributesClassName: "A b" },
      `spec.volumeAttributesClassName: Invalid value: "A b": ${BAD_NAME}`,
      "spec.csi: Required value: has to be specified when using volumeAttributesClassName",
    ],
    [
      { nfs: { server: "files", path: "a" }, csi },
      'spec.nfs.path: Invalid value: "a": must be an absolute path',
      "spec.csi: Forbidden: may not specify more than 1 volume type",
    ],
  ])("rejects %j", (spec, ...messages) => expect(createErrors(volume(spec))).toEqual(messages));

  it.each<[string, object, object, ...string[]]>([
    ["allows changing the reclaim policy", { csi }, { persistentVolumeReclaimPolicy: "Retain" }],
    ["allows adding node affinity", { csi }, { nodeAffinity }],
    [
      "rejects changing the source",
      { csi },
      { csi: { ...csi, volumeHandle: "v-2" }, volumeMode: "Block" },
      "spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation" +
        '\n {\n  "CSI": {\n-  "VolumeHandle": "v-1"\n+  "VolumeHandle": "v-2"\n  }\n }\n',
      'volumeMode: Invalid value: "Block": field is immutable',
    ],
    [
      "rejects unsetting the attributes class",
      { csi, volumeAttributesClassName: "fast" },
      { volumeAttributesClassName: undefined },
      "spec.volumeAttributesClassName: Forbidden: update from non-nil value to nil is forbidden",
    ],
    [
      "rejects removing node affinity",
      { csi, nodeAffinity },
      { nodeAffinity: undefined },
      "nodeAffinity: Invalid value: null: field is immutable, except for updating from beta label to GA",
    ],
  ])("%s", (_what, before, change, ...messages) => {
    const next = (stored: any): object => ({ ...stored, spec: { ...stored.spec, ...change } });
    expect(updateErrors(volume(before), next)).toEqual(messages);
  });
});

describe("a VolumeAttachment's inline volume", () => {
  const errors = (inlineVolumeSpec: object): string[] =>
    createErrors(
      draft("storage.k8s.io/v1", "VolumeAttachment", {
        spec: { attacher: "disk.example.com", nodeName: "a", source: { inlineVolumeSpec } },
      }),
    );
  const { accessModes, capacity } = common;
  const at = "spec.source.inlineVolumeSpec";

  it("requires a CSI source", () => {
    expect(errors({ csi, accessModes, persistentVolumeReclaimPolicy: "Retain" })).toEqual([]);
    expect(errors({ nfs: { server: "files", path: "/" } })).toEqual([
      `${at}.csi: Required value: has to be specified in the context of inline volumes`,
      `${at}.accessModes: Required value`,
    ]);
  });

  it("forbids the fields used for claim binding", () => {
    expect(errors({ csi, accessModes, capacity, nodeAffinity, volumeMode: "Block" })).toEqual([
      `${at}.capacity: Forbidden: may not be specified in the context of inline volumes`,
      `${at}.nodeAffinity: Forbidden: may not be specified in the context of inline volumes`,
      `${at}.volumeMode: Forbidden: may not specify volumeMode other than Filesystem in the context of inline volumes`,
    ]);
  });
});
