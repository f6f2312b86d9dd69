/** Decodes YAML into a Go struct, like `sigs.k8s.io/yaml`: a number can become a string, and other types must match. */
import { goText, inspectYaml } from "../kit/api";
import { compareText, err, isRecord, ok, type Result } from "../kit/shared";

export interface Struct {
  /** Go's name for the type: `v2.Metadata`. */
  readonly type: string;
  readonly fields: Readonly<Record<string, Shape>>;
}

type Collection = { readonly type: string } & ({ readonly list: Shape } | { readonly map: Shape });
export type Shape = "any" | "bool" | "string" | Collection | Struct;

export const STRINGS: Shape = { type: "[]string", list: "string" };
export const STRING_MAP: Shape = { type: "map[string]string", map: "string" };

/** The name of a decoded value's type in Go's errors. */
export const jsonType = (value: unknown): string =>
  Array.isArray(value) ? "array" : typeof value === "boolean" ? "bool" : typeof value;

/** Go's name for the type of a value among `.Values`. */
export function goTypeOf(value: unknown): string {
  if (value === null) return "nil";
  if (typeof value === "object") return Array.isArray(value) ? "[]interface {}" : "map[string]interface {}";
  return typeof value === "number" ? "float64" : typeof value === "bigint" ? "int64" : jsonType(value);
}

export const JSON_ERROR = "error unmarshaling JSON: while decoding JSON: ";

class Mismatch extends Error {}

interface Place {
  /** The innermost struct, without its package. An anonymous one has no name. */
  readonly struct: string;
  readonly path: readonly string[];
  readonly isStrict: boolean;
}

function decode(value: unknown, shape: Shape, place: Place): unknown {
  if (value === null || shape === "any") return value;
  if (shape === "string" && typeof value !== "object") return goText(value);
  if (shape === "bool" && typeof value === "boolean") return value;
  if (typeof shape !== "string") {
    if ("list" in shape && Array.isArray(value)) return value.map((item) => decode(item, shape.list, place));
    if ("map" in shape && isRecord(value))
      return Object.fromEntries(
        Object.entries(value).map(([key, one]) => [key, decode(one, shape.map, place)]),
      );
    if ("fields" in shape && isRecord(value)) return decodeFields(value, shape, place);
  }
  const target =
    place.path.length === 0 ? "value" : `struct field ${[place.struct, ...place.path].join(".")}`;
  const type = typeof shape === "string" ? shape : shape.type;
  throw new Mismatch(`cannot unmarshal ${jsonType(value)} into Go ${target} of type ${type}`);
}

/** Keys match in any case. Unknown and empty ones are left out. */
function decodeFields(
  value: Record<string, unknown>,
  { type, fields }: Struct,
  { path, isStrict }: Place,
): Record<string, unknown> {
  const struct = /^\w+\.(\w+)$/.exec(type)?.[1] ?? "";
  const made: Record<string, unknown> = {};
  for (const [key, member] of Object.entries(value).sort(([a], [b]) => compareText(a, b))) {
    const [name, shape] =
      Object.entries(fields).find(([one]) => one.toLowerCase() === key.toLowerCase()) ?? [];
    if (name !== undefined && shape !== undefined) {
      if (member !== null) made[name] = decode(member, shape, { struct, path: [...path, name], isStrict });
    } else if (isStrict) throw new Mismatch(`unknown field "${key}"`);
  }
  return made;
}

export interface Decoded {
  /** The document as it was written; null if it is empty. */
  readonly document: unknown;
  readonly fields: Record<string, unknown>;
}

/** @param isStrict an unknown field is an error */
export function readStruct(text: string, shape: Shape, isStrict = false): Result<Decoded, string> {
  const { read } = inspectYaml(text, true);
  if (!read.ok) return err(`error converting YAML to JSON: ${read.error}`);
  const document = read.value ?? null;
  try {
    const fields = decode(document, shape, { struct: "", path: [], isStrict });
    return ok({ document, fields: isRecord(fields) ? fields : {} });
  } catch (e) {
    if (e instanceof Mismatch) return err(`${JSON_ERROR}json: ${e.message}`);
    throw e;
  }
}
