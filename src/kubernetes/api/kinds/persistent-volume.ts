import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { PersistentVolume } from "../types";
import { accessModesCell, VOLUME_COLUMNS } from "./volume-parts";

function claimCell({ spec }: PersistentVolume): string {
  const { claimRef } = spec;
  return claimRef === undefined ? "" : `${claimRef.namespace ?? ""}/${claimRef.name ?? ""}`;
}

export const persistentVolumes = defineResource<PersistentVolume>({
  group: "",
  version: "v1",
  kind: "PersistentVolume",
  resource: "persistentvolumes",
  shortNames: ["pv"],
  namespaced: false,
  generation: false,
  emptyStatus: { phase: "Pending" },
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("Capacity", (volume) => volume.spec.capacity?.["storage"] ?? "0"),
    column("Access Modes", (volume) => accessModesCell(volume.spec.accessModes)),
    column("Reclaim Policy", (volume) => volume.spec.persistentVolumeReclaimPolicy ?? ""),
    VOLUME_COLUMNS.status,
    column("Claim", claimCell),
    VOLUME_COLUMNS.storageClass,
    VOLUME_COLUMNS.attributesClass,
    column("Reason", (volume) => volume.status.reason ?? ""),
    ageColumn(),
    VOLUME_COLUMNS.mode,
  ],
  defaults(volume) {
    const { spec } = volume;
    const persistentVolumeReclaimPolicy = spec.persistentVolumeReclaimPolicy ?? "Retain";
    const made = { ...spec, persistentVolumeReclaimPolicy, volumeMode: spec.volumeMode ?? "Filesystem" };
    if (spec.hostPath !== undefined) made.hostPath = { ...spec.hostPath, type: spec.hostPath.type ?? "" };
    return { ...volume, spec: made };
  },
  warnings: (volume, prev) => (prev === undefined ? lazyRules.get().warnings.storage(volume) : []),
  validate: (volume) => lazyRules.get().persistentVolume.validate(volume),
  validateUpdate: (next, prev) =>
    next.spec === prev.spec ? [] : lazyRules.get().persistentVolume.validateUpdate(next, prev),
});
