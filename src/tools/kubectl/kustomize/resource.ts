import { firstPart } from "../../../shared/text/path";
import { isRecord } from "../../../shared/data/record";
import { findKind } from "../../../kubernetes/api/registry";

export type Dict = Record<string, unknown>;

export const isText = (value: unknown): value is string => typeof value === "string";
export const textOf = (value: unknown): string => (isText(value) ? value : "");

/** Converts a YAML scalar to a string, including unquoted numbers and booleans. */
export const scalarText = (value: unknown): string =>
  typeof value === "number" || typeof value === "boolean" ? String(value) : textOf(value);

/** An object and its build metadata. */
export interface Resource {
  object: Dict;
  /** Previous names, oldest first, which references may still use. */
  readonly names: string[];
  /** Whether the name gets a content hash suffix. */
  readonly hashed: boolean;
}

/** Returns a nested map, creating it if it is missing. */
export function member(object: Dict, key: string): Dict {
  const found = object[key];
  if (isRecord(found)) return found;
  const made: Dict = {};
  object[key] = made;
  return made;
}

export const metadataOf = ({ object }: Resource): Dict => member(object, "metadata");
export const nameOf = (resource: Resource): string => textOf(metadataOf(resource)["name"]);
export const namespaceOf = (resource: Resource): string => textOf(metadataOf(resource)["namespace"]);
export const kindOf = ({ object }: Resource): string => textOf(object["kind"]);

export function groupOf({ object }: Resource): string {
  const version = textOf(object["apiVersion"]);
  return version.includes("/") ? firstPart(version) : "";
}

export const versionOf = ({ object }: Resource): string => textOf(object["apiVersion"]).replace(/^.*\//, "");

/** Whether the kind is namespaced. Unknown kinds are assumed to be. */
export const isNamespaced = ({ object }: Resource): boolean =>
  findKind(textOf(object["apiVersion"]), textOf(object["kind"]))?.namespaced ?? true;

export function rename(resource: Resource, name: string): void {
  const before = nameOf(resource);
  if (before === name) return;
  resource.names.push(before);
  metadataOf(resource)["name"] = name;
}

/** Whether `name` is the resource's current name or a previous one. */
export const isCalled = (resource: Resource, name: string): boolean =>
  nameOf(resource) === name || resource.names.includes(name);

/** Formats the resource ID for messages: `Deployment.v1.apps/web.[noNs]`. */
export function idOf(resource: Resource): string {
  const type = `${kindOf(resource)}.${versionOf(resource) || "[noVer]"}.${groupOf(resource) || "[noGrp]"}`;
  return `${type}/${nameOf(resource)}.${namespaceOf(resource) || "[noNs]"}`;
}
