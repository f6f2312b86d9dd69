/** Validation of the pod annotations that the server interprets (`ValidatePodSpecificAnnotations`). */
import {
  APPARMOR_CONTAINER,
  SECCOMP_CONTAINER,
  SECCOMP_POD,
} from "../../../../shared/kubernetes/profile-annotations";
import { forbiddenField, invalid } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Container, Labels, PodSpec } from "../../types";
import { MIRROR } from "../../validation/pods";
import { validateDescending } from "./paths";

const DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";
const LOCAL = "localhost/";

const MAX_INT32 = 2_147_483_647;

export function validatePodAnnotations(
  annotations: Labels,
  spec: PodSpec,
  field: string,
  errors: FieldError[],
): void {
  const mirrored = annotations[MIRROR];
  if (mirrored !== undefined && !spec.nodeName) {
    const text = "must set spec.nodeName if mirror pod annotation is set";
    errors.push(invalid(`${field}[${MIRROR}]`, mirrored, text));
  }
  const cost = annotations[DELETION_COST];
  if (cost !== undefined && !isInt32(cost)) {
    errors.push(invalid(`${field}[${DELETION_COST}]`, cost, "must be a 32bit integer"));
  }
  const names = new Set(containersOf(spec, "").map(([container]) => container.name));
  for (const key in annotations) {
    const value = annotations[key] ?? "";
    if (key === SECCOMP_POD || key.startsWith(SECCOMP_CONTAINER)) {
      validateSeccompName(value, `${field}.${key}`, errors);
    }
    if (!key.startsWith(APPARMOR_CONTAINER)) continue;
    const container = key.slice(APPARMOR_CONTAINER.length);
    if (!names.has(container)) errors.push(invalid(`${field}[${key}]`, container, "container not found"));
    if (["", "runtime/default", "unconfined"].includes(value) || value.startsWith(LOCAL)) continue;
    const text = `invalid AppArmor profile name: ${JSON.stringify(value)}`;
    errors.push(invalid(`${field}[${key}]`, value, text));
  }
}

/** Rejects a plus sign, and leading zeros, which could be parsed as octal. */
function isInt32(text: string): boolean {
  if (!/^(0|-\d+|[1-9]\d*)$/.test(text)) return false;
  const value = Number(text);
  return value <= MAX_INT32 && value >= -MAX_INT32 - 1;
}

function validateSeccompName(name: string, field: string, errors: FieldError[]): void {
  if (["runtime/default", "docker/default", "unconfined"].includes(name)) return;
  if (name.startsWith(LOCAL)) validateDescending(name.slice(LOCAL.length), field, errors);
  else errors.push(invalid(field, name, "must be a valid seccomp profile"));
}

/** Annotations that define a pod's identity or privileges are immutable. */
export function validateAnnotationsUpdate(next: Labels, prev: Labels, errors: FieldError[]): void {
  for (const key of new Set([...Object.keys(prev), ...Object.keys(next)])) {
    if (next[key] === prev[key]) continue;
    const what = key === MIRROR ? "mirror pod annotation" : "AppArmor annotations";
    if (key !== MIRROR && !key.startsWith(APPARMOR_CONTAINER)) continue;
    const act = prev[key] === undefined ? "add" : "remove or update";
    errors.push(forbiddenField(`metadata.annotations[${key}]`, `may not ${act} ${what}`));
  }
}

interface Profile {
  readonly type?: string;
  readonly localhostProfile?: string;
}

/** The seccomp annotation and field must match if both are set. */
export function validateSeccompMatch(
  annotations: Labels,
  spec: PodSpec,
  field: string,
  errors: FieldError[],
): void {
  const named = (key: string, profile: Profile | undefined, of: string): void =>
    validateMatch(annotations[key], profile, "seccomp", `${of}.securityContext.seccompProfile`, errors);
  named(SECCOMP_POD, spec.securityContext?.seccompProfile, field);
  for (const [container, at] of containersOf(spec, field)) {
    named(`${SECCOMP_CONTAINER}${container.name}`, container.securityContext?.seccompProfile, at);
  }
}

export function validateAppArmorMatch(
  annotations: Labels,
  spec: PodSpec,
  field: string,
  errors: FieldError[],
): void {
  for (const [{ name, securityContext }, at] of containersOf(spec, field)) {
    const profile = securityContext?.appArmorProfile ?? spec.securityContext?.appArmorProfile;
    const named = annotations[`${APPARMOR_CONTAINER}${name}`];
    validateMatch(named, profile, "apparmor", `${at}.securityContext.appArmorProfile`, errors);
  }
}

function validateMatch(
  named: string | undefined,
  profile: Profile | undefined,
  what: "apparmor" | "seccomp",
  field: string,
  errors: FieldError[],
): void {
  if (named === undefined || profile === undefined) return;
  const { type, localhostProfile } = profile;
  const isDefault = named === "runtime/default" || (what === "seccomp" && named === "docker/default");
  const same = new Map([
    ["Unconfined", named === "unconfined"],
    ["RuntimeDefault", isDefault],
    ["Localhost", named.startsWith(LOCAL)],
  ]);
  if (same.get(type ?? "") === false) {
    errors.push(forbiddenField(`${field}.type`, `${what} type in annotation and field must match`));
  } else if (type === "Localhost" && named.slice(LOCAL.length) !== localhostProfile) {
    const text = `${what} profile in annotation and field must match`;
    errors.push(forbiddenField(`${field}.localhostProfile`, text));
  }
}

/** All containers of a pod with their paths, in the order in which upstream visits them. */
export function containersOf(spec: PodSpec, field: string): (readonly [Container, string])[] {
  return (["initContainers", "containers", "ephemeralContainers"] as const).flatMap((list) =>
    // An ephemeral container has a subset of Container's fields.
    ((spec[list] ?? []) as readonly Container[]).map((c, i) => [c, `${field}.${list}[${i}]`] as const),
  );
}
