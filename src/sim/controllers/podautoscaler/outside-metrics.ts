/** Metrics that are not of resources (`pkg/controller/podautoscaler/{replica_calculator,metrics/client}.go`). */
import { at, recordsIn, textIn } from "../../../shared/record";
import { err, ok, type Result } from "../../../shared/result";
import { formatMilli, milliValue } from "../../api/notation/quantity";
import { compileLabelSelector } from "../../api/requests/selector";
import type { HpaMetric, HpaMetricStatus, LabelSelector } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../kernel/task";
import { isWithin, type Tolerance } from "./replica-calculator";
import { fetchMetrics } from "./resource-metrics";

/** No program here serves that API. */
const NO_CUSTOM =
  "unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered";

/** Why a metric of pods or of an object is not known. */
export function customProblem({ pods, object }: HpaMetric, namespace: string): string {
  if (object === undefined) return `unable to get metric ${pods?.metric.name}: ${NO_CUSTOM}`;
  const { kind, name } = object.describedObject;
  return `unable to get metric ${object.metric.name}: ${kind} on ${namespace} ${name}/${NO_CUSTOM}`;
}

/** What a metric asks for, and what the status says of it. */
export interface MetricAnswer {
  readonly replicas: number;
  readonly name: string;
  readonly status: HpaMetricStatus;
}

interface Scaled {
  readonly namespace: string;
  readonly replicas: number;
  readonly ready: number;
  readonly tolerance: Tolerance;
}

export function* askExternal(
  client: RestClient,
  { metric, target }: NonNullable<HpaMetric["external"]>,
  { namespace, replicas, ready, tolerance }: Scaled,
): Task<Result<MetricAnswer, string>> {
  const selector = goText(metric.selector);
  const labels = metric.selector === undefined ? "" : compileLabelSelector(metric.selector).toString();
  const found = yield* fetchMetrics(client, "external.metrics.k8s.io", namespace, metric.name, labels);
  const values = found.ok ? recordsIn(at(found.value, "items")) : [];
  if (values.length === 0) {
    const why = found.ok ? "no metrics returned from external metrics API" : found.error;
    const fetching = found.ok ? "" : "unable to fetch metrics from external metrics API: ";
    return err(`unable to get external metric ${namespace}/${metric.name}/${selector}: ${fetching}${why}`);
  }
  const total = values.reduce((sum, one) => sum + milliValue(textIn(one, "value")), 0);
  const isShared = target.averageValue !== undefined;
  const goal = milliValue(target.averageValue ?? target.value ?? "1");
  const ratio = total / (isShared ? goal * replicas : goal);
  const wanted = Math.ceil(isShared ? total / goal : ratio * ready);
  const current = isShared
    ? { averageValue: formatMilli(Math.ceil(total / replicas)) }
    : { value: formatMilli(total) };
  return ok({
    replicas: isWithin(tolerance, ratio) ? replicas : wanted,
    name: `external metric ${metric.name}(${selector})`,
    status: { type: "External", external: { metric, current } },
  });
}

/** A selector, as Go prints it. */
function goText(selector: LabelSelector | undefined): string {
  if (selector === undefined) return "nil";
  const labels = Object.entries(selector.matchLabels ?? {}).map(([key, value]) => `${key}: ${value},`);
  const expressions = (selector.matchExpressions ?? []).map(
    ({ key, operator, values = [] }) =>
      `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(" ")}],},`,
  );
  return (
    `&LabelSelector{MatchLabels:map[string]string{${labels.join("")}},` +
    `MatchExpressions:[]LabelSelectorRequirement{${expressions.join("")}},}`
  );
}
