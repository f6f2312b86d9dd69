/** Compares amounts of CPU and memory, such as `100m` and `0.5Gi`. */
import { readQuantity } from "../../../shared/kubernetes/quantity";
import type { PodView } from "../../worker/protocol/protocol";

type Pods = readonly Pick<PodView, "resources">[];
type Resource = keyof NonNullable<PodView["resources"]>[number];

/** The value of a number or a quantity; NaN for anything else. */
export function amountOf(value: string | number | boolean | undefined): number {
  if (value === "") return Number.NaN;
  const quantity = typeof value === "string" && Number.isNaN(Number(value)) ? readQuantity(value) : "";
  return typeof quantity === "string" ? Number(value) : Number(quantity.nano) / 1e9;
}

/** Sorted by amount. Empty if any container lacks the setting. */
function settingsOf(pods: Pods, resource: Resource): readonly string[] {
  const all = pods.flatMap(({ resources }) => resources?.map((one) => one[resource]) ?? [undefined]);
  return all.every((one) => one !== undefined) ? all.toSorted((a, b) => amountOf(a) - amountOf(b)) : [];
}

/** A container without a request reserves nothing. */
export const lowestRequest = (pods: Pods, resource: Resource): string | undefined =>
  pods.length === 0 ? undefined : (settingsOf(pods, resource)[0] ?? "0");

/** Undefined if a container has no limit, so that no comparison holds. */
export const highestLimit = (pods: Pods, resource: Resource): string | undefined =>
  settingsOf(pods, resource).at(-1);
