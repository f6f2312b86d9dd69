/** Validation of the items of ConfigMap, Secret and downward API volumes. */
import { invalid, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Volume } from "../../types";
import { validateFilePath, validateMode } from "./paths";
import { validateFieldRef, validateResourceRef } from "./references";

export type KeyItem = NonNullable<NonNullable<Volume["configMap"]>["items"]>[number];
type FieldFile = NonNullable<NonNullable<Volume["downwardAPI"]>["items"]>[number];

/** Validates key-to-path mappings. */
export function validateItems(
  items: readonly KeyItem[] | undefined,
  field: string,
  errors: FieldError[],
): void {
  for (const [i, { key, path, mode }] of (items ?? []).entries()) {
    const at = `${field}[${i}]`;
    if (!key) errors.push(required(`${at}.key`));
    if (!path) errors.push(required(`${at}.path`));
    validateFilePath(path ?? "", `${at}.path`, errors);
    validateMode(mode, `${at}.mode`, errors);
  }
}

/** Validates a downward API file. Upstream reports errors on the volume, without an index. */
export function validateFieldFile(file: FieldFile, field: string, errors: FieldError[]): void {
  const { path, mode, fieldRef, resourceFieldRef } = file;
  if (!path) errors.push(required(`${field}.path`));
  validateFilePath(path ?? "", `${field}.path`, errors);
  if (fieldRef !== undefined) {
    validateFieldRef(fieldRef, "file", `${field}.fieldRef`, errors);
    if (resourceFieldRef !== undefined) {
      const text = "fieldRef and resourceFieldRef can not be specified simultaneously";
      errors.push(invalid(field, "resource", text));
    }
  } else if (resourceFieldRef !== undefined) {
    validateResourceRef(resourceFieldRef, "file", `${field}.resourceFieldRef`, errors);
  } else errors.push(required(field, "one of fieldRef and resourceFieldRef is required"));
  validateMode(mode, `${field}.mode`, errors);
}
