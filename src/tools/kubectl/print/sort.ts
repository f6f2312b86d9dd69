/** `--sort-by` (kubectl `pkg/cmd/get/sorter.go`). */
import { goType } from "../../../kubernetes/api/notation/go-text";
import { compareText } from "../../../shared/text/compare";
import { compareQuantities, quantityProblem } from "../../../kubernetes/api/notation/quantity";
import { fail } from "../cli/failure";
import { goQuote } from "../cli/quote";
import { goSort } from "./go-sort";
import { findPath } from "../../../kubernetes/api/jsonpath/evaluate";
import { relaxedPath } from "./jsonpath";
import { parsePath, PathError } from "../../../kubernetes/api/jsonpath/parse";

/**
 * Sorts items by a field of their objects.
 * @throws Failure if the path is invalid, no object has the field, or its type is not sortable
 */
export function sortBy<T>(items: readonly T[], path: string, objectOf: (item: T) => unknown): T[] {
  const expression = checkedPath(path);
  const keyed = items.map((item) => ({ thing: item, key: keyOf(objectOf(item), expression) }));
  if (items.length > 0 && keyed.every(({ key }) => key === undefined)) {
    throw fail(`couldn't find any field with path ${goQuote(expression)} in the list of objects`);
  }
  return goSort(keyed, (a, b) => isLess(a.key, b.key)).map(({ thing }) => thing);
}

function checkedPath(path: string): string {
  try {
    const expression = relaxedPath(path);
    parsePath(expression);
    return expression;
  } catch (e) {
    if (e instanceof PathError) throw fail(e.message);
    throw e;
  }
}

function keyOf(object: unknown, expression: string): unknown {
  try {
    return findPath(expression, object, { allowMissingKeys: true })[0]?.[0];
  } catch (e) {
    if (e instanceof PathError) throw fail(e.message);
    throw e;
  }
}

/** A missing value sorts first, even before another missing value, which reverses the order of such objects. */
function isLess(a: unknown, b: unknown): boolean {
  return a === undefined || (b !== undefined && order(a, b) < 0);
}

function order(a: unknown, b: unknown): number {
  if (a === null || b === null) return Number(b === null) - Number(a === null);
  if (typeof a === "number" && typeof b === "number") return a - b;
  if (typeof a === "string" && typeof b === "string") return compareTexts(a, b);
  if (typeof a === "boolean" || typeof a === "object") {
    throw fail(`unsortable type: ${goType(a)}`);
  }
  return 0;
}

function compareTexts(a: string, b: string): number {
  const quantities = quantityProblem(a) === undefined && quantityProblem(b) === undefined;
  return quantities ? compareQuantities(a, b) : compareText(a, b);
}
