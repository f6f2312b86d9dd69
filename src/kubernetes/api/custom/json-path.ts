/** The JSONPath expressions in a CRD, which have no braces. */
import { isRecord } from "../../../shared/data/record";
import { findPath } from "../jsonpath/evaluate";
import { parsePath, PathError, type PathNode } from "../jsonpath/parse";

export type JsonPath = readonly PathNode[];

function unlessInvalid<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof PathError) return undefined;
    throw error;
  }
}

/** Parses a path such as `.status.conditions[?(@.type=="Ready")].status`; undefined if invalid. */
export function parseJsonPath(text: string): JsonPath | undefined {
  // The API server stores a path with a key in double quotes, although client-go cannot parse it.
  const quoted = text.replaceAll(/\["([^"']*)"\]/g, "['$1']");
  const [expression] = unlessInvalid(() => parsePath(`{${quoted}}`)) ?? [];
  return expression?.type === "list" ? expression.nodes : undefined;
}

/** Returns all matches in order. Missing fields are skipped, and a path that does not fit the data matches nothing. */
export const findAll = (nodes: JsonPath, root: unknown): unknown[] =>
  unlessInvalid(() => findPath([{ type: "list", nodes }], root, { allowMissingKeys: true })[0]) ?? [];

/** Returns a copy of `root` with a value set at a field path. */
export function withValue<T>(root: T, path: JsonPath, value: unknown): T {
  const [step, ...rest] = path;
  if (step === undefined) return value as T;
  if (step.type !== "field") return root;
  const record: Readonly<Record<string, unknown>> = isRecord(root) ? root : {};
  return { ...record, [step.name]: withValue(record[step.name], rest, value) } as T;
}
