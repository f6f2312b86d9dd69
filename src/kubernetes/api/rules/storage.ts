/**
 * Defaults and validation of CSI kinds and storage classes
 * (`pkg/apis/storage/{validation/validation,v1/defaults}.go`).
 */
import { compareText } from "../../../shared/text/compare";
import { deepEqual } from "../../../shared/data/deep-equal";
import {
  addInvalidErrors,
  duplicate,
  forbiddenField,
  invalid,
  notSupported,
  required,
  tooLong,
} from "../field-error";
import type { FieldError } from "../field-error";
import type { LazyRules } from "../lazy-rules";
import type { CsiDriver, CsiNode, StorageClass } from "../types";
import { isDns1123Subdomain, isQualifiedName } from "../validation/names";
import { immutable } from "../validation/object-meta";
import { oneOf } from "../validation/ports";
import { validateNonNegative, validateQuantity } from "../validation/resources";
import { validateLabelSelector } from "../validation/scheduling";

const GROUP_POLICIES = ["File", "None", "ReadWriteOnceWithFSType"];
const MODES = ["Persistent", "Ephemeral"];
const BINDING_MODES = ["Immediate", "WaitForFirstConsumer"];
const RECLAIM = ["Delete", "Retain"];
const DRIVER_NAME_MAX = 63;
const NODE_ID_MAX = 256;
const PARAMETERS_MAX = 512;
export const SIZE_MAX = 262_144;
const UPDATE_PERIOD_MIN = 10;
const TOKEN_SECONDS = [600, 4_294_967_296] as const;

export function validateDriverName(name: string, field: string): FieldError[] {
  if (name === "") return [required(field)];
  const errors = name.length > DRIVER_NAME_MAX ? [tooLong(field, DRIVER_NAME_MAX)] : [];
  addInvalidErrors(isDns1123Subdomain(name.toLowerCase(), false), field, name, errors);
  return errors;
}

function validateProvisioner(name = "", field: string, errors: FieldError[]): void {
  if (name === "") errors.push(required(field));
  else addInvalidErrors(isQualifiedName(name.toLowerCase()), field, name, errors);
}

export const sizeOf = (texts: Readonly<Record<string, string>>): number =>
  Object.entries(texts).reduce((sum, [key, value]) => sum + key.length + value.length, 0);

function validateParameters(parameters: Readonly<Record<string, string>>, errors: FieldError[]): void {
  const keys = Object.keys(parameters);
  if (keys.length > PARAMETERS_MAX) errors.push(tooLong("parameters", PARAMETERS_MAX));
  else {
    if (keys.includes("")) errors.push(invalid("parameters", "", "field can not be empty."));
    if (sizeOf(parameters) > SIZE_MAX) errors.push(tooLong("parameters", SIZE_MAX));
  }
}

type Terms = NonNullable<StorageClass["allowedTopologies"]>;

function validateTopologies(terms: Terms, errors: FieldError[]): void {
  for (const [i, { matchLabelExpressions: list = [] }] of terms.entries()) {
    const at = `allowedTopologies[${i}].matchLabelExpressions`;
    for (const [j, { key = "", values = [] }] of list.entries()) {
      if (values.length === 0) errors.push(required(`${at}[${j}].values`));
      for (const [k, value] of values.entries()) {
        if (values.indexOf(value) < k) errors.push(duplicate(`${at}[${j}].values[${k}]`, value));
      }
      addInvalidErrors(isQualifiedName(key), `${at}[${j}].key`, key, errors);
      if (list.findIndex((other) => (other.key ?? "") === key) < j)
        errors.push(duplicate(`${at}[${j}].key`, key));
    }
    const same = terms.findIndex((other) =>
      deepEqual(meaning(other), meaning({ matchLabelExpressions: list })),
    );
    if (same < i || list.length === 0) errors.push(duplicate(at, ""));
  }
}

/** Normalizes a term for order-independent comparison. */
const meaning = ({ matchLabelExpressions: list = [] }: Terms[number]): object =>
  Object.fromEntries(list.map(({ key, values }) => [key, [...(values ?? [])].sort(compareText)]));

export const storageClass: LazyRules["storageClass"] = {
  validate(obj) {
    const { parameters = {}, reclaimPolicy, volumeBindingMode, allowedTopologies = [] } = obj;
    const errors: FieldError[] = [];
    validateProvisioner(obj.provisioner, "provisioner", errors);
    validateParameters(parameters, errors);
    if (reclaimPolicy) oneOf(reclaimPolicy, RECLAIM, "reclaimPolicy", errors);
    oneOf(volumeBindingMode, BINDING_MODES, "volumeBindingMode", errors);
    validateTopologies(allowedTopologies, errors);
    return errors;
  },
  validateUpdate(next, prev) {
    const errors = storageClass.validate(next);
    for (const key of ["parameters", "provisioner", "reclaimPolicy"] as const) {
      if (deepEqual(next[key] ?? {}, prev[key] ?? {})) continue;
      errors.push(forbiddenField(key, `updates to ${key} are forbidden.`));
    }
    immutable(next.volumeBindingMode, prev.volumeBindingMode, "volumeBindingMode", errors);
    return errors;
  },
};

/** Fields missing from `kubernetes-types`. */
interface DriverSpec {
  readonly nodeAllocatableUpdatePeriodSeconds?: number;
  readonly serviceAccountTokenInSecrets?: boolean;
}

function validateTokens(tokens: NonNullable<CsiDriver["spec"]["tokenRequests"]>, errors: FieldError[]): void {
  const [min, max] = TOKEN_SECONDS;
  for (const [i, { audience = "", expirationSeconds: seconds = min }] of tokens.entries()) {
    const at = `spec.tokenRequests[${i}]`;
    if (tokens.findIndex((token) => (token.audience ?? "") === audience) < i) {
      errors.push(duplicate(`${at}.audience`, audience));
      continue;
    }
    const text =
      (seconds < min && "may not specify a duration less than 10 minutes") ||
      (seconds > max && "may not specify a duration larger than 2^32 seconds");
    if (text) errors.push(invalid(`${at}.expirationSeconds`, seconds, text));
  }
}

export const csiDriver: LazyRules["csiDriver"] = {
  defaults: (driver) => ({
    ...driver,
    spec: {
      attachRequired: true,
      fsGroupPolicy: "ReadWriteOnceWithFSType",
      podInfoOnMount: false,
      requiresRepublish: false,
      seLinuxMount: false,
      storageCapacity: false,
      ...driver.spec,
      volumeLifecycleModes: driver.spec.volumeLifecycleModes?.length
        ? driver.spec.volumeLifecycleModes
        : ["Persistent"],
    },
  }),
  validate({ spec }) {
    const errors: FieldError[] = [];
    const { fsGroupPolicy, volumeLifecycleModes: modes = [], tokenRequests = [] } = spec;
    const newer: DriverSpec & typeof spec = spec;
    const { nodeAllocatableUpdatePeriodSeconds: period, serviceAccountTokenInSecrets: inSecrets } = newer;
    if (fsGroupPolicy !== undefined) oneOf(fsGroupPolicy, GROUP_POLICIES, "spec.fsGroupPolicy", errors);
    validateTokens(tokenRequests, errors);
    for (const mode of modes) {
      if (!MODES.includes(mode)) errors.push(notSupported("spec.volumeLifecycleModes", mode, MODES));
    }
    if (period !== undefined && period < UPDATE_PERIOD_MIN) {
      const text = `must be greater than or equal to ${UPDATE_PERIOD_MIN} seconds`;
      errors.push(invalid("spec.nodeAllocatableUpdatePeriodSeconds", period, text));
    }
    if (inSecrets !== undefined && tokenRequests.length === 0) {
      const text = "serviceAccountTokenInSecrets is set but no tokenRequests are specified";
      errors.push(invalid("spec.serviceAccountTokenInSecrets", inSecrets, text));
    }
    return errors;
  },
  validateUpdate(next, prev) {
    const errors: FieldError[] = [];
    // The misspelled path matches upstream.
    immutable(next.spec.attachRequired, prev.spec.attachRequired, "spec.attachedRequired", errors);
    const { volumeLifecycleModes: modes } = next.spec;
    immutable(modes, prev.spec.volumeLifecycleModes, "spec.volumeLifecycleModes", errors);
    return errors;
  },
};

function validateNodeDriver(
  { name = "", nodeID = "", allocatable, topologyKeys = [] }: Partial<CsiNode["spec"]["drivers"][number]>,
  at: string,
  errors: FieldError[],
): void {
  errors.push(...validateDriverName(name, `${at}.name`));
  if (nodeID === "") errors.push(required(`${at}.nodeID`));
  if (nodeID.length > NODE_ID_MAX) {
    errors.push(invalid(`${at}.nodeID`, nodeID, `must be ${NODE_ID_MAX} characters or less`));
  }
  validateNonNegative(allocatable?.count, `${at}.allocatable.count`, errors);
  for (const [i, key] of topologyKeys.entries()) {
    if (key === "") errors.push(required(at));
    if (topologyKeys.indexOf(key) < i) errors.push(duplicate(at, key));
    addInvalidErrors(isQualifiedName(key), at, key, errors);
  }
}

export const csiNode: LazyRules["csiNode"] = {
  validate({ spec }) {
    const drivers = spec.drivers ?? [];
    const errors: FieldError[] = [];
    for (const [i, driver] of drivers.entries()) {
      const at = `spec.drivers[${i}]`;
      validateNodeDriver(driver, at, errors);
      if (drivers.findIndex(({ name }) => name === driver.name) < i) {
        errors.push(duplicate(`${at}.name`, driver.name));
      }
    }
    return errors;
  },
  /** A driver's allocatable count may change, but not its node ID or topology keys. */
  validateUpdate(next, prev) {
    const errors = csiNode.validate(next);
    for (const { name, nodeID, topologyKeys = null, allocatable } of next.spec.drivers ?? []) {
      const before = prev.spec.drivers?.find((driver) => driver.name === name);
      if (before === undefined) continue;
      if (nodeID === before.nodeID && deepEqual(topologyKeys, before.topologyKeys ?? null)) continue;
      // Print the value as upstream's internal type.
      const shownAllocatable = allocatable === undefined ? null : { Count: allocatable.count ?? null };
      const shown = { Name: name, NodeID: nodeID, TopologyKeys: topologyKeys, Allocatable: shownAllocatable };
      errors.push(invalid("CSINodeDriver", shown, "field is immutable"));
    }
    return errors;
  },
};

export const csiStorageCapacity: LazyRules["csiStorageCapacity"] = {
  validate(obj) {
    const { nodeTopology, capacity, maximumVolumeSize } = obj;
    const storageClassName = obj.storageClassName ?? "";
    const errors: FieldError[] = [];
    if (nodeTopology !== undefined) validateLabelSelector(nodeTopology, "nodeTopology", errors);
    addInvalidErrors(
      isDns1123Subdomain(storageClassName, false),
      "storageClassName",
      storageClassName,
      errors,
    );
    if (capacity !== undefined) validateQuantity(capacity, "capacity", errors);
    if (maximumVolumeSize !== undefined) validateQuantity(maximumVolumeSize, "maximumVolumeSize", errors);
    return errors;
  },
  validateUpdate(next, prev) {
    const errors: FieldError[] = [];
    immutable(next.nodeTopology, prev.nodeTopology, "nodeTopology", errors);
    immutable(next.storageClassName, prev.storageClassName, "storageClassName", errors);
    return errors;
  },
};

export const volumeAttributesClass: LazyRules["volumeAttributesClass"] = {
  validate({ driverName, parameters = {} }) {
    const errors: FieldError[] = [];
    validateProvisioner(driverName, "driverName", errors);
    validateParameters(parameters, errors);
    if (Object.keys(parameters).length === 0)
      errors.push(required("parameters", "must contain at least one key/value pair"));
    return errors;
  },
};
