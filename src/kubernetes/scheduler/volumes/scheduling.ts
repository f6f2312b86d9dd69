/** Schedules pods with volume claims. Loaded lazily. */
import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { storageClasses } from "../../api/kinds/storage-class";
import { objectKey } from "../../api/objects/meta";
import { claimKeysOf } from "../../api/objects/pod-claims";
import type { PersistentVolumeClaim, Pod } from "../../api/types";
import { AssumeCache } from "../../client/assume-cache";
import { STORAGE } from "../framework/events";
import { volumeBinding } from "../plugins/volume-binding";
import { volumeRestrictions } from "../plugins/volume-restrictions";
import { volumeZone } from "../plugins/volume-zone";
import type { VolumeScheduling, VolumeTools } from "./pod-volumes";
import { VolumeReservation } from "./reservation";
import { claimsOf, planVolumes, type Stores } from "./volume-plan";

export function scheduleVolumes(tools: VolumeTools): VolumeScheduling {
  const { informers, queue } = tools;
  const claims = informers.informer(persistentVolumeClaims);
  const volumes = informers.informer(persistentVolumes);
  const classes = informers.informer(storageClasses);
  const stores: Stores = { claims: new AssumeCache(claims), volumes: new AssumeCache(volumes), classes };
  const changed = (): void => queue.moveAll({ kind: STORAGE, what: "storage" });
  const claimChanged = (claim: PersistentVolumeClaim): void => {
    const key = objectKey(claim);
    const concerns = (pod: Pod): boolean => claimKeysOf(pod).includes(key);
    queue.moveAll({ kind: STORAGE, what: "storage", claim: concerns });
  };
  claims.addHandler({ onAdd: claimChanged, onUpdate: (_old, claim) => claimChanged(claim) });
  volumes.addHandler({ onAdd: changed, onUpdate: changed });
  classes.addHandler({ onAdd: changed, onUpdate: changed });
  return {
    prepareFilter(plugin, pod, snapshot) {
      if (plugin === "VolumeBinding") return volumeBinding(pod, stores);
      if (plugin === "VolumeZone") return volumeZone(pod, stores);
      return volumeRestrictions(pod, snapshot, stores);
    },
    reserve(pod, node) {
      const own = claimsOf(pod, stores);
      if (typeof own === "string" || own.open.length === 0) return undefined;
      return new VolumeReservation(tools, stores, pod, node, planVolumes(own, node, stores));
    },
  };
}
