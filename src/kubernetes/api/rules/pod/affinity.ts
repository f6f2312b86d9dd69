/** Validation of node affinity, pod affinity and topology spread constraints. */
import { duplicate, forbiddenField, invalid, notSupported, required } from "../../field-error";
import type { FieldError } from "../../field-error";
import type { Affinity, Labels, PodSpec } from "../../types";
import { isDns1123Label, isQualifiedName } from "../../validation/names";
import { validateLabelSelector } from "../../validation/scheduling";
import { validateNodeSelector, validateNodeTerm } from "../placement";

const NO_SELECTOR = "must not be specified when labelSelector is not set";
const IN_SELECTOR = "exists in both matchLabelKeys and labelSelector";

export function validateAffinity(affinity: Affinity, field: string, errors: FieldError[]): void {
  const { nodeAffinity, podAffinity, podAntiAffinity } = affinity;
  if (nodeAffinity !== undefined) validateNodeAffinity(nodeAffinity, `${field}.nodeAffinity`, errors);
  if (podAffinity !== undefined) validatePodAffinity(podAffinity, `${field}.podAffinity`, errors);
  if (podAntiAffinity !== undefined) validatePodAffinity(podAntiAffinity, `${field}.podAntiAffinity`, errors);
}

function validateNodeAffinity(
  affinity: NonNullable<Affinity["nodeAffinity"]>,
  field: string,
  errors: FieldError[],
): void {
  const hard = affinity.requiredDuringSchedulingIgnoredDuringExecution;
  if (hard !== undefined) {
    validateNodeSelector(hard, `${field}.requiredDuringSchedulingIgnoredDuringExecution`, errors);
  }
  const soft = affinity.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const [i, term] of soft.entries()) {
    const at = `${field}.preferredDuringSchedulingIgnoredDuringExecution[${i}]`;
    validateWeight(term.weight, `${at}.weight`, errors);
    validateNodeTerm(term.preference ?? {}, `${at}.preference`, errors, true);
  }
}

function validateWeight(weight: number, field: string, errors: FieldError[]): void {
  if (!(weight >= 1 && weight <= 100)) errors.push(invalid(field, weight ?? 0, "must be in the range 1-100"));
}

type PodAffinity = NonNullable<Affinity["podAffinity"]>;
type PodAffinityTerm = NonNullable<PodAffinity["requiredDuringSchedulingIgnoredDuringExecution"]>[number];

function validatePodAffinity(affinity: PodAffinity, field: string, errors: FieldError[]): void {
  const hard = affinity.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const [i, term] of hard.entries()) {
    validatePodTerm(term, `${field}.requiredDuringSchedulingIgnoredDuringExecution[${i}]`, errors);
  }
  const soft = affinity.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const [i, term] of soft.entries()) {
    const at = `${field}.preferredDuringSchedulingIgnoredDuringExecution[${i}]`;
    validateWeight(term.weight, `${at}.weight`, errors);
    validatePodTerm(term.podAffinityTerm ?? {}, `${at}.podAffinityTerm`, errors);
  }
}

function validatePodTerm(term: Partial<PodAffinityTerm>, field: string, errors: FieldError[]): void {
  const { labelSelector, namespaceSelector, namespaces = [], topologyKey = "" } = term;
  if (labelSelector !== undefined) validateLabelSelector(labelSelector, `${field}.labelSelector`, errors);
  if (namespaceSelector !== undefined) {
    validateLabelSelector(namespaceSelector, `${field}.namespaceSelector`, errors);
  }
  for (const name of namespaces) {
    for (const text of isDns1123Label(name, false)) errors.push(invalid(`${field}.namespace`, name, text));
  }
  validateLabelKeys(term, field, errors);
  if (topologyKey === "") errors.push(required(`${field}.topologyKey`, "can not be empty"));
  for (const text of isQualifiedName(topologyKey)) {
    errors.push(invalid(`${field}.topologyKey`, topologyKey, text));
  }
}

/** A term that selects pods by label keys. */
type Keyed = Pick<PodAffinityTerm, "labelSelector" | "matchLabelKeys" | "mismatchLabelKeys">;

/** Validates `matchLabelKeys` and `mismatchLabelKeys`. */
function validateLabelKeys(term: Keyed, field: string, errors: FieldError[]): void {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  for (const [name, keys] of Object.entries({ matchLabelKeys, mismatchLabelKeys })) {
    if (keys.length === 0) continue;
    if (labelSelector === undefined) errors.push(forbiddenField(`${field}.${name}`, NO_SELECTOR));
    else validateKeys(keys, `${field}.${name}`, errors);
  }
  // `withLabelKeys` has already merged the keys into the selector, so a duplicate means the user set the key in
  // both.
  const seen = new Set(Object.keys(labelSelector?.matchLabels ?? {}));
  for (const { key } of labelSelector?.matchExpressions ?? []) {
    const at = matchLabelKeys.lastIndexOf(key);
    if (at >= 0 && seen.has(key)) errors.push(invalid(`${field}[${at}]`, key, IN_SELECTOR));
    seen.add(key);
  }
  for (const [i, key] of matchLabelKeys.entries()) {
    if (!mismatchLabelKeys.includes(key)) continue;
    const text = "exists in both matchLabelKeys and mismatchLabelKeys";
    errors.push(invalid(`${field}.matchLabelKeys[${i}]`, key, text));
  }
}

function validateKeys(keys: readonly string[], field: string, errors: FieldError[]): void {
  for (const [i, key] of keys.entries()) {
    for (const text of isQualifiedName(key)) errors.push(invalid(`${field}[${i}]`, key, text));
  }
}

/** Merges `matchLabelKeys` and `mismatchLabelKeys` into the selectors, using the pod's labels. */
export function withLabelKeys(spec: PodSpec, labels: Labels): PodSpec {
  const { affinity, topologySpreadConstraints: spread } = spec;
  if (affinity === undefined && spread === undefined) return spec;
  const made = { ...spec };
  if (spread !== undefined) made.topologySpreadConstraints = spread.map((term) => withKeys(term, labels));
  if (affinity === undefined) return made;
  const { podAffinity, podAntiAffinity } = affinity;
  made.affinity = { ...affinity };
  if (podAffinity !== undefined) made.affinity.podAffinity = narrowed(podAffinity, labels);
  if (podAntiAffinity !== undefined) made.affinity.podAntiAffinity = narrowed(podAntiAffinity, labels);
  return made;
}

function narrowed(affinity: PodAffinity, labels: Labels): PodAffinity {
  const made = { ...affinity };
  const {
    requiredDuringSchedulingIgnoredDuringExecution: hard,
    preferredDuringSchedulingIgnoredDuringExecution: soft,
  } = affinity;
  if (hard !== undefined) {
    made.requiredDuringSchedulingIgnoredDuringExecution = hard.map((term) => withKeys(term, labels));
  }
  if (soft !== undefined) {
    made.preferredDuringSchedulingIgnoredDuringExecution = soft.map((weighted) =>
      weighted.podAffinityTerm === undefined
        ? weighted
        : { ...weighted, podAffinityTerm: withKeys(weighted.podAffinityTerm, labels) },
    );
  }
  return made;
}

function withKeys<T extends Keyed>(term: T, labels: Labels): T {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  if (labelSelector === undefined || matchLabelKeys.length + mismatchLabelKeys.length === 0) return term;
  const matchExpressions = [...(labelSelector.matchExpressions ?? [])];
  for (const [operator, keys] of Object.entries({ In: matchLabelKeys, NotIn: mismatchLabelKeys })) {
    for (const key of keys) {
      const value = labels[key];
      if (value !== undefined) matchExpressions.push({ key, operator, values: [value] });
    }
  }
  return { ...term, labelSelector: { ...labelSelector, matchExpressions } };
}

type Spread = NonNullable<PodSpec["topologySpreadConstraints"]>[number];

const ACTIONS = ["DoNotSchedule", "ScheduleAnyway"];
const INCLUSIONS = ["Honor", "Ignore"];

export function validateSpread(list: readonly Spread[], field: string, errors: FieldError[]): void {
  for (const [i, constraint] of list.entries()) {
    const at = `${field}[${i}]`;
    const { maxSkew, topologyKey, whenUnsatisfiable, minDomains, labelSelector } = constraint;
    if (!(maxSkew > 0)) errors.push(invalid(`${at}.maxSkew`, maxSkew ?? 0, "must be greater than zero"));
    if (!topologyKey) errors.push(required(`${at}.topologyKey`, "can not be empty"));
    if (!ACTIONS.includes(whenUnsatisfiable)) {
      errors.push(notSupported(`${at}.whenUnsatisfiable`, whenUnsatisfiable, ACTIONS));
    }
    const same = (other: Spread): boolean =>
      other.topologyKey === topologyKey && other.whenUnsatisfiable === whenUnsatisfiable;
    if (list.slice(i + 1).some(same)) {
      const pair = `{${topologyKey}, ${whenUnsatisfiable}}`;
      errors.push(duplicate(`${at}.{topologyKey, whenUnsatisfiable}`, pair));
    }
    if (minDomains !== undefined) {
      const wrong = (text: string): void => void errors.push(invalid(`${at}.minDomains`, minDomains, text));
      if (minDomains <= 0) wrong("must be greater than zero");
      if (whenUnsatisfiable !== "DoNotSchedule") {
        wrong(`can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable ?? ""}`);
      }
    }
    for (const key of ["nodeAffinityPolicy", "nodeTaintsPolicy"] as const) {
      const policy = constraint[key];
      if (policy === undefined || INCLUSIONS.includes(policy)) continue;
      errors.push(notSupported(`${at}.${key}`, policy, INCLUSIONS));
    }
    validateLabelKeys(constraint, at, errors);
    if (labelSelector !== undefined) validateLabelSelector(labelSelector, `${at}.labelSelector`, errors);
  }
}
