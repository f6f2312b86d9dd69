/**
 * The diff appended to the error for a rejected update. Upstream diffs whole Go structs; this lists only the
 * differing members, in the same format.
 */
import { own } from "../../../shared/data/own";
import { isRecord } from "../../../shared/data/record";
import { deepEqual } from "../../../shared/data/deep-equal";
import type { Shape } from "../schema/shape";
import { shapeOf } from "../schema/shapes";

/** Converts a JSON field name to its Go name. */
const inGo = (name: string): string =>
  name.replace(/^(?:api|csi|dns|fs|grpc|http|nfs|os|tcp|tty)(?![a-z])|^./, (start) => start.toUpperCase());

const isNested = (value: unknown): value is object => isRecord(value) || Array.isArray(value);
const membersOf = (value: unknown): ReadonlyMap<string, unknown> =>
  new Map(isNested(value) ? Object.entries(value) : []);

function compare(
  before: unknown,
  after: unknown,
  shape: Shape | undefined,
  head: string,
  lines: string[],
): void {
  if (deepEqual(before, after)) return;
  const nested = after ?? before;
  if (typeof shape !== "object" || !isNested(nested)) {
    if (before !== undefined) lines.push(`-${head}${JSON.stringify(before)}`);
    if (after !== undefined) lines.push(`+${head}${JSON.stringify(after)}`);
    return;
  }
  const sign = before === undefined ? "+" : after === undefined ? "-" : " ";
  const indent = " ".repeat(head.length - head.trimStart().length);
  const [old, next] = [membersOf(before), membersOf(after)];
  lines.push(`${sign}${head}${"list" in shape ? "[" : "{"}`);
  for (const key of new Set([...old.keys(), ...next.keys()])) {
    const inner = "list" in shape ? shape.list : "map" in shape ? shape.map : own(shape.fields, key);
    const name = "list" in shape ? "" : `${JSON.stringify("map" in shape ? key : inGo(key))}: `;
    const [was, is] = [old.get(key), next.get(key)];
    // Keep the name as context, to identify the container or variable.
    if (key === "name" && was === is) lines.push(` ${indent} ${name}${JSON.stringify(is)}`);
    compare(was, is, inner, `${indent} ${name}`, lines);
  }
  lines.push(`${sign}${indent}${"list" in shape ? "]" : "}"}`);
}

/** @param kind the core kind whose specs are compared */
export function formatUpdateDiff(kind: string, before: object, after: object): string {
  const lines: string[] = [];
  compare(before, after, shapeOf("v1", kind)?.fields["spec"], "", lines);
  return `\n${lines.join("\n")}\n`;
}
