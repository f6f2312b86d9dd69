/**
 * Guards against cyclic maps, which templates can build with `set`. Real charts do this, so only traversing such a map
 * is an error.
 */
import { lengthOf, spend } from "../../../../shared/programs/work-budget";
import { isGoMap } from "../../../../kubernetes/api/notation/go-float";
import { goText } from "../../../../kubernetes/api/notation/go-text";
import { TemplateError } from "./parse";

const MAX_DEPTH = 200;
const MAX_PARTS = 1_000_000;

/** Returns an error message if the value cannot be fully traversed, and otherwise undefined. */
export function whyEndless(value: unknown): string | undefined {
  if (typeof value !== "object") {
    spend(4 + lengthOf(value));
    return undefined;
  }
  const above = new Set<unknown>();
  let left = MAX_PARTS;
  const visit = (one: unknown): string | undefined => {
    spend(16 + lengthOf(one));
    if (--left < 0 || above.size > MAX_DEPTH) return "the value is too large";
    if (!Array.isArray(one) && !isGoMap(one)) return undefined;
    if (above.has(one)) return "encountered a cycle: a map holds itself";
    above.add(one);
    if (!Array.isArray(one)) for (const key of Object.keys(one)) spend(key.length);
    for (const part of Object.values(one)) {
      const why = visit(part);
      if (why !== undefined) return why;
    }
    above.delete(one);
    return undefined;
  };
  return visit(value);
}

/** @throws TemplateError if traversing the value would not terminate */
export function finite<T>(value: T): T {
  const why = whyEndless(value);
  if (why !== undefined) throw new TemplateError(why);
  return value;
}

/** Formats a value like Go's `%v`. @throws TemplateError if it is cyclic */
export const finiteText = (value: unknown): string => goText(finite(value));
