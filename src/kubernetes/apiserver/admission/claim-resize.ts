import { persistentVolumeClaims } from "../../api/kinds/persistent-volume-claim";
import { storageClasses } from "../../api/kinds/storage-class";
import { storageClassOf } from "../../api/kinds/volume-parts";
import { compareQuantities } from "../../api/notation/quantity";
import { requestedStorage } from "../../api/objects/requested-storage";
import type { PersistentVolumeClaim } from "../../api/types";
import { refuse, type AdmissionPlugin } from "./plugin";

/**
 * Allows expanding a PVC only if its StorageClass permits it. Validation has already rejected unbound claims
 * (`plugin/pkg/admission/storage/persistentvolume/resize`).
 */
export const persistentVolumeClaimResize: AdmissionPlugin = {
  name: "PersistentVolumeClaimResize",
  isValidating: true,
  handles: (def, subresource, operation) =>
    def === persistentVolumeClaims && subresource === "" && operation === "UPDATE",
  admit(attributes, { caches }) {
    const claim = attributes.object as PersistentVolumeClaim;
    const old = attributes.old as PersistentVolumeClaim;
    if (claim.spec === old.spec || compareQuantities(requestedStorage(claim), requestedStorage(old)) <= 0)
      return undefined;
    const name = storageClassOf(claim) ?? "";
    const storageClass = name === storageClassOf(old) ? caches.find(storageClasses, "", name) : undefined;
    if (storageClass?.allowVolumeExpansion === true) return undefined;
    const why =
      "only dynamically provisioned pvc can be resized and " +
      "the storageclass that provisions the pvc must support resize";
    return refuse(attributes, why);
  },
};
