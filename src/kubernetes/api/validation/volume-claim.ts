/** Validation shared by PersistentVolumes and their claims (`pkg/apis/core/validation/validation.go`). */
import { forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import { isDns1123Subdomain } from "./names";

const ACCESS_MODES: readonly string[] = [
  "ReadOnlyMany",
  "ReadWriteMany",
  "ReadWriteOnce",
  "ReadWriteOncePod",
];
const VOLUME_MODES: readonly string[] = ["Block", "Filesystem"];

/** @param why the error detail for an empty list */
export function validateAccessModes(
  modes: readonly string[] = [],
  field: string,
  errors: FieldError[],
  why = "at least 1 access mode is required",
): void {
  if (modes.length === 0) errors.push(required(field, why));
  for (const mode of modes) {
    if (!ACCESS_MODES.includes(mode)) errors.push(notSupported(field, mode, ACCESS_MODES));
  }
  const others = modes.some((mode) => mode !== "ReadWriteOncePod" && ACCESS_MODES.includes(mode));
  if (others && modes.includes("ReadWriteOncePod")) {
    errors.push(forbiddenField(field, "may not use ReadWriteOncePod with other access modes"));
  }
}

interface Classed {
  readonly storageClassName?: string;
  readonly volumeMode?: string;
  readonly volumeAttributesClassName?: string;
}

/** Validates the class names and the volume mode. */
export function validateClassAndMode(spec: Classed, field: string, errors: FieldError[]): void {
  const { volumeMode } = spec;
  validateClass(spec, "storageClassName", field, errors);
  if (volumeMode !== undefined && !VOLUME_MODES.includes(volumeMode)) {
    errors.push(notSupported(`${field}.volumeMode`, volumeMode, VOLUME_MODES));
  }
  validateClass(spec, "volumeAttributesClassName", field, errors);
}

function validateClass(
  spec: Classed,
  key: "storageClassName" | "volumeAttributesClassName",
  field: string,
  errors: FieldError[],
): void {
  const name = spec[key];
  for (const text of name ? isDns1123Subdomain(name, false) : [])
    errors.push(invalid(`${field}.${key}`, name, text));
}
