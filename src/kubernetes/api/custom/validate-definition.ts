/**
 * Validation of CustomResourceDefinitions (apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`).
 */
import { deepEqual } from "../../../shared/data/deep-equal";
import { invalid, notSupported, required } from "../field-error";
import type { FieldError } from "../field-error";
import { conditionHolds } from "../objects/meta";
import { validateConversion } from "../rules/conversion";
import type { CustomResourceDefinition } from "../types";
import { isDns1035Label, isDns1123Subdomain } from "../validation/names";
import { immutable } from "../validation/object-meta";
import { parseJsonPath } from "./json-path";
import type { Schema } from "./schema";
import { validateSchema } from "./structural";

type Spec = CustomResourceDefinition["spec"];
type Version = Spec["versions"][number];

const SCOPES: readonly string[] = ["Cluster", "Namespaced"];
const COLUMN_TYPES: readonly string[] = ["boolean", "date", "integer", "number", "string"];
const COLUMN_FORMATS: readonly string[] = [
  "byte",
  "date",
  "date-time",
  "double",
  "float",
  "int32",
  "int64",
  "password",
];
export const APPROVAL = "api-approved.kubernetes.io";
const PROTECTED = ["k8s.io", "kubernetes.io"];
const SELECTABLE_MAX = 8;

export function validateDefinition(
  crd: CustomResourceDefinition,
  prev?: CustomResourceDefinition,
): FieldError[] {
  const errors: FieldError[] = [];
  const { spec, metadata } = crd;
  const { group = "", versions = [] } = spec as Partial<Spec>;
  // The group and plural are immutable once the CRD is established.
  const isSettled = conditionHolds(prev?.status.conditions, "Established");
  if (!isSettled && metadata.name !== "" && metadata.name !== `${spec.names?.plural ?? ""}.${group}`) {
    errors.push(invalid("metadata.name", metadata.name, 'must be spec.names.plural+"."+spec.group'));
  }
  if (group === "") errors.push(required("spec.group"));
  else {
    for (const text of isDns1123Subdomain(group, false)) errors.push(invalid("spec.group", group, text));
    if (!group.includes(".")) {
      errors.push(invalid("spec.group", group, "should be a domain with at least one dot"));
    }
  }
  validateApproval(crd, errors);
  if ((spec.scope ?? "") === "") errors.push(required("spec.scope"));
  else if (!SCOPES.includes(spec.scope)) errors.push(notSupported("spec.scope", spec.scope, SCOPES));
  validateVersions(versions, errors);
  validateNames(spec, errors);
  if (spec.preserveUnknownFields === true && prev?.spec.preserveUnknownFields !== true) {
    const text =
      "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead";
    errors.push(invalid("spec.preserveUnknownFields", true, text));
  }
  if (prev === undefined && !versions.some(({ storage }) => storage)) {
    errors.push(invalid("status.storedVersions", null, "must have at least one stored version"));
  }
  return [...errors, ...validateConversion(crd)];
}

function validateApproval({ spec, metadata }: CustomResourceDefinition, errors: FieldError[]): void {
  const { group = "" } = spec as Partial<Spec>;
  if (!PROTECTED.some((domain) => group === domain || group.endsWith(`.${domain}`))) return;
  if (metadata.annotations?.[APPROVAL] !== undefined) return;
  const text =
    `protected groups must have approval annotation "${APPROVAL}", ` +
    "see https://github.com/kubernetes/enhancements/pull/1111";
  errors.push(required(`metadata.annotations[${APPROVAL}]`, text));
}

function validateVersions(versions: readonly Version[], errors: FieldError[]): void {
  const names = versions.map((version) => version.name);
  if (new Set(names).size < names.length) {
    errors.push(invalid("spec.versions", names, "must contain unique version names"));
  }
  const stored = versions.filter((version) => version.storage);
  if (stored.length !== 1) {
    errors.push(invalid("spec.versions", names, "must have exactly one version marked as storage version"));
  }
  // A schema shared by all versions is validated once, under its legacy top-level path.
  const shared = versions.slice(1).every((version) => deepEqual(version.schema, versions[0]?.schema));
  for (const [i, version] of versions.entries()) {
    const field = `spec.versions[${i}]`;
    const schema = version.schema?.openAPIV3Schema as Schema | undefined;
    if (schema === undefined) errors.push(required(`${field}.schema.openAPIV3Schema`));
    else if (!shared) errors.push(...validateSchema(schema, `${field}.schema.openAPIV3Schema`));
    else if (i === 0) errors.push(...validateSchema(schema, "spec.validation.openAPIV3Schema"));
    validateVersion(version, versions, field, errors);
  }
}

function validateVersion(
  version: Version,
  all: readonly Version[],
  field: string,
  errors: FieldError[],
): void {
  /** Fields shared by all versions are reported under their legacy top-level path. */
  const at = (key: keyof Version): string =>
    `${all.every((other) => deepEqual(other[key], version[key])) ? "spec" : field}.${key}`;
  if (version.deprecationWarning !== undefined && version.deprecated !== true) {
    const text = "can only be set for deprecated versions";
    errors.push(invalid(`${field}.deprecationWarning`, version.deprecationWarning, text));
  }
  for (const text of isDns1035Label(version.name ?? "", false)) {
    errors.push(invalid(`${field}.name`, version.name, text));
    if (version === all[0] && version.name) errors.push(invalid("spec.version", version.name, text));
  }
  for (const [i, column] of (version.additionalPrinterColumns ?? []).entries()) {
    validateColumn(column, `${at("additionalPrinterColumns")}[${i}]`, errors);
  }
  validateScale(version, `${at("subresources")}.scale`, errors);
  const selectable = version.selectableFields ?? [];
  if (selectable.length > SELECTABLE_MAX) {
    const message = `Too many: ${selectable.length}: must have at most ${SELECTABLE_MAX} items`;
    errors.push({ type: "FieldValueTooMany", field: at("selectableFields"), message });
  }
  for (const [i, { jsonPath }] of selectable.entries()) {
    validatePath(jsonPath, `${at("selectableFields")}[${i}].jsonPath`, errors);
  }
}

function validateColumn(
  column: NonNullable<Version["additionalPrinterColumns"]>[number],
  field: string,
  errors: FieldError[],
): void {
  if ((column.name ?? "") === "") errors.push(required(`${field}.name`));
  if ((column.type ?? "") === "") {
    errors.push(required(`${field}.type`, `must be one of ${COLUMN_TYPES.join(",")}`));
  } else if (!COLUMN_TYPES.includes(column.type)) {
    errors.push(invalid(`${field}.type`, column.type, `must be one of ${COLUMN_TYPES.join(",")}`));
  }
  if (column.format !== undefined && column.format !== "" && !COLUMN_FORMATS.includes(column.format)) {
    errors.push(invalid(`${field}.format`, column.format, `must be one of ${COLUMN_FORMATS.join(",")}`));
  }
  validatePath(column.jsonPath, `${field}.JSONPath`, errors);
}

function validatePath(path: string | undefined, field: string, errors: FieldError[]): void {
  if (path === undefined || path === "") {
    errors.push(required(field));
    return;
  }
  if (!path.startsWith(".")) errors.push(invalid(field, path, "must be a simple json path starting with ."));
  else if (parseJsonPath(path) === undefined) {
    errors.push(invalid(field, path, "is an invalid path: unrecognized characters"));
  }
}

function validateScale({ subresources }: Version, field: string, errors: FieldError[]): void {
  const scale = subresources?.scale;
  if (scale === undefined) return;
  const check = (
    name: "specReplicasPath" | "statusReplicasPath" | "labelSelectorPath",
    roots: readonly string[],
  ): void => {
    const path = scale[name];
    if (path === undefined || path === "") {
      if (name !== "labelSelectorPath") errors.push(required(`${field}.${name}`));
      return;
    }
    if (!path.startsWith(".")) {
      errors.push(invalid(`${field}.${name}`, path, "must be a simple json path starting with ."));
    } else if (!roots.some((root) => path.startsWith(`${root}.`))) {
      errors.push(invalid(`${field}.${name}`, path, `should be a json path under ${roots.join(" or ")}`));
    }
  };
  check("specReplicasPath", [".spec"]);
  check("statusReplicasPath", [".status"]);
  check("labelSelectorPath", [".status", ".spec"]);
}

function validateNames({ names }: Spec, errors: FieldError[]): void {
  const {
    plural = "",
    singular,
    kind = "",
    listKind,
    shortNames = [],
    categories = [],
  } = (names ?? {}) as Partial<Spec["names"]>;
  const label = (value: string | undefined, field: string): void => {
    for (const text of isDns1035Label(value ?? "", false)) errors.push(invalid(field, value ?? "", text));
  };
  if (plural === "") errors.push(required("spec.names.plural"));
  else label(plural, "spec.names.plural");
  if (singular === undefined || singular === "") errors.push(required("spec.names.singular"));
  else label(singular, "spec.names.singular");
  const mixed = (value: string | undefined, field: string): void => {
    if (value === undefined || value === "") {
      errors.push(required(field));
      return;
    }
    for (const text of isDns1035Label(value.toLowerCase(), false)) {
      errors.push(invalid(field, value, `may have mixed case, but should otherwise match: ${text}`));
    }
  };
  mixed(kind, "spec.names.kind");
  mixed(listKind, "spec.names.listKind");
  if (kind !== "" && kind === listKind) {
    errors.push(invalid("spec.names.listKind", listKind, "kind and listKind may not be the same"));
  }
  for (const [i, name] of shortNames.entries()) label(name, `spec.names.shortNames[${i}]`);
  for (const [i, name] of categories.entries()) label(name, `spec.names.categories[${i}]`);
}

export function validateDefinitionUpdate(
  next: CustomResourceDefinition,
  prev: CustomResourceDefinition,
): FieldError[] {
  const errors = validateDefinition(next, prev);
  // Names are immutable once the CRD is established.
  if (conditionHolds(prev.status.conditions, "Established")) {
    immutable(next.spec.group, prev.spec.group, "spec.group", errors);
    immutable(next.spec.scope, prev.spec.scope, "spec.scope", errors);
    immutable(next.spec.names?.kind, prev.spec.names.kind, "spec.names.kind", errors);
    immutable(next.spec.names?.plural, prev.spec.names.plural, "spec.names.plural", errors);
  }
  for (const [i, name] of (next.status.storedVersions ?? []).entries()) {
    if (next.spec.versions?.some((version) => version.name === name)) continue;
    errors.push(
      invalid(
        `status.storedVersions[${i}]`,
        name,
        `missing from spec.versions; ${name} was previously a storage version, and must ` +
          `remain in spec.versions until a storage migration ensures no data remains ` +
          `persisted in ${name} and removes ${name} from status.storedVersions`,
      ),
    );
  }
  return errors;
}
