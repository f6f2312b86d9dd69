/** Validates the arguments of `k8s` methods. */
import { isRecord, textIn } from "../../shared/data/record";
import { isApiObject } from "../../kubernetes/api/objects/meta";
import type { ApiObject } from "../../kubernetes/api/types";

/** Thrown in the user's code as a TypeError. */
export class ArgumentError extends Error {}

function expected(description: string, value: unknown): ArgumentError {
  // JSON turns an undefined argument into null.
  const got = value === undefined || value === null ? "undefined" : JSON.stringify(value);
  return new ArgumentError(`expected ${description}, got ${got.length > 60 ? `${got.slice(0, 60)}…` : got}`);
}

export function textArgument(value: unknown, description: string): string {
  if (typeof value !== "string" || value === "") throw expected(description, value);
  return value;
}

/** A name or namespace that becomes part of a request's path. */
export function pathSegment(value: unknown, description: string): string {
  const text = textArgument(value, description);
  if (/[/%?#]|^\.\.?$/.test(text)) throw expected(`a valid ${description}`, value);
  return text;
}

export function recordArgument(value: unknown, description: string): Record<string, unknown> {
  if (!isRecord(value)) throw expected(description, value);
  return value;
}

export function optionsArgument(value: unknown, known: readonly string[]): Record<string, unknown> {
  const shape = `{ ${known.join(", ")} }`;
  const options = recordArgument(value ?? {}, `the options ${shape}`);
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new ArgumentError(`unknown option "${unknown}"; the options are ${shape}`);
  return options;
}

export function objectArgument(value: unknown): ApiObject {
  if (isApiObject(value) && textIn(value, "kind") !== "") return value;
  throw expected("an object with kind and metadata", value);
}

export function ownerArgument(value: unknown): ApiObject {
  if (isApiObject(value) && textIn(value.metadata, "uid") !== "") return value;
  throw expected("an owner with metadata.uid, as k8s.get returns it", value);
}
