/**
 * OpenAPI documents per group version, and their index (kube-openapi `pkg/handler3`). Built on demand from the
 * resource list and cached until it changes.
 */
import { digest } from "../../api/notation/digest";
import type { ResourceDefinition } from "../../api/resource";
import { descriptions } from "../../api/schema/descriptions";
import { componentSchemas, kindSchemas, type Json } from "../../api/schema/openapi";
import { groupsOf, resourcesOf } from "../discovery/groups";
import { customSchemaName, customSchemas } from "./custom";
import { builtInSchema, pathsOf, type SchemaOf } from "./paths";

/** Schemas shared by all groups. */
const SHARED = ["DeleteOptions", "Patch", "Status", "WatchEvent", "APIResourceList"].map(
  (name) => `io.k8s.apimachinery.pkg.apis.meta.v1.${name}`,
);

export interface DocumentSet {
  /** The `/openapi/v3` index. */
  readonly index: Json;
  /** The hash of a document by its path below `/openapi/v3/`. */
  readonly hashes: ReadonlyMap<string, string>;
  document(path: string): Json | undefined;
}

interface Kept {
  readonly version: string;
  readonly set: DocumentSet;
}

const known = new WeakMap<readonly ResourceDefinition[], Kept>();

/** Returns the OpenAPI documents for a resource list and server version. */
export function openApiDocuments(resources: readonly ResourceDefinition[], version: string): DocumentSet {
  const kept = known.get(resources);
  if (kept !== undefined && kept.version === version) return kept.set;
  const set = documentSet(resources, version);
  known.set(resources, { version, set });
  return set;
}

function documentSet(resources: readonly ResourceDefinition[], version: string): DocumentSet {
  const parts = new Map<string, readonly ResourceDefinition[]>();
  for (const { group, versions } of groupsOf(resources)) {
    for (const served of versions) {
      const path = group === "" ? `api/${served}` : `apis/${group}/${served}`;
      parts.set(path, resourcesOf(resources, group, served));
    }
  }
  const hashes = new Map([...parts].map(([path, defs]) => [path, hashOf(defs, version)]));
  const links = [...hashes].map(([path, hash]) => [
    path,
    { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` },
  ]);
  const made = new Map<string, Json>();
  return {
    index: { paths: Object.fromEntries(links) },
    hashes,
    document(path) {
      const defs = parts.get(path);
      if (defs === undefined) return undefined;
      const document = made.get(path) ?? documentOf(defs, version);
      made.set(path, document);
      return document;
    },
  };
}

/** Hashes the inputs of a document. */
function hashOf(defs: readonly ResourceDefinition[], version: string): string {
  const described = Object.keys(descriptions.get()).length;
  const facts = defs.map((def) => [
    def.apiVersion,
    def.kind,
    def.resource,
    def.namespaced,
    def.verbs,
    def.subresources,
    def.openAPISchema,
  ]);
  return digest(JSON.stringify([facts, described, version]));
}

function documentOf(defs: readonly ResourceDefinition[], version: string): Json {
  const custom = new Map<string, string>();
  for (const def of defs) {
    if (def.openAPISchema === undefined) continue;
    for (const kind of [def.kind, `${def.kind}List`]) {
      custom.set(`${def.group} ${def.version} ${kind}`, customSchemaName({ ...def, kind }));
    }
  }
  const schemaOf: SchemaOf = (kind) =>
    custom.get(`${kind.group} ${kind.version} ${kind.kind}`) ?? builtInSchema(kind);
  const paths: Record<string, Json> = {};
  for (const def of defs) Object.assign(paths, pathsOf(def, schemaOf));
  const info = { title: "Kubernetes", version };
  return { openapi: "3.0.0", info, paths, components: { schemas: schemasOf(defs) } };
}

function schemasOf(defs: readonly ResourceDefinition[]): Json {
  const roots = [...SHARED];
  const own: Record<string, Json> = {};
  for (const def of defs) {
    if (def.openAPISchema !== undefined) {
      Object.assign(own, customSchemas(def, def.openAPISchema));
      continue;
    }
    roots.push(...kindSchemas(def.apiVersion, def.kind));
    for (const sub of Object.values(def.subresources)) {
      const { group, version, kind } = { ...def, ...sub };
      roots.push(...kindSchemas(group === "" ? version : `${group}/${version}`, kind));
    }
  }
  if (Object.keys(own).length > 0) roots.push(...META_OF_CUSTOM);
  return { ...componentSchemas(roots), ...own };
}

const META_OF_CUSTOM = ["ObjectMeta", "ListMeta"].map(
  (name) => `io.k8s.apimachinery.pkg.apis.meta.v1.${name}`,
);
