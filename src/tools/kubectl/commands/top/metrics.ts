/** Formats resource usage (kubectl `pkg/metricsutil/metrics_printer.go`). */
import { milliValue, sumQuantities, value } from "../../../../kubernetes/api/notation/quantity";
import type { Task } from "../../../../machine/kernel/task";
import type { Flag } from "../../cli/command";
import { fail, Failure } from "../../cli/failure";
import type { Context } from "../../context";
import { goSort } from "../../print/go-sort";
import { compareCodePoints } from "../../../../shared/text/compare";

/** Quantities by resource. */
export type Amounts = Readonly<Record<string, string>>;

const MI = 1024 * 1024;
export const UNKNOWN = "<unknown>";

/** Flags shared by `top node` and `top pod`. */
export const TOP_FLAGS: readonly Flag[] = [
  { name: "no-headers", type: "bool", help: "Omit the column headers." },
  { name: "selector", short: "l", type: "string", help: "Filter by label selector." },
  { name: "show-swap", type: "bool", help: "Also show swapped memory." },
  { name: "sort-by", type: "string", help: "cpu or memory.", complete: ["cpu", "memory"] },
  { name: "use-protocol-buffers", type: "bool", default: "true", help: "Ignored in Kubarium." },
];

/** Returns the resources to show as columns. */
export function measured(context: Context): readonly string[] {
  return context.flags.bool("show-swap") ? ["cpu", "memory", "swap"] : ["cpu", "memory"];
}

/** @throws Failure if `--sort-by` has an invalid value */
export function checkSorting(context: Context): void {
  const by = context.flags.string("sort-by");
  if (by !== "" && by !== "cpu" && by !== "memory") throw fail("--sort-by accepts only cpu or memory");
}

/** @throws Failure when the cluster has no metrics server */
export function* requireMetrics(context: Context): Task {
  // Query the API directly, because the discovery cache may be stale.
  const found = yield* context.rest.attempt("GET", "/apis/metrics.k8s.io/v1beta1");
  if (!(found instanceof Failure)) return;
  throw found.status?.code === 404 ? fail("Metrics API not available") : found;
}

/** Formats a quantity, such as `2m` or `12Mi`. */
export function amountText(resource: string, amounts: Amounts): string {
  const quantity = amounts[resource] ?? "0";
  return resource === "cpu" ? `${milliValue(quantity)}m` : `${Math.trunc(value(quantity) / MI)}Mi`;
}

export function sumOf(list: readonly Amounts[], resources: readonly string[]): Amounts {
  const sums = resources.map((resource) => [
    resource,
    list.reduce((sum, amounts) => sumQuantities(sum, amounts[resource] ?? "0", 1), "0"),
  ]);
  return Object.fromEntries(sums) as Amounts;
}

/** Sorts by descending usage of the resource `by`, or by key if `by` is empty. */
export function sortedBy<T>(
  items: readonly T[],
  by: string,
  amountsOf: (item: T) => Amounts,
  keyOf: (item: T) => readonly string[],
): T[] {
  const amount = (item: T): number => {
    const quantity = amountsOf(item)[by] ?? "0";
    return by === "cpu" ? milliValue(quantity) : value(quantity);
  };
  const byKey = (a: T, b: T): boolean => {
    const [x, y] = [keyOf(a), keyOf(b)];
    const at = x.findIndex((part, i) => part !== y[i]);
    return at >= 0 && compareCodePoints(x[at] ?? "", y[at] ?? "") < 0;
  };
  return goSort(items, by === "" ? byKey : (a, b) => amount(a) > amount(b));
}
