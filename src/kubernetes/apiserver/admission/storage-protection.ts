import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { persistentVolumes } from "../../api/kinds/persistent-volume";
import { PROTECTION } from "../../api/kinds/volume-parts";
import type { AdmissionPlugin } from "./plugin";
import { volumeAttributesClasses } from "../../api/kinds/volume-attributes-class";

const FINALIZERS = new Map<object, string>([
  [persistentVolumeClaims, PROTECTION.claim],
  [persistentVolumes, PROTECTION.volume],
  [volumeAttributesClasses, PROTECTION.attributesClass],
]);

/**
 * Adds the in-use protection finalizer to new PVs, PVCs and VolumeAttributesClasses
 * (`plugin/pkg/admission/storage/storageobjectinuseprotection`).
 */
export const storageObjectInUseProtection: AdmissionPlugin = {
  name: "StorageObjectInUseProtection",
  handles: (def, subresource, operation) =>
    FINALIZERS.has(def) && subresource === "" && operation === "CREATE",
  admit(attributes) {
    const { object, def } = attributes;
    const finalizer = FINALIZERS.get(def);
    if (object === undefined || finalizer === undefined) return undefined;
    const { finalizers = [] } = object.metadata;
    if (finalizers.includes(finalizer)) return undefined;
    const metadata = { ...object.metadata, finalizers: [...finalizers, finalizer] };
    attributes.object = { ...object, metadata };
    return undefined;
  },
};
