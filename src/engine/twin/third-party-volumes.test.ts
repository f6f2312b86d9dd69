import { strToU8 } from "fflate";
import { expect, it } from "vitest";
import { isPodReady } from "../../kubernetes/api/objects/meta";
import { DISKS_PER_MACHINE } from "../../kubernetes/api/kinds/storage-class";
import { Cluster } from "../../cluster/cluster";
import { readSession } from "../../cluster/history/read-session";
import { MINUTE } from "../../machine/kernel/time";
import { readTwin } from "./read-twin";

const STORAGE = "storage.k8s.io/v1";
const NODE = "metal";

const object = (
  kind: string,
  name: string,
  fields: object,
  metadata: object = {},
): Record<string, unknown> => ({
  apiVersion: "v1",
  kind,
  metadata: { name, uid: `${kind}-${name}`, creationTimestamp: "2025-01-01T00:00:00Z", ...metadata },
  ...fields,
});

interface Variant {
  readonly volumeSpec?: object;
  readonly volumeMetadata?: object;
  readonly claimMetadata?: object;
  readonly claimSpec?: object;
  readonly claimStatus?: object;
  readonly container?: object;
  readonly claimName?: string;
  readonly omittedKind?: string;
}

/** A running pod with an init container, its bound claim, and the claim's volume. */
function workload(name: string, driver: string, variant: Variant): readonly object[] {
  const namespace = "default";
  const capacity = { storage: "2Gi" };
  const common = { accessModes: ["ReadWriteOnce"], storageClassName: "third-party" };
  const container = {
    image: "example.com/app:1",
    volumeMounts: [{ name: "data", mountPath: "/data" }],
    ...variant.container,
  };
  const status = { phase: "Bound" };
  const claim = { ...common, volumeName: name, resources: { requests: capacity }, ...variant.claimSpec };
  const claimRef = { namespace, name, uid: `PersistentVolumeClaim-${name}` };
  const pod = {
    spec: {
      nodeName: NODE,
      initContainers: [{ name: "init", ...container }],
      containers: [{ name: "app", ...container }],
      volumes: [{ name: "data", persistentVolumeClaim: { claimName: variant.claimName ?? name } }],
    },
    status: {
      phase: "Running",
      conditions: [{ type: "Ready", status: "True" }],
      initContainerStatuses: [{ name: "init", ready: true, state: { terminated: { exitCode: 0 } } }],
      containerStatuses: [{ name: "app", ready: true, state: { running: {} } }],
    },
  };
  const volume = {
    ...common,
    capacity,
    claimRef,
    csi: { driver, volumeHandle: name },
    ...variant.volumeSpec,
  };
  return [
    object("Pod", name, pod, { namespace }),
    object(
      "PersistentVolumeClaim",
      name,
      { spec: claim, status: variant.claimStatus ?? status },
      { namespace, ...variant.claimMetadata },
    ),
    object("PersistentVolume", name, { spec: volume, status }, variant.volumeMetadata),
  ].filter(({ kind }) => kind !== variant.omittedKind);
}

const deleting = (finalizer: string): object => ({
  deletionTimestamp: "2025-01-01T00:00:00Z",
  finalizers: [finalizer],
});
const pinnedBy = (key: string, value: string): object => ({
  nodeAffinity: {
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: "In", values: [value] }] }] },
  },
});

const BLOCK = { volumeMounts: [], volumeDevices: [{ name: "data", devicePath: "/dev/data" }] };

const VARIANTS: Readonly<Record<string, Variant>> = {
  plain: {},
  "shared-claim": { claimName: "plain" },
  "no-volume": { omittedKind: "PersistentVolume" },
  "no-claim": { omittedKind: "PersistentVolumeClaim" },
  "no-claim-status": { claimStatus: {}, omittedKind: "PersistentVolume" },
  "no-volume-name": { claimSpec: { volumeName: undefined } },
  "redacted-volume-name": { claimSpec: { volumeName: "***HIDDEN***" } },
  "block-no-volume": {
    container: BLOCK,
    claimSpec: { volumeMode: "Block" },
    omittedKind: "PersistentVolume",
  },
  "block-no-claim": { container: BLOCK, omittedKind: "PersistentVolumeClaim" },
  "no-claim-uid": { claimMetadata: { uid: undefined } },
  "no-claim-ref": { volumeSpec: { claimRef: undefined } },
  "deleting-volume": { volumeMetadata: deleting("kubernetes.io/pv-protection") },
  "deleting-claim": { claimMetadata: deleting("kubernetes.io/pvc-protection") },
  "driver-zone": { volumeSpec: pinnedBy("topology.example.com/zone", "rack-1") },
  "driver-node": { volumeSpec: pinnedBy("kubernetes.io/hostname", NODE) },
  "redacted-label": { volumeMetadata: { labels: { host: "***HIDDEN***" } } },
};
const MANY = Object.fromEntries(Array.from({ length: DISKS_PER_MACHINE + 1 }, (_, i) => [`app-${i}`, {}]));

it.each([
  { title: "incomplete, terminating or pinned volumes", driver: "driver.longhorn.io", variants: VARIANTS },
  { title: "more volumes than the cloud attaches", driver: "rbd.csi.ceph.com", variants: MANY },
])("starts the pods of a bare-metal node with $title", async ({ driver, variants }) => {
  const names = Object.keys(variants);
  const labels = { "node-role.kubernetes.io/control-plane": "", "topology.example.com/zone": "rack-1" };
  const size = { cpu: "8", memory: "32Gi", pods: "110" };
  const items = [
    object("Node", NODE, { status: { capacity: size, allocatable: size } }, { labels }),
    object("CSINode", NODE, { apiVersion: STORAGE, spec: { drivers: [{ name: driver, nodeID: NODE }] } }),
    object("StorageClass", "third-party", { apiVersion: STORAGE, provisioner: driver }),
    ...Object.entries(variants).flatMap(([name, variant]) => workload(name, driver, variant)),
  ];
  const dump = JSON.stringify({ apiVersion: "v1", kind: "List", items });
  const twin = await readTwin([{ path: "cluster.json", bytes: () => strToU8(dump) }], "metal");
  const session = readSession(JSON.stringify(twin));
  if (!session.ok) throw new Error(session.error);
  const cluster = new Cluster(session.value.config);
  cluster.boot();
  cluster.kernel.runUntil(cluster.kernel.now + MINUTE);
  cluster.recorded.refresh();
  const ready = new Set(
    [...cluster.recorded.pods.values()].filter(isPodReady).map(({ metadata }) => metadata.name),
  );
  const events = [...cluster.recorded.events.values()].map(({ message }) => message).slice(-5);
  expect(
    names.filter((name) => !ready.has(name)),
    events.join("\n"),
  ).toEqual([]);
});
