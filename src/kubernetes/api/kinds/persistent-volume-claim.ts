import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { PersistentVolumeClaim } from "../types";
import { accessModesCell, VOLUME_COLUMNS } from "./volume-parts";

const prepare = (claim: PersistentVolumeClaim): PersistentVolumeClaim =>
  lazyRules.ifLoaded?.persistentVolumeClaim.prepare(claim) ?? claim;

export const persistentVolumeClaims = defineResource<PersistentVolumeClaim>({
  group: "",
  version: "v1",
  kind: "PersistentVolumeClaim",
  resource: "persistentvolumeclaims",
  shortNames: ["pvc"],
  namespaced: true,
  generation: false,
  emptyStatus: { phase: "Pending" },
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    VOLUME_COLUMNS.status,
    column("Volume", (claim) => claim.spec.volumeName ?? ""),
    column("Capacity", (claim) => (claim.spec.volumeName ? (claim.status.capacity?.["storage"] ?? "0") : "")),
    column("Access Modes", (claim) =>
      claim.spec.volumeName ? accessModesCell(claim.status.accessModes) : "",
    ),
    VOLUME_COLUMNS.storageClass,
    VOLUME_COLUMNS.attributesClass,
    ageColumn(),
    VOLUME_COLUMNS.mode,
  ],
  defaults(claim) {
    const { volumeMode, resources } = claim.spec;
    if (volumeMode !== undefined && resources !== undefined) return claim;
    const missing = { volumeMode: volumeMode ?? "Filesystem", resources: resources ?? {} };
    return { ...claim, spec: { ...claim.spec, ...missing } };
  },
  prepareCreate: prepare,
  prepareUpdate: prepare,
  warnings: (claim, prev) => (prev === undefined ? (lazyRules.ifLoaded?.warnings.storage(claim) ?? []) : []),
  validate: (claim) => lazyRules.ifLoaded?.persistentVolumeClaim.validate(claim) ?? [],
  validateUpdate: (next, prev) => lazyRules.ifLoaded?.persistentVolumeClaim.validateUpdate(next, prev) ?? [],
  validateStatusUpdate: (next, prev) =>
    lazyRules.ifLoaded?.persistentVolumeClaim.validateStatusUpdate(next, prev) ?? [],
});
