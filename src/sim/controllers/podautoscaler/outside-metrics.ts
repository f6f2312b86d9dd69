/** Metrics that are not of resources (`pkg/controller/podautoscaler/{replica_calculator,metrics/client}.go`). */
import { at, recordsIn, textIn } from "../../../shared/record";
import { err, ok, type Result } from "../../../shared/result";
import { formatMilli, milliValue, quantityProblem } from "../../api/notation/quantity";
import { compileLabelSelector, SelectorError } from "../../api/requests/selector";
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
  const labels = queryOf(metric.selector);
  if (!labels.ok) return labels;
  const failed = (why: string): Result<MetricAnswer, string> =>
    err(`unable to get external metric ${namespace}/${metric.name}/${selector}: ${why}`);
  const found = yield* fetchMetrics(client, "external.metrics.k8s.io", namespace, metric.name, labels.value);
  const values = found.ok ? recordsIn(at(found.value, "items")).map((one) => textIn(one, "value")) : [];
  const problem = found.ok ? values.map(quantityProblem).find(Boolean) : found.error;
  if (problem !== undefined) return failed(`unable to fetch metrics from external metrics API: ${problem}`);
  if (values.length === 0) return failed("no metrics returned from external metrics API");
  const total = values.reduce((sum, one) => sum + milliValue(one), 0);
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

/** A metric's selector in a request. The API takes any: nobody has looked at it before. */
function queryOf(selector: LabelSelector | undefined): Result<string, string> {
  try {
    return ok(selector === undefined ? "" : compileLabelSelector(selector).toString());
  } catch (error) {
    if (error instanceof SelectorError) return err(error.message);
    throw error;
  }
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
