import { describe, expect, it } from "vitest";
import type { ApiObject } from "../../types";
import { container, createErrors, pod } from "../../../../testing/harness/kinds";
import { refuses } from "../../../../testing/harness/refusals";

const C = "spec.containers[0]";

const withVolume = (source: object): ApiObject => pod({ volumes: [{ name: "v", ...source }] });

describe("volume mounts and devices", () => {
  const claims = [
    { name: "v", persistentVolumeClaim: { claimName: "a" } },
    { name: "w", persistentVolumeClaim: { claimName: "b" } },
    { name: "e", emptyDir: {} },
  ];
  const holds = (extra: object): ApiObject =>
    pod({ volumes: claims, containers: [{ ...container, ...extra }] });
  const mounts = (...list: object[]): ApiObject =>
    holds({ volumeMounts: list.map((mount) => ({ name: "v", mountPath: "/d", ...mount })) });
  const devices = (...list: object[]): ApiObject => holds({ volumeDevices: list });

  it.each([
    [
      "directories",
      mounts({ subPath: "a/b" }, { mountPath: "/e", readOnly: true, recursiveReadOnly: "Enabled" }),
    ],
    ["a device", devices({ name: "v", devicePath: "/dev/x" }, { name: "w", devicePath: "/dev/y" })],
    [
      "bidirectional if privileged",
      holds({
        securityContext: { privileged: true },
        volumeMounts: [{ name: "v", mountPath: "/d", mountPropagation: "Bidirectional" }],
      }),
    ],
  ])("may be %s", (_what, object) => expect(createErrors(object)).toEqual([]));

  refuses([
    [
      "a mount without a name",
      mounts({ name: "" }),
      `${C}.volumeMounts[0].name: Required value`,
      `${C}.volumeMounts[0].name: Not found: ""`,
    ],
    ["a mount without a path", mounts({ mountPath: "" }), `${C}.volumeMounts[0].mountPath: Required value`],
    [
      "a duplicate mountPath",
      mounts({}, { name: "w" }),
      `${C}.volumeMounts[1].mountPath: Invalid value: "/d": must be unique`,
    ],
    [
      "an absolute subPath",
      mounts({ subPath: "/a" }),
      `${C}.volumeMounts.subPath: Invalid value: "/a": must be a relative path`,
    ],
    [
      "a subPathExpr with '..'",
      mounts({ subPathExpr: "a/../b" }),
      `${C}.volumeMounts.subPathExpr: Invalid value: "a/../b": must not contain '..'`,
    ],
    [
      "both subPath and subPathExpr",
      mounts({ subPath: "a", subPathExpr: "b" }),
      `${C}.volumeMounts[0].subPathExpr: Invalid value: "b": subPathExpr and subPath are mutually exclusive`,
    ],
    [
      "unprivileged bidirectional propagation",
      mounts({ mountPropagation: "Bidirectional" }),
      `${C}.volumeMounts.mountPropagation: Forbidden: Bidirectional mount propagation is available only to ` +
        "privileged containers",
    ],
    [
      "an unknown propagation mode",
      mounts({ mountPropagation: "Both" }),
      `${C}.volumeMounts.mountPropagation: Unsupported value: "Both": supported values: "Bidirectional", ` +
        '"HostToContainer", "None"',
    ],
    [
      "recursiveReadOnly on a writable mount",
      mounts({ recursiveReadOnly: "Enabled", mountPropagation: "HostToContainer" }),
      `${C}.volumeMounts.recursiveReadOnly: Forbidden: may only be specified when readOnly is true`,
      `${C}.volumeMounts.recursiveReadOnly: Forbidden: may only be specified when mountPropagation is None or not ` +
        "specified",
    ],
    [
      "a volume used as both mount and device",
      holds({
        volumeMounts: [{ name: "v", mountPath: "/d" }],
        volumeDevices: [{ name: "v", devicePath: "/d" }],
      }),
      `${C}.volumeMounts[0].name: Invalid value: "v": must not already exist in volumeDevices`,
      `${C}.volumeMounts[0].mountPath: Invalid value: "/d": must not already exist as a path in volumeDevices`,
      `${C}.volumeDevices[0].name: Invalid value: "v": must not already exist in volumeMounts`,
      `${C}.volumeDevices[0].devicePath: Invalid value: "/d": must not already exist as a path in volumeMounts`,
    ],
    [
      "a device without a name",
      devices({ devicePath: "/dev/x" }),
      `${C}.volumeDevices[0].name: Required value`,
      `${C}.volumeDevices[0].name: Not found: ""`,
    ],
    ["a device without a path", devices({ name: "v" }), `${C}.volumeDevices[0].devicePath: Required value`],
    [
      "a duplicate device",
      devices({ name: "v", devicePath: "/dev/x" }, { name: "v", devicePath: "/dev/x" }),
      `${C}.volumeDevices[1].name: Invalid value: "v": must be unique`,
      `${C}.volumeDevices[1].devicePath: Invalid value: "/dev/x": must be unique`,
    ],
    [
      "a non-PVC device",
      devices({ name: "e", devicePath: "/dev/../x" }),
      `${C}.volumeDevices[0].name: Invalid value: "e": can only use volume source type of PersistentVolumeClaim or ` +
        "Ephemeral for block mode",
      `${C}.volumeDevices[0].devicePath: Invalid value: "/dev/../x": can not contain backsteps ('..')`,
    ],
  ]);
});

describe("volumes", () => {
  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
  const items = (item: object): ApiObject =>
    withVolume({ configMap: { name: "c", items: [{ key: "k", path: "p", ...item }] } });
  const fields = (file: object): ApiObject =>
    withVolume({ downwardAPI: { items: [{ path: "p", ...file }] } });
  const name = { fieldRef: { fieldPath: "metadata.name" } };
  const V = "spec.volumes[0]";
  const MODE = "must be a number between 0 and 0777 (octal), both inclusive";

  it.each([
    ["items", items({ mode: 0o400, path: "a/b" })],
    ["labels", fields({ fieldRef: { fieldPath: "metadata.labels['app']" } })],
    ["limits", fields({ resourceFieldRef: { containerName: "c", resource: "limits.cpu", divisor: "1m" } })],
    ["a CSI source", withVolume({ csi: { driver: "Secrets-Store.csi.k8s.io" } })],
    ["an NFS source", withVolume({ nfs: { server: "s", path: "/a" } })],
    ["a hostPath source", withVolume({ hostPath: { path: "/a", type: "Directory" } })],
    ["an ephemeral source", withVolume({ ephemeral: { volumeClaimTemplate: { spec: claim } } })],
  ])("may have %s", (_what, object) => expect(createErrors(object)).toEqual([]));

  refuses([
    ["an item without a key", items({ key: "" }), `${V}.configMap.items[0].key: Required value`],
    ["an item without a path", items({ path: "" }), `${V}.configMap.items[0].path: Required value`],
    [
      "a path with '..'",
      items({ path: "../a" }),
      `${V}.configMap.items[0].path: Invalid value: "../a": must not contain '..'`,
    ],
    [
      "a path with the reserved '..' prefix",
      items({ path: "..a" }),
      `${V}.configMap.items[0].path: Invalid value: "..a": must not start with '..'`,
    ],
    ["an invalid mode", items({ mode: 0o1000 }), `${V}.configMap.items[0].mode: Invalid value: 512: ${MODE}`],
    [
      "an invalid defaultMode",
      withVolume({ secret: { secretName: "s", defaultMode: -1 } }),
      `${V}.secret.defaultMode: Invalid value: -1: ${MODE}`,
    ],
    [
      "a file without a source",
      fields({}),
      `${V}.downwardAPI: Required value: one of fieldRef and resourceFieldRef is`,
    ],
    [
      "a file with two sources",
      fields({ ...name, resourceFieldRef: { containerName: "c", resource: "limits.cpu" } }),
      `${V}.downwardAPI: Invalid value: "resource": fieldRef and resourceFieldRef can not be specified simultaneously`,
    ],
    [
      "an unsupported fieldPath",
      fields({ fieldRef: { fieldPath: "spec.nodeName" } }),
      `${V}.downwardAPI.fieldRef.fieldPath: Unsupported value: "spec.nodeName": supported values: ` +
        '"metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace", "metadata.uid"',
    ],
    [
      "a resourceFieldRef without containerName",
      fields({ resourceFieldRef: { resource: "limits.cpu" } }),
      `${V}.downwardAPI.resourceFieldRef.containerName: Required value`,
    ],
    [
      "an absolute path and an invalid mode",
      fields({ ...name, path: "/a", mode: 4096 }),
      `${V}.downwardAPI.path: Invalid value: "/a": must be a relative path`,
      `${V}.downwardAPI.mode: Invalid value: 4096: ${MODE}`,
    ],
    ["no driver", withVolume({ csi: { driver: "" } }), `${V}.csi.driver: Required value`],
    [
      "an overlong driver name",
      withVolume({ csi: { driver: "a".repeat(64) } }),
      `${V}.csi.driver: Too long: may not be more than 63 bytes`,
    ],
    [
      "a Secret without a name",
      withVolume({ csi: { driver: "d", nodePublishSecretRef: {} } }),
      `${V}.csi.nodePublishSecretRef.name: Required value`,
    ],
    [
      "an NFS source without a server",
      withVolume({ nfs: { path: "a" } }),
      `${V}.nfs.server: Required value`,
      `${V}.nfs.path: Invalid value: "a": must be an absolute path`,
    ],
    [
      "a hostPath with '..'",
      withVolume({ hostPath: { path: "/a/../b", type: "Disk" } }),
      `${V}.hostPath.path: Invalid value: "/a/../b": must not contain '..'`,
      `${V}.hostPath.type: Unsupported value: "Disk": supported values: "", "BlockDevice", "CharDevice"`,
    ],
    [
      "one path for two files",
      withVolume({
        projected: {
          sources: [
            { configMap: { name: "c", items: [{ key: "a", path: "p" }] } },
            { downwardAPI: { items: [{ path: "p", ...name }] } },
          ],
        },
      }),
      `${V}.projected: Invalid value: "p": conflicting duplicate paths`,
    ],
    [
      "the claim of another volume",
      pod({
        volumes: [
          { name: "v", ephemeral: { volumeClaimTemplate: { spec: claim } } },
          { name: "w", persistentVolumeClaim: { claimName: "x-v" } },
        ],
      }),
      'spec.volumes[1].persistentVolumeClaim.claimName: Invalid value: "x-v": must not reference a PVC that gets ' +
        "created for an ephemeral volume",
    ],
    [
      "a claim template with a name",
      withVolume({ ephemeral: { volumeClaimTemplate: { metadata: { name: "n" }, spec: claim } } }),
      `${V}.ephemeral.volumeClaimTemplate.metadata.name: Forbidden: cannot be set`,
    ],
    [
      "an invalid iSCSI source",
      withVolume({ iscsi: { iqn: "nope", lun: 300 } }),
      `${V}.iscsi.targetPortal: Required value`,
      `${V}.iscsi.iqn: Invalid value: "nope": must be valid format starting with iqn, eui, or naa`,
      `${V}.iscsi.lun: Invalid value: 300: must be between 0 and 255, inclusive`,
    ],
  ]);
});
