/** Reads an autoscaler's target and its metrics, whose five types have the same parts under different keys. */
import { at as valueAt } from "../../shared/data/record";
import { milliValue } from "../../kubernetes/api/notation/quantity";
import type { HorizontalPodAutoscaler, HpaMetric, HpaMetricStatus } from "../../kubernetes/api/types";

export const targetIdOf = ({ metadata, spec: { scaleTargetRef } }: HorizontalPodAutoscaler): string =>
  `${scaleTargetRef.kind}/${metadata.namespace}/${scaleTargetRef.name}`;

const VALUE_FIELDS = ["averageUtilization", "averageValue", "value"] as const;

const sourceOf = (metric: HpaMetric | HpaMetricStatus): unknown =>
  metric.resource ?? metric.containerResource ?? metric.pods ?? metric.object ?? metric.external;

export const nameOf = (metric: HpaMetric | HpaMetricStatus): string =>
  [
    valueAt(sourceOf(metric), "container"),
    valueAt(sourceOf(metric), "name"),
    valueAt(sourceOf(metric), "metric.name"),
  ]
    .filter((part) => typeof part === "string")
    .join("/");

/** The target or the measurement of `metric` in a spec's or a status's list, in the unit of its target. */
export function amountOf(
  metric: HpaMetric,
  side: "target" | "current",
  all: readonly (HpaMetric | HpaMetricStatus)[] | null | undefined,
): { readonly value: number; readonly text: string } | undefined {
  const field = VALUE_FIELDS.find((one) => valueAt(sourceOf(metric), `target.${one}`) !== undefined);
  const same = all?.find((one) => nameOf(one) === nameOf(metric));
  const amount = same && valueAt(sourceOf(same), `${side}.${field}`);
  if (typeof amount === "number") return { value: amount, text: `${amount}%` };
  if (typeof amount !== "string") return undefined;
  const value = milliValue(amount);
  // Memory is reported in bytes.
  const isBytes = side === "current" && valueAt(sourceOf(metric), "name") === "memory";
  return { value, text: isBytes ? `${Number((value / 1000 / 1024 / 1024).toFixed(1))}Mi` : amount };
}
