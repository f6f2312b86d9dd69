/** Pairs an object with its REST mapping (cli-runtime `resource.Info`). */
import type { ObjectRef } from "../../../machine/userland/io";
import { fail } from "../cli/failure";
import type { Query, Rest } from "../rest/client";
import { groupVersion, type ResourceInfo } from "../rest/discovery";
import type { Task } from "../../../machine/kernel/task";

/** An immutable, unstructured object from the server or a file. */
export interface AnyObject {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata?: AnyMeta;
  readonly [field: string]: unknown;
}

export interface AnyMeta {
  readonly name?: string;
  readonly generateName?: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly creationTimestamp?: string;
  readonly deletionTimestamp?: string;
  readonly generation?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly {
    readonly apiVersion: string;
    readonly kind: string;
    readonly name: string;
    readonly uid: string;
    readonly controller?: boolean;
  }[];
  readonly [field: string]: unknown;
}

export interface Info {
  readonly mapping: ResourceInfo;
  /** `""` for cluster-scoped kinds, and for lists of all namespaces. */
  readonly namespace: string;
  readonly name: string;
  /** The object or Table, or undefined if it has not been fetched. */
  readonly object: AnyObject | undefined;
  /** The source file name, `STDIN`, or `""`. */
  readonly source: string;
}

/** The error for an object without a name. */
export const NAMELESS = "resource name may not be empty";

/** Path of a collection or an object. @throws Failure for an object without a name */
export function pathOf(
  mapping: ResourceInfo,
  namespace: string,
  name?: string,
  subresource?: string,
): string {
  let path = mapping.group === "" ? `/api/${mapping.version}` : `/apis/${groupVersion(mapping)}`;
  if (mapping.namespaced && namespace !== "") path += `/namespaces/${namespace}`;
  path += `/${mapping.resource}`;
  if (name === "") throw fail(NAMELESS);
  if (name !== undefined) path += `/${encodeURIComponent(name).replaceAll("%3A", ":")}`;
  return subresource === undefined || subresource === "" ? path : `${path}/${subresource}`;
}

/** Fetches the object identified by `info`. */
export function* getObject(rest: Rest, info: Info, subresource = "", query: Query = {}): Task<AnyObject> {
  return yield* rest.get<AnyObject>(pathOf(info.mapping, info.namespace, info.name, subresource), query);
}

/**
 * Creates an object, clearing its resourceVersion in case it was exported from a cluster (cli-runtime
 * `pkg/resource/helper.go`).
 */
export function* createObject(
  rest: Rest,
  { mapping, namespace }: Pick<Info, "mapping" | "namespace">,
  object: AnyObject,
  query: Query,
): Task<AnyObject> {
  const { resourceVersion: _, ...metadata } = object.metadata ?? {};
  const body = object.metadata === undefined ? object : { ...object, metadata };
  return yield* rest.call<AnyObject>("POST", pathOf(mapping, namespace), { query, body });
}

/** Builds the object reference attached to an output line. */
export function refOf(info: Pick<Info, "mapping" | "namespace" | "name">): ObjectRef {
  const { group, resource, namespaced } = info.mapping;
  return { group, resource, namespace: namespaced ? info.namespace : "", name: info.name };
}

/** Formats a kind for output, such as `pod` or `deployment.apps`. */
export function kindName(mapping: Pick<ResourceInfo, "group" | "kind">): string {
  const kind = mapping.kind.toLowerCase();
  return mapping.group === "" ? kind : `${kind}.${mapping.group}`;
}

/** Go's `%v` of a GroupVersionResource: `/v1, Resource=pods`. */
export function gvrText(mapping: ResourceInfo): string {
  return `${mapping.group}/${mapping.version}, Resource=${mapping.resource}`;
}
