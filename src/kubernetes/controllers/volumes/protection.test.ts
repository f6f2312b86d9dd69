import { expect, it } from "vitest";
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { pods } from "../../api/kinds/pod";
import { PROTECTION } from "../../api/kinds/volume-parts";
import { podWorld } from "../../../testing/harness/run-controllers";
import { CONTROLLERS } from "../table";
import { volumeAttributesClasses } from "../../api/kinds/volume-attributes-class";

/** Uses the manager's lazy entries, which start on the first claim or volume. */
function setup() {
  const entries = CONTROLLERS.filter(({ name }) => name.includes("-protection-"));
  const { world, controllers } = podWorld(entries.map(({ make }) => make));
  const { api } = world;
  const claim = (finalizers?: string[]) =>
    api.create(persistentVolumeClaims, {
      apiVersion: "v1",
      kind: "PersistentVolumeClaim",
      metadata: { name: "data", namespace: "default", ...(finalizers && { finalizers }) },
      spec: { accessModes: ["ReadWriteOnce"] },
    });
  const pod = (nodeName: string) =>
    api.create(pods, {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "user", namespace: "default" },
      spec: {
        nodeName,
        containers: [],
        volumes: [{ name: "v", persistentVolumeClaim: { claimName: "data" } }],
      },
    });
  return { world, api, controllers, claim, pod };
}

it("is listed but stays idle until a claim exists", () => {
  const { world, controllers, claim } = setup();
  const names = [
    "persistentvolumeclaim-protection-controller",
    "persistentvolume-protection-controller",
    "volumeattributesclass-protection-controller",
  ];
  expect(controllers.map(({ engine }) => engine)).toMatchObject(names.map((name) => ({ name })));
  expect(controllers[0]!.engine).not.toHaveProperty("queue");
  claim();
  world.run(1);
  expect(controllers[0]!.engine).toMatchObject({ name: names[0], queueLength: 0 });
  expect(controllers[0]!.engine).toHaveProperty("queue");
  expect(controllers[1]!.engine).not.toHaveProperty("queue");
});

it("protects a claim used by a scheduled pod, even a terminated one", () => {
  const { world, api, claim, pod } = setup();
  claim();
  pod("worker-1");
  world.run(1);
  const found = () => api.get("persistentvolumeclaims", "default", "data");
  expect(found()?.metadata.finalizers).toEqual([PROTECTION.claim]);
  api.change("pods", "default", "user", (pod) => ({ ...pod, status: { phase: "Succeeded" } }));
  api.delete("persistentvolumeclaims", "default", "data");
  world.run(5);
  expect(found()?.metadata.deletionTimestamp).toBeDefined();
  api.remove("pods", "default", "user");
  world.run(1);
  expect(found()).toBeUndefined();
});

it("releases a claim used only by an unscheduled pod", () => {
  const { world, api, claim, pod } = setup();
  claim([PROTECTION.claim]);
  pod("");
  world.run(1);
  api.delete("persistentvolumeclaims", "default", "data");
  world.run(1);
  expect(api.get("persistentvolumeclaims", "default", "data")).toBeUndefined();
});

it("protects a bound volume", () => {
  const { world, api } = setup();
  api.create(persistentVolumes, {
    apiVersion: "v1",
    kind: "PersistentVolume",
    metadata: { name: "disk" },
    spec: {},
  });
  const phase = (text: string) =>
    api.change("persistentvolumes", "", "disk", (disk) => ({ ...disk, status: { phase: text } }));
  phase("Bound");
  world.run(1);
  api.delete("persistentvolumes", "", "disk");
  world.run(5);
  expect(api.get("persistentvolumes", "", "disk")).toBeDefined();
  phase("Released");
  world.run(1);
  expect(api.get("persistentvolumes", "", "disk")).toBeUndefined();
});

it("protects a VolumeAttributesClass while a claim references it", () => {
  const { world, api, claim } = setup();
  const { apiVersion, kind, resource } = volumeAttributesClasses;
  api.create(volumeAttributesClasses, { apiVersion, kind, metadata: { name: "fast" }, driverName: "a" });
  claim();
  api.change("persistentvolumeclaims", "default", "data", (one) => ({
    ...one,
    spec: { volumeAttributesClassName: "fast" },
  }));
  world.run(1);
  api.delete(resource, "", "fast");
  world.run(5);
  expect(api.get(resource, "", "fast")?.metadata.finalizers).toEqual([PROTECTION.attributesClass]);
  api.delete("persistentvolumeclaims", "default", "data");
  world.run(1);
  expect(api.get(resource, "", "fast")).toBeUndefined();
});
