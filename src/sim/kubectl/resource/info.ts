/** Objects that a command works on, with the kind as the server serves it (cli-runtime `resource.Info`). */
import type { ObjectRef } from "../../userland/io";
import { fail } from "../cli/failure";
import type { Query, Rest } from "../rest/client";
import { groupVersion, type ResourceInfo } from "../rest/discovery";
import type { Task } from "../../kernel/task";

/** An object of unknown kind, as it came from the server or a file. Never changed in place. */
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
  /** What the server or the file has: an object, a Table; undefined while nobody has looked. */
  readonly object: AnyObject | undefined;
  /** The file it comes from, `STDIN`, or `""`. */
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

/** Reads the object that an info stands for. */
export function* getObject(rest: Rest, info: Info, subresource = "", query: Query = {}): Task<AnyObject> {
  return yield* rest.get<AnyObject>(pathOf(info.mapping, info.namespace, info.name, subresource), query);
}

/**
 * Makes an object. It may have been read from a cluster before, so it goes without the version that it had there
 * (cli-runtime `pkg/resource/helper.go`).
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

/** What a line about an object refers to. */
export function refOf(info: Pick<Info, "mapping" | "namespace" | "name">): ObjectRef {
  const { group, resource, namespaced } = info.mapping;
  return { group, resource, namespace: namespaced ? info.namespace : "", name: info.name };
}

/** `pod`, `deployment.apps`: how a kind is named in output. */
export function kindName(mapping: Pick<ResourceInfo, "group" | "kind">): string {
  const kind = mapping.kind.toLowerCase();
  return mapping.group === "" ? kind : `${kind}.${mapping.group}`;
}

/** Go's `%v` of a GroupVersionResource: `/v1, Resource=pods`. */
export function gvrText(mapping: ResourceInfo): string {
  return `${mapping.group}/${mapping.version}, Resource=${mapping.resource}`;
}
