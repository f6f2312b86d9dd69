import { describe, expect, it } from "vitest";
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { pods } from "../../api/kinds/pod";
import { storageClasses } from "../../api/kinds/storage-class";
import type { Event, PersistentVolume, PersistentVolumeClaim } from "../../api/types";
import { podWorld } from "../../../testing/harness/run-controllers";
import { CONTROLLERS } from "../table";

type Spec = Record<string, unknown>;

function setup() {
  const entries = CONTROLLERS.filter(({ name }) => name.startsWith("persistentvolume"));
  const { world } = podWorld(entries.map(({ make }) => make));
  const { api } = world;
  return {
    world,
    api,
    volume: (name: string, storage: string, spec: Spec = {}, metadata = {}) =>
      api.create(persistentVolumes, {
        apiVersion: "v1",
        kind: "PersistentVolume",
        metadata: { name, ...metadata },
        spec: {
          capacity: { storage },
          accessModes: ["ReadWriteOnce"],
          storageClassName: "manual",
          hostPath: { path: `/mnt/${name}` },
          ...spec,
        },
      }),
    claim: (name: string, storage: string, spec: Spec = {}) =>
      api.create(persistentVolumeClaims, {
        apiVersion: "v1",
        kind: "PersistentVolumeClaim",
        metadata: { name, namespace: "default" },
        spec: {
          accessModes: ["ReadWriteOnce"],
          storageClassName: "manual",
          resources: { requests: { storage } },
          ...spec,
        },
      }),
    storageClass: (name: string, fields: Spec) =>
      api.create(storageClasses, {
        apiVersion: "storage.k8s.io/v1",
        kind: "StorageClass",
        metadata: { name },
        ...fields,
      }),
    pv: (name: string) => api.get<PersistentVolume>("persistentvolumes", "", name)!,
    pvc: (name: string) => api.get<PersistentVolumeClaim>("persistentvolumeclaims", "default", name)!,
    eventsOf: (name: string) =>
      api
        .all<Event>("events")
        .filter((event) => event.involvedObject.name === name)
        .map((event) => `${event.type} ${event.reason}: ${event.message}`),
  };
}

describe("a claim", () => {
  it("binds to the smallest matching volume, and reports its capacity", () => {
    const { world, volume, claim, pv, pvc } = setup();
    volume("large", "10Gi");
    volume("small", "1Gi");
    volume("middle", "5Gi");
    volume("other-class", "3Gi", { storageClassName: "fast" });
    world.run(1);
    expect(pv("large").status.phase).toBe("Available");
    claim("data", "3Gi");
    world.run(1);
    expect(pvc("data")).toMatchObject({
      metadata: { annotations: { "pv.kubernetes.io/bind-completed": "yes" } },
      spec: { volumeName: "middle" },
      status: { phase: "Bound", capacity: { storage: "5Gi" }, accessModes: ["ReadWriteOnce"] },
    });
    expect(pv("middle")).toMatchObject({
      spec: { claimRef: { namespace: "default", name: "data", uid: pvc("data").metadata.uid } },
      status: { phase: "Bound" },
    });
  });

  it("honors selector, access modes and volume mode", () => {
    const { world, volume, claim, pvc } = setup();
    volume("plain", "1Gi");
    volume("marked", "2Gi", {}, { labels: { tier: "gold" } });
    volume("shared", "3Gi", { accessModes: ["ReadWriteOnce", "ReadWriteMany"] });
    volume("block", "4Gi", { volumeMode: "Block" });
    world.run(1);
    claim("gold", "1Gi", { selector: { matchLabels: { tier: "gold" } } });
    claim("many", "1Gi", { accessModes: ["ReadWriteMany"] });
    claim("raw", "1Gi", { volumeMode: "Block" });
    world.run(1);
    expect(["gold", "many", "raw"].map((name) => pvc(name).spec.volumeName)).toEqual([
      "marked",
      "shared",
      "block",
    ]);
  });

  it("stays pending until a resync finds a large enough volume", () => {
    const { world, volume, claim, pvc, eventsOf } = setup();
    volume("small", "1Gi");
    claim("big", "100Gi", { storageClassName: "" });
    world.run(2);
    expect(pvc("big").status.phase).toBe("Pending");
    expect(eventsOf("big")).toEqual([
      "Normal FailedBinding: no persistent volumes available for this claim and no storage class is set",
    ]);
    volume("huge", "200Gi", { storageClassName: "" });
    world.run(15);
    expect(pvc("big").status.phase).toBe("Bound");
  });

  it("stays pending if another claim wins the only volume", () => {
    const { world, volume, claim, pvc } = setup();
    volume("only", "1Gi");
    world.run(1);
    claim("a", "1Gi");
    claim("b", "1Gi");
    world.run(20);
    expect([pvc("a").status.phase, pvc("b").status.phase]).toEqual(["Bound", "Pending"]);
  });

  it("reports why its requested volume cannot be bound", () => {
    const { world, volume, claim, pvc, eventsOf } = setup();
    volume("small", "1Gi");
    volume("gone", "1Gi", { claimRef: { namespace: "default", name: "somebody" } });
    world.run(1);
    claim("big", "2Gi", { volumeName: "small" });
    claim("late", "1Gi", { volumeName: "gone" });
    world.run(1);
    expect(eventsOf("big")).toEqual([
      'Warning VolumeMismatch: Cannot bind to requested volume "small": requested PV is too small',
    ]);
    expect(eventsOf("late")).toEqual([
      'Warning FailedBinding: volume "gone" already bound to a different claim.',
    ]);
    expect(pvc("late").status.phase).toBe("Pending");
  });

  it("binds to a pre-bound volume regardless of class", () => {
    const { world, volume, claim, pvc, pv } = setup();
    volume("kept", "9Gi", { claimRef: { namespace: "default", name: "data" }, storageClassName: "x" });
    volume("better", "1Gi");
    world.run(1);
    claim("data", "1Gi");
    world.run(1);
    expect(pvc("data").spec.volumeName).toBe("kept");
    expect(pv("better").status.phase).toBe("Available");
    expect(pv("kept").metadata.annotations).toBeUndefined();
  });

  it("becomes Lost when its volume is deleted", () => {
    const { world, api, volume, claim, pvc, eventsOf } = setup();
    volume("disk", "1Gi");
    world.run(1);
    claim("data", "1Gi");
    world.run(1);
    api.remove("persistentvolumes", "", "disk");
    world.run(1);
    expect(pvc("data").status).toEqual({ phase: "Lost" });
    expect(eventsOf("data")).toEqual([
      "Warning ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume is lost!",
    ]);
  });
});

describe("a class", () => {
  it("is reported if it is missing or has no provisioner", () => {
    const { world, claim, storageClass, eventsOf } = setup();
    storageClass("local", { provisioner: "kubernetes.io/no-provisioner" });
    claim("typo", "1Gi", { storageClassName: "fats" });
    claim("by-hand", "1Gi", { storageClassName: "local" });
    world.run(1);
    expect(eventsOf("typo")).toEqual([
      'Warning ProvisioningFailed: storageclass.storage.k8s.io "fats" not found',
    ]);
    expect(eventsOf("by-hand")).toEqual([
      "Warning ProvisioningFailed: no volume plugin matched name: kubernetes.io/no-provisioner",
    ]);
  });

  it("with WaitForFirstConsumer reports the pod that it waits for", () => {
    const { world, api, claim, storageClass, eventsOf, pvc } = setup();
    storageClass("standard", { provisioner: "disks", volumeBindingMode: "WaitForFirstConsumer" });
    claim("data", "1Gi", { storageClassName: "standard" });
    world.run(1);
    api.create(pods, {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "db", namespace: "default" },
      spec: { containers: [], volumes: [{ name: "v", persistentVolumeClaim: { claimName: "data" } }] },
    });
    world.run(15);
    expect(eventsOf("data")).toEqual([
      "Normal WaitForFirstConsumer: waiting for first consumer to be created before binding",
      "Normal WaitForPodScheduled: waiting for pod db to be scheduled",
    ]);
    api.change("persistentvolumeclaims", "default", "data", (obj) => ({
      ...obj,
      metadata: { ...obj.metadata, annotations: { "volume.kubernetes.io/selected-node": "worker-1" } },
    }));
    world.run(1);
    expect(pvc("data").metadata.annotations).toMatchObject({
      "volume.kubernetes.io/storage-provisioner": "disks",
    });
    expect(eventsOf("data").at(-1)).toMatch(
      /^Normal ExternalProvisioning: Waiting for a volume to be created/,
    );
  });
});

describe("a volume whose claim is deleted", () => {
  const after = (spec: Spec) => {
    const made = setup();
    made.volume("disk", "1Gi", spec);
    made.world.run(1);
    made.claim("data", "1Gi");
    made.world.run(1);
    made.api.delete("persistentvolumeclaims", "default", "data");
    made.world.run(1);
    return made;
  };

  it("is retained and not rebound", () => {
    const { world, claim, pv, pvc } = after({});
    expect(pv("disk").status.phase).toBe("Released");
    claim("data", "1Gi");
    world.run(20);
    expect(pvc("data").status.phase).toBe("Pending");
  });

  it("is deleted if supported, and otherwise fails", () => {
    expect(after({ persistentVolumeReclaimPolicy: "Delete", hostPath: { path: "/tmp/x" } }).pv("disk")).toBe(
      undefined,
    );
    const { pv, eventsOf } = after({ persistentVolumeReclaimPolicy: "Delete" });
    const why = "host_path deleter only supports /tmp/.+ but received provided /mnt/disk";
    expect(pv("disk").status).toMatchObject({ phase: "Failed", message: why });
    expect(eventsOf("disk")).toEqual([`Warning VolumeFailedDelete: ${why}`]);
  });

  it("becomes available when its claimRef is cleared", () => {
    const { world, api, pv } = after({});
    api.change("persistentvolumes", "", "disk", (disk) => ({
      ...disk,
      spec: { ...disk.spec, claimRef: undefined },
    }));
    world.run(1);
    expect(pv("disk").status.phase).toBe("Available");
  });
});
