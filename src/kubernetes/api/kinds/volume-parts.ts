/** Helpers shared by the PersistentVolume and PersistentVolumeClaim definitions, other than validation. */
import { column } from "../columns";
import { isDeleting } from "../objects/meta";
import type { ApiObject } from "../types";

const SHORT: Readonly<Record<string, string>> = {
  ReadWriteOnce: "RWO",
  ReadOnlyMany: "ROX",
  ReadWriteMany: "RWX",
  ReadWriteOncePod: "RWOP",
};
/** The order in which access modes are shown. */
const SHOWN = ["ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod"];

/** Protection finalizers, removed once the object is no longer in use. */
export const PROTECTION = {
  attributesClass: "kubernetes.io/vac-protection",
  claim: "kubernetes.io/pvc-protection",
  volume: "kubernetes.io/pv-protection",
} as const;

/** The legacy annotation that predates `storageClassName`. */
export const BETA_CLASS = "volume.beta.kubernetes.io/storage-class";
const UNSET = "<unset>";

/** A PersistentVolume or PersistentVolumeClaim. */
interface Classed extends ApiObject {
  spec: { storageClassName?: string; volumeAttributesClassName?: string; volumeMode?: string };
  status: { phase?: string };
}

/** Returns the storage class from the legacy annotation or the spec. */
export function storageClassOf({ metadata, spec }: Pick<Classed, "metadata" | "spec">): string | undefined {
  return metadata.annotations?.[BETA_CLASS] ?? spec.storageClassName;
}

/** Columns shared by the PV and PVC tables. */
export const VOLUME_COLUMNS = {
  status: column("Status", (obj: Classed) => (isDeleting(obj) ? "Terminating" : (obj.status.phase ?? ""))),
  storageClass: column("StorageClass", (obj: Classed) => storageClassOf(obj) ?? ""),
  attributesClass: column(
    "VolumeAttributesClass",
    ({ spec }: Classed) => spec.volumeAttributesClassName ?? UNSET,
  ),
  mode: column("VolumeMode", ({ spec }: Classed) => spec.volumeMode ?? UNSET, { wide: true }),
};

/** `RWO,ROX`. */
export function accessModesCell(modes: readonly string[] | undefined): string {
  return SHOWN.filter((mode) => modes?.includes(mode) === true)
    .map((mode) => SHORT[mode])
    .join(",");
}
