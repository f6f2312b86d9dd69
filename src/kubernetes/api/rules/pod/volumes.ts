/** Validation of a pod's volumes. See `sources.ts` for each source type. */
import { duplicate, forbiddenField, invalid, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Volume } from "../../types";
import { isDns1123Label, isDns1123Subdomain } from "../../validation/names";
import type { Volumes } from "./mounts";
import { KINDS, validateSource } from "./sources";

/** Field names that upstream spells differently when reporting a second source. */
const BLAMED: Readonly<Record<string, string>> = { cephfs: "cephFS", downwardAPI: "downwarAPI" };

/**
 * Validates the volumes and returns the valid ones.
 * @param pod the pod name, used in ephemeral PVC names; undefined in templates
 */
export function validateVolumes(
  volumes: readonly Volume[],
  pod: string | undefined,
  field: string,
  errors: FieldError[],
): Volumes {
  const valid = new Map<string, Volume>();
  const made = new Set(
    pod === undefined ? [] : volumes.filter((v) => v.ephemeral !== undefined).map((v) => `${pod}-${v.name}`),
  );
  for (const [i, volume] of volumes.entries()) {
    const at = `${field}[${i}]`;
    const before = errors.length;
    validateSources(volume, at, errors);
    const { ephemeral, persistentVolumeClaim } = volume;
    const name = volume.name ?? "";
    if (ephemeral !== undefined && pod !== undefined && name !== "") {
      const claim = `${pod}-${name}`;
      for (const text of isDns1123Subdomain(claim, false)) {
        errors.push(invalid(`${at}.name`, name, `PVC name ${JSON.stringify(claim)}: ${text}`));
      }
    }
    if (name === "") errors.push(required(`${at}.name`));
    else for (const text of isDns1123Label(name, false)) errors.push(invalid(`${at}.name`, name, text));
    if (valid.has(name)) errors.push(duplicate(`${at}.name`, name));
    if (errors.length === before) valid.set(name, volume);
    const claim = persistentVolumeClaim?.claimName ?? "";
    if (made.has(claim)) {
      const text = "must not reference a PVC that gets created for an ephemeral volume";
      errors.push(invalid(`${at}.persistentVolumeClaim.claimName`, claim, text));
    }
  }
  return valid;
}

/** Requires exactly one valid source. */
function validateSources(volume: Volume, field: string, errors: FieldError[]): void {
  const [first, ...others] = KINDS.filter((kind) => volume[kind] !== undefined);
  if (first === undefined) {
    errors.push(required(field, "must specify a volume type"));
    return;
  }
  validateSource(first, volume, `${field}.${first}`, errors);
  for (const kind of others) {
    errors.push(
      forbiddenField(`${field}.${BLAMED[kind] ?? kind}`, "may not specify more than 1 volume type"),
    );
  }
}
