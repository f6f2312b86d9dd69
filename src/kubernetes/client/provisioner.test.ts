import { expect, it } from "vitest";
import { persistentVolumeClaims } from "../api/kinds/persistent-volume-claim";
import { storageClasses } from "../api/kinds/storage-class";
import { BINDING } from "../api/objects/volume-binding";
import type { PersistentVolume } from "../api/types";
import { forever } from "../../machine/kernel/test-network";
import { err, ok } from "../../shared/result";
import { fakeWorld } from "../../testing/harness/fake-world";
import { EventRecorder } from "./event-recorder";
import { InformerFactory } from "./informer-factory";
import { Provisioner, type ProvisionFailure, type VolumeBackend } from "./provisioner";

const CLASS = { apiVersion: "storage.k8s.io/v1", kind: "StorageClass", metadata: { name: "standard" } };
const CLAIM = {
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "data", namespace: "default", annotations: { [BINDING.provisioner]: "disks" } },
  spec: { storageClassName: "standard", resources: { requests: { storage: "1Gi" } } },
};

/**
 * Fails the first provisioning attempt, and deletes its claim meanwhile.
 * @returns the volumes and the number of attempts
 */
function deletedAfter(failure: ProvisionFailure) {
  const world = fakeWorld();
  let orders = 0;
  const maker: VolumeBackend = {
    name: "disks",
    *make() {
      yield 1;
      return ++orders === 1 ? err(failure) : ok({});
    },
    *remove() {
      yield 1;
      return ok(undefined);
    },
  };
  world.api.create(storageClasses, CLASS);
  const { uid } = world.api.create(persistentVolumeClaims, CLAIM).metadata;
  world.start("provisioner", function* (process, client) {
    const informers = new InformerFactory(client);
    new Provisioner(maker, {
      process,
      client,
      informers,
      recorder: new EventRecorder(client, "disks"),
    }).start();
    informers.start(process);
    yield* forever();
  });
  world.run(0.5);
  world.api.remove("persistentvolumeclaims", "default", "data");
  world.run(10);
  const volumes = world.api.all<PersistentVolume>("persistentvolumes").map(({ metadata }) => metadata.name);
  return { volumes, wanted: `pvc-${uid}`, orders };
}

it("finishes a possibly created volume after its claim is deleted, so it does not leak", () => {
  const { volumes, wanted, orders } = deletedAfter({ message: "no answer", isOpen: true });
  expect(volumes).toEqual([wanted]);
  expect(orders).toBe(2);
});

it("forgets a deleted claim whose provisioning failed definitively", () => {
  expect(deletedAfter({ message: "no such size" })).toMatchObject({ volumes: [], orders: 1 });
});
