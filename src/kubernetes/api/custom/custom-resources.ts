/**
 * Builds resource definitions for each version of a CRD (apiextensions-apiserver `pkg/registry/customresource`,
 * `pkg/apiserver/customresource_handler.go`).
 *
 * With conversion `None`, versions share storage and differ in `apiVersion`, schema and columns. Each version has two
 * definitions: the served one, and its hub, which holds the strategy. With a conversion webhook, requests use only the
 * hub (`apiserver/registry/conversion`).
 */
import { cel } from "../cel/slot";
import { deepEqual } from "../../../shared/data/deep-equal";
import { invalid, type FieldError } from "../field-error";
import { isUnqualified, UNQUALIFIED } from "../validation/object-meta";
import { defineResource } from "../resource";
import type { ResourceDefinition, ScaleAccess, Strategy, Subresource } from "../resource";
import type { StructShape } from "../schema/shape";
import { SCALE, STATUS } from "../requests/subresources";
import type { ApiObject, CustomResourceDefinition } from "../types";
import { columnsOf } from "./columns";
import { withDefaults } from "./defaults";
import { findAll, parseJsonPath, withValue } from "./json-path";
import { pruneObject } from "./prune";
import type { Schema } from "./schema";
import { customShape } from "./shape";
import { validateValue } from "./validate";

type Spec = CustomResourceDefinition["spec"];
export type Version = Spec["versions"][number];
export type ConversionWebhook = NonNullable<NonNullable<Spec["conversion"]>["webhook"]>;
type Whole = ApiObject & { status?: unknown };

/** The CRD-specific parts of a resource definition. */
export interface CustomKind {
  /** Name of the CustomResourceDefinition. */
  readonly crd: string;
  readonly schema: Schema;
  /** Returns the object without unknown fields, and the pruned paths. */
  prune(
    object: ApiObject,
    keepsNulls: boolean,
  ): { readonly object: ApiObject; readonly unknown: readonly string[] };
  /** The shape used for field ownership. */
  readonly shape: StructShape;
  /** False once the definition is being deleted. */
  readonly accepts: boolean;
  /** Undefined for the `None` conversion strategy. */
  readonly conversion?: {
    readonly webhook: ConversionWebhook;
    /** The `apiVersion` in which objects are written to etcd. */
    readonly stored: string;
    /** Prunes and defaults a webhook's output for its version. */
    readonly fitted: (object: ApiObject) => ApiObject;
  };
}

const EVERYTHING: Schema = { type: "object", "x-kubernetes-preserve-unknown-fields": true };

export function schemaOf(version: Version): Schema {
  return (version.schema?.openAPIV3Schema ?? EVERYTHING) as Schema;
}

/** Returns a definition per served version, storage version first; empty until the names are accepted. */
export function customResources(crd: CustomResourceDefinition): ResourceDefinition[] {
  const { versions } = crd.spec;
  const served = versions.filter((version) => version.served);
  const stored = versions.find((version) => version.storage) ?? versions[0];
  if (stored === undefined) return [];
  served.sort((a, b) => Number(b === stored) - Number(a === stored));
  return served.map((version) => customResource(crd, version, `${crd.spec.group}/${stored.name}`));
}

function customResource(
  crd: CustomResourceDefinition,
  version: Version,
  storedVersion: string,
): ResourceDefinition {
  const schema = schemaOf(version);
  const hub = hubOf(crd, version, schema);
  const own = hub.apiVersion;
  return {
    ...hub,
    conversion: {
      hubGroup: hub.group,
      hub,
      toHub: (obj) => (obj.apiVersion === storedVersion ? obj : { ...obj, apiVersion: storedVersion }),
      fromHub: (obj) => (obj.apiVersion === own ? obj : { ...obj, apiVersion: own }),
    },
  };
}

function hubOf(crd: CustomResourceDefinition, version: Version, schema: Schema): ResourceDefinition {
  const { group, names, scope } = crd.spec;
  const hasStatus = version.subresources?.status !== undefined;
  const scale = scaleOf(version);
  const subresources: Record<string, Subresource> = {};
  if (hasStatus) subresources["status"] = STATUS;
  if (scale !== undefined) subresources["scale"] = SCALE;
  const base = defineResource<ApiObject>({
    group,
    version: version.name,
    kind: names.kind,
    resource: names.plural,
    singular: names.singular ?? names.kind.toLowerCase(),
    shortNames: names.shortNames ?? [],
    categories: names.categories ?? [],
    namespaced: scope === "Namespaced",
    storagePrefix: `/registry/${group}/${names.plural}`,
    subresources,
    ...(scale === undefined ? {} : { scale }),
    fields: fieldsOf(version),
    columns: columnsOf(version),
    ...deprecationOf(crd, version),
  });
  const custom: CustomKind = {
    crd: crd.metadata.name,
    schema,
    shape: customShape(schema, names.kind, version.name),
    prune: (object, keepsNulls) => pruneObject(object, schema, keepsNulls),
    accepts: crd.metadata.deletionTimestamp === undefined,
    ...conversionOf(crd.spec),
  };
  return {
    ...base,
    hasStatus,
    custom,
    openAPISchema: { ...schema },
    ...strategyOf(base, schema, hasStatus),
  };
}

function conversionOf({ conversion, group, versions }: Spec): Pick<CustomKind, "conversion"> {
  if (conversion?.strategy !== "Webhook" || conversion.webhook === undefined) return {};
  const fitted = (object: ApiObject): ApiObject => {
    const version = versions.find(({ name }) => object.apiVersion === `${group}/${name}`);
    const schema = version === undefined ? EVERYTHING : schemaOf(version);
    return withDefaults(pruneObject(object, schema, false).object, schema) as ApiObject;
  };
  const stored = `${group}/${versions.find(({ storage }) => storage)?.name}`;
  return { conversion: { webhook: conversion.webhook, stored, fitted } };
}

/** The warning for requests to a version that the CRD marks as deprecated. */
function deprecationOf({ spec }: CustomResourceDefinition, version: Version): { deprecation?: string } {
  if (version.deprecated !== true) return {};
  const text = `${spec.group}/${version.name} ${spec.names.kind} is deprecated`;
  return { deprecation: version.deprecationWarning ?? text };
}

/** Error types that prevent CEL rules from running (`hasBlockingErr`). */
const BLOCKING = /NotSupported|Required|TooLong|TooMany|TypeInvalid/;
const NOT_CHECKED =
  "some validation rules were not checked because the object was invalid; " +
  "correct the existing errors to complete validation";

function strategyOf(
  base: ResourceDefinition,
  schema: Schema,
  hasStatus: boolean,
): Omit<Strategy<ApiObject>, "gracefulDelete"> {
  const ruled = hasRules(schema);
  const ofMeta = (errors: readonly FieldError[]): FieldError[] =>
    errors.filter(({ message }) => !message.includes(UNQUALIFIED));
  /** Runs schema validation, then CEL rules unless there is a blocking error. */
  const byContent = (next: ApiObject, prev?: ApiObject): FieldError[] => {
    const errors = validateValue(next, schema, "");
    if (!ruled) return errors;
    if (errors.some(({ type }) => BLOCKING.test(type)))
      return [...errors, invalid("<nil>", null, NOT_CHECKED)];
    return [...errors, ...cel.get().ruleErrors(next, prev, schema)];
  };
  return {
    applyDefaults: (obj) => withDefaults(obj, schema) as ApiObject,
    prepareForCreate(obj) {
      const made: Whole = { ...obj, metadata: { ...obj.metadata, generation: 1 } };
      if (!hasStatus) return made;
      delete made.status;
      // Upstream reapplies defaults on every read.
      return withDefaults(made, schema) as ApiObject;
    },
    prepareForUpdate(next, prev) {
      const made = base.prepareForUpdate(next, prev) as Whole;
      if (hasStatus) setStatus(made, (prev as Whole).status);
      if (sameContent(made, prev)) return made;
      return { ...made, metadata: { ...made.metadata, generation: (prev.metadata.generation ?? 0) + 1 } };
    },
    prepareForStatusUpdate(next, prev) {
      const made: Whole = { ...prev, metadata: { ...prev.metadata } };
      const { managedFields } = next.metadata;
      if (managedFields !== undefined) made.metadata.managedFields = managedFields;
      setStatus(made, (next as Whole).status);
      return made;
    },
    validateCreate: (obj) => [...ofMeta(base.validateCreate(obj)), ...byContent(obj)],
    validateUpdate: (next, prev) => [...ofMeta(base.validateUpdate(next, prev)), ...byContent(next, prev)],
    validateStatusUpdate: (next, prev) => [
      ...ofMeta(base.validateStatusUpdate(next, prev)),
      ...byContent(next, prev),
    ],
    warnings: ({ metadata: { finalizers = [] } }, prev) =>
      finalizers
        .filter((one) => isUnqualified(one) && prev?.metadata.finalizers?.includes(one) !== true)
        .map(
          (one) =>
            `metadata.finalizers: ${JSON.stringify(one)}: prefer a domain-qualified finalizer name ` +
            "including a path (/) to avoid accidental conflicts with other finalizer writers",
        ),
  };
}

/** Whether the schema contains `x-kubernetes-validations`. */
const hasRules = (schema: Schema): boolean => JSON.stringify(schema).includes('"x-kubernetes-validations"');

function setStatus(obj: Whole, status: unknown): void {
  if (status === undefined) delete obj.status;
  else obj.status = status;
}

/** Whether two objects are equal in all fields that affect the generation. */
function sameContent(a: ApiObject, b: ApiObject): boolean {
  const content = ({ metadata: _meta, apiVersion: _version, ...rest }: ApiObject): unknown => rest;
  return deepEqual(content(a), content(b));
}

function fieldsOf({ selectableFields }: Version): Record<string, (obj: ApiObject) => string> {
  const fields: Record<string, (obj: ApiObject) => string> = {};
  for (const { jsonPath } of selectableFields ?? []) {
    const path = parseJsonPath(jsonPath) ?? [];
    fields[jsonPath.replace(/^\./u, "")] = (obj) => textOf(findAll(path, obj)[0]);
  }
  return fields;
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : value === undefined ? "" : JSON.stringify(value);
}

function scaleOf({ subresources }: Version): ScaleAccess<ApiObject> | undefined {
  const scale = subresources?.scale;
  if (scale === undefined) return undefined;
  const spec = parseJsonPath(scale.specReplicasPath) ?? [];
  const status = parseJsonPath(scale.statusReplicasPath) ?? [];
  const selector = scale.labelSelectorPath === undefined ? undefined : parseJsonPath(scale.labelSelectorPath);
  const count = (value: unknown): number => (typeof value === "number" ? value : 0);
  return {
    specReplicas: (obj) => count(findAll(spec, obj)[0]),
    statusReplicas: (obj) => count(findAll(status, obj)[0]),
    selector: (obj) => (selector === undefined ? "" : textOf(findAll(selector, obj)[0])),
    withReplicas: (obj, replicas) => withValue(obj, spec, replicas),
  };
}
