/** Validation of VolumeAttachments (`pkg/apis/storage/validation/validation.go`). */
import { addInvalidErrors, forbiddenField, invalid, required, tooLong } from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { PersistentVolume, VolumeAttachment } from "../types";
import { isDns1123Subdomain } from "../validation/names";
import { persistentVolume } from "./persistent-volume";
import { SIZE_MAX, sizeOf, validateDriverName } from "./storage";

const MESSAGE_MAX = 1024;
const INLINE = "in the context of inline volumes";

/** An inline CSI volume may not set the fields that are used for binding to claims. */
function inlineErrors(metadata: VolumeAttachment["metadata"], spec: PersistentVolume["spec"]): FieldError[] {
  const at = "spec.source.inlineVolumeSpec";
  const errors: FieldError[] = [];
  const { claimRef, capacity = {}, nodeAffinity, storageClassName, ...more } = spec;
  const { persistentVolumeReclaimPolicy: policy = "Retain", volumeMode: mode = "Filesystem", ...own } = more;
  const presence = {
    claimRef: claimRef !== undefined,
    capacity: Object.keys(capacity).length > 0,
    nodeAffinity: nodeAffinity !== undefined,
    storageClassName: Boolean(storageClassName),
  };
  for (const [key, isSet] of Object.entries(presence)) {
    if (isSet) errors.push(forbiddenField(`${at}.${key}`, `may not be specified ${INLINE}`));
  }
  if (own.csi === undefined) errors.push(required(`${at}.csi`, `has to be specified ${INLINE}`));
  if (policy !== "Retain")
    errors.push(forbiddenField(`${at}.persistentVolumeReclaimPolicy`, `may only be Retain ${INLINE}`));
  if (mode !== "Filesystem")
    errors.push(
      forbiddenField(`${at}.volumeMode`, `may not specify volumeMode other than Filesystem ${INLINE}`),
    );
  const volume = { metadata, spec: { ...own, capacity: { storage: "1" } }, status: {} };
  const rest = persistentVolume.validate({ apiVersion: "v1", kind: "PersistentVolume", ...volume });
  return [...errors, ...rest.map((error) => ({ ...error, field: error.field.replace("spec", at) }))];
}

function validateAttachmentStatus(status: VolumeAttachment["status"], errors: FieldError[]): void {
  const { attachmentMetadata = {}, attachError, detachError } = status ?? {};
  if (sizeOf(attachmentMetadata) > SIZE_MAX) errors.push(tooLong("status.attachmentMetadata", SIZE_MAX));
  for (const [key, error] of Object.entries({ attachError, detachError })) {
    const { message = "", errorCode = 0 }: { message?: string; errorCode?: number } = error ?? {};
    if (message.length > MESSAGE_MAX) errors.push(tooLong(`status.${key}.message`, MESSAGE_MAX));
    if (errorCode < 0) {
      const text = "must be between 0 and 2147483647, inclusive";
      errors.push(invalid(`status.${key}.errorCode`, errorCode, text));
    }
  }
}

export const volumeAttachment: LazyRules["volumeAttachment"] = {
  validate({ metadata, spec, status }) {
    const errors = validateDriverName(spec.attacher ?? "", "spec.attacher");
    const { inlineVolumeSpec, persistentVolumeName: name } = spec.source ?? {};
    const text = "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
    if (inlineVolumeSpec === undefined && name === undefined) errors.push(required("spec.source", text));
    if (inlineVolumeSpec !== undefined && name !== undefined)
      errors.push(forbiddenField("spec.source", text));
    const nodeName = spec.nodeName ?? "";
    addInvalidErrors(isDns1123Subdomain(nodeName, false), "spec.nodeName", nodeName, errors);
    validateAttachmentStatus(status, errors);
    if (inlineVolumeSpec !== undefined && name === undefined)
      errors.push(...inlineErrors(metadata, inlineVolumeSpec));
    if (name === "")
      errors.push(
        required("spec.source.persistentVolumeName", "must specify non empty persistentVolumeName"),
      );
    if (name !== undefined) {
      addInvalidErrors(isDns1123Subdomain(name, false), "spec.source.persistentVolumeName", name, errors);
    }
    return errors;
  },
};
