/** Validation of PVCs (`pkg/apis/core/validation/validation.go` ValidatePersistentVolumeClaimSpec). */
import { deepEqual } from "../../../shared/data/deep-equal";
import { addInvalidErrors, forbiddenField, invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import { BETA_CLASS } from "../kinds/volume-parts";
import type { LazyRules } from "../lazy-rules";
import { compareQuantities } from "../notation/quantity";
import type { PersistentVolumeClaim } from "../types";
import { isDns1123Label, isDns1123Subdomain, isQualifiedName } from "../validation/names";
import { immutable } from "../validation/object-meta";
import { validatePositiveQuantity, validateQuantity } from "../validation/resources";
import { validateLabelSelector } from "../validation/scheduling";
import { validateAccessModes, validateClassAndMode } from "../validation/volume-claim";
import { isNative } from "./resources";
import { formatUpdateDiff } from "./update-diff";

type Spec = PersistentVolumeClaim["spec"];
type Source = NonNullable<Spec["dataSourceRef"]>;

const CLAIM = "PersistentVolumeClaim";
const OLD_SOURCES: ReadonlySet<string> = new Set([`/${CLAIM}`, "snapshot.storage.k8s.io/VolumeSnapshot"]);
/** The valid resize statuses. */
const RESIZES: readonly string[] = [
  "ControllerResizeInProgress",
  "ControllerResizeInfeasible",
  "NodeResizeInProgress",
  "NodeResizeInfeasible",
  "NodeResizePending",
];
const IMMUTABLE =
  "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims";

export function validateClaimSpec(spec: Spec, field: string, errors: FieldError[]): void {
  validateAccessModes(spec.accessModes, `${field}.accessModes`, errors);
  if (spec.selector !== undefined) validateLabelSelector(spec.selector, `${field}.selector`, errors);
  const storage = spec.resources?.requests?.["storage"];
  if (storage === undefined) errors.push(required(`${field}.resources[storage]`));
  else validatePositiveQuantity(storage, `${field}.resources[storage]`, errors);
  validateClassAndMode(spec, field, errors);
  const { dataSource, dataSourceRef } = spec;
  if (dataSource !== undefined) validateSource(dataSource, `${field}.dataSource`, errors);
  if (dataSourceRef !== undefined) validateSource(dataSourceRef, `${field}.dataSourceRef`, errors);
  if (dataSource === undefined || dataSourceRef === undefined) return;
  const { namespace, ...local } = dataSourceRef;
  const text = namespace
    ? "may not be specified when dataSourceRef.namespace is specified"
    : "must match dataSourceRef";
  if (namespace || !deepEqual(local, dataSource)) errors.push(invalid(field, {}, text));
}

function validateSource(source: Source, field: string, errors: FieldError[]): void {
  const { name, apiGroup = "", namespace } = source;
  const kind = source.kind ?? "";
  if (!name) errors.push(required(`${field}.name`));
  if (kind === "") errors.push(required(`${field}.kind`));
  if (apiGroup === "" && kind !== CLAIM) {
    const text = `must be '${CLAIM}' when referencing the default apiGroup`;
    errors.push(invalid(field, kind, text));
  }
  for (const text of apiGroup === "" ? [] : isDns1123Subdomain(apiGroup, false)) {
    errors.push(invalid(`${field}.apiGroup`, apiGroup, text));
  }
  for (const text of namespace ? isDns1123Label(namespace, false) : []) {
    errors.push(invalid(`${field}.namespace`, namespace, text));
  }
}

/** Syncs dataSource and dataSourceRef. On its own, dataSource must refer to a PVC or a snapshot. */
function withSources(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const { dataSource, dataSourceRef, ...spec } = claim.spec;
  // Drop a cross-namespace reference, because CrossNamespaceVolumeDataSource is disabled.
  if (dataSourceRef?.namespace)
    return withSources({ ...claim, spec: dataSource ? { ...spec, dataSource } : spec });
  if (dataSourceRef !== undefined) {
    return dataSource ? claim : { ...claim, spec: { ...claim.spec, dataSource: dataSourceRef } };
  }
  if (dataSource === undefined) return claim;
  const isKnown = OLD_SOURCES.has(`${dataSource.apiGroup ?? ""}/${dataSource.kind}`);
  return { ...claim, spec: isKnown ? { ...spec, dataSource, dataSourceRef: dataSource } : spec };
}

function validateSpec(spec: Spec, field: string): FieldError[] {
  const errors: FieldError[] = [];
  validateClaimSpec(spec, field, errors);
  return errors;
}

const validate = ({ spec }: PersistentVolumeClaim): FieldError[] => validateSpec(spec, "spec");

/** Allows expanding a bound claim, and setting certain unset fields. */
function validateUpdate(next: PersistentVolumeClaim, prev: PersistentVolumeClaim): FieldError[] {
  const errors = validate(next);
  const before = prev.spec;
  const rest = { ...next.spec };
  if (!before.volumeName) restore(rest, before, "volumeName");
  if (mayNameClass(next, prev, errors)) restore(rest, before, "storageClassName");
  const storage = before.resources?.requests?.["storage"];
  if (prev.status.phase === "Bound") {
    if (rest.resources?.requests !== undefined && storage !== undefined) {
      rest.resources = { ...rest.resources, requests: { ...rest.resources.requests, storage } };
    }
    restore(rest, before, "volumeAttributesClassName");
  }
  if (!deepEqual(rest, before))
    errors.push(forbiddenField("spec", IMMUTABLE + formatUpdateDiff(CLAIM, before, rest)));
  const wanted = next.spec.resources?.requests?.["storage"] ?? "0";
  const has = prev.status.capacity?.["storage"] ?? "0";
  // A pending expansion can be reduced, but must stay above the current capacity.
  if (compareQuantities(wanted, storage ?? "0") < 0 && compareQuantities(wanted, has) <= 0) {
    const text = "field can not be less than status.capacity";
    errors.push(forbiddenField("spec.resources.requests.storage", text));
  }
  immutable(next.spec.volumeMode, before.volumeMode, "volumeMode", errors);
  if (prev.status.currentVolumeAttributesClassName !== undefined && !next.spec.volumeAttributesClassName) {
    const what = next.spec.volumeAttributesClassName === undefined ? "nil" : "empty string";
    const text = `update to ${what} is forbidden when status.currentVolumeAttributesClassName is not nil`;
    errors.push(forbiddenField("spec.volumeAttributesClassName", text));
  }
  return errors;
}

function restore(made: Spec, before: Spec, key: keyof Spec): void {
  delete made[key];
  if (before[key] !== undefined) Object.assign(made, { [key]: before[key] });
}

/** Whether this update may set `storageClassName`: to the annotation's class, or to any if there is no annotation. */
function mayNameClass(
  { metadata, spec }: PersistentVolumeClaim,
  prev: PersistentVolumeClaim,
  errors: FieldError[],
): boolean {
  const now = metadata.annotations?.[BETA_CLASS];
  const old = prev.metadata.annotations?.[BETA_CLASS];
  const { storageClassName: name } = spec;
  const isNew = name !== undefined && prev.spec.storageClassName === undefined;
  if (isNew && name === old && (now === undefined || now === old)) return true;
  immutable(now ?? "", old ?? "", `metadata.annotations.${BETA_CLASS}`, errors);
  return isNew && (old === undefined || name === old);
}

/** The resource name must be `storage` or domain-qualified. */
function validateAmountName(name: string, field: string, errors: FieldError[]): void {
  const messages = isQualifiedName(name);
  addInvalidErrors(messages, field, name, errors);
  if (messages.length === 0 && isNative(name) && name !== "storage") {
    errors.push(notSupported(field, name, ["storage"]));
  }
}

function validateStatusUpdate({ status }: PersistentVolumeClaim): FieldError[] {
  const errors: FieldError[] = [];
  const { capacity = {}, allocatedResources = {}, allocatedResourceStatuses = {} } = status;
  for (const [name, amount] of Object.entries(capacity)) {
    validateQuantity(amount, `status.capacity[${name}]`, errors);
  }
  for (const [name, state] of Object.entries(allocatedResourceStatuses)) {
    const at = "status.allocatedResourceStatuses";
    validateAmountName(name, at, errors);
    if (!RESIZES.includes(state)) errors.push(notSupported(at, name, RESIZES));
  }
  for (const [name, amount] of Object.entries(allocatedResources)) {
    validateAmountName(name, "status.allocatedResources", errors);
    validateQuantity(amount, `status.allocatedResources[${name}]`, errors);
  }
  return errors;
}

export const persistentVolumeClaim: LazyRules["persistentVolumeClaim"] = {
  prepare: withSources,
  validate,
  validateUpdate,
  validateStatusUpdate,
  validateSpec,
};
