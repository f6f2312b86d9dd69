import { firstPart } from "../../../shared/text/path";
import { isRecord } from "../../../shared/data/record";
import { findKind } from "../../api/registry";

export type Dict = Record<string, unknown>;

export const isText = (value: unknown): value is string => typeof value === "string";
export const textOf = (value: unknown): string => (isText(value) ? value : "");

/** A text, or a number that somebody wrote without quotes. */
export const scalarText = (value: unknown): string =>
  typeof value === "number" || typeof value === "boolean" ? String(value) : textOf(value);

/** An object on its way through kustomizations. */
export interface Resource {
  object: Dict;
  /** Names that it had before, the oldest first: others may still call it so. */
  readonly names: string[];
  /** Generated: its name ends with a hash of what is in it. */
  readonly hashed: boolean;
}

/** The member of an object, made when it is missing. */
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

/** Does an object of this kind lie in a namespace? Kinds that nobody knows do. */
export const isNamespaced = ({ object }: Resource): boolean =>
  findKind(textOf(object["apiVersion"]), textOf(object["kind"]))?.namespaced ?? true;

export function rename(resource: Resource, name: string): void {
  const before = nameOf(resource);
  if (before === name) return;
  resource.names.push(before);
  metadataOf(resource)["name"] = name;
}

/** Is it called so, or was it? */
export const isCalled = (resource: Resource, name: string): boolean =>
  nameOf(resource) === name || resource.names.includes(name);

/** As messages name it: `Deployment.v1.apps/web.[noNs]`. */
export function idOf(resource: Resource): string {
  const type = `${kindOf(resource)}.${versionOf(resource) || "[noVer]"}.${groupOf(resource) || "[noGrp]"}`;
  return `${type}/${nameOf(resource)}.${namespaceOf(resource) || "[noNs]"}`;
}
