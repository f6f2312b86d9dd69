/** Custom and external metrics (`pkg/controller/podautoscaler/{replica_calculator,metrics/client}.go`). */
import type { ScalingFormula } from "../../../shared/contracts/autoscaling";
import { at, recordsIn, textIn } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import { formatMilli, milliValue, quantityProblem } from "../../api/notation/quantity";
import { compileLabelSelector, SelectorError } from "../../api/requests/selector";
import type { HpaMetric, HpaMetricStatus, HpaMetricTarget, LabelSelector } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";
import { isWithin, type Tolerance } from "./replica-calculator";
import { fetchMetrics } from "./resource-metrics";

const CUSTOM = "custom.metrics.k8s.io";

/** A metric's proposed replica count and its status entry. */
export interface MetricProposal {
  readonly replicas: number;
  readonly name: string;
  readonly status: HpaMetricStatus;
  readonly formula?: ScalingFormula | undefined;
}

interface Scaled {
  readonly namespace: string;
  readonly replicas: number;
  readonly ready: number;
  readonly tolerance: Tolerance;
}

export function* evaluateExternalMetric(
  client: RestClient,
  { metric, target }: NonNullable<HpaMetric["external"]>,
  scaled: Scaled,
): Task<Result<MetricProposal, string>> {
  const { namespace } = scaled;
  const selector = goText(metric.selector);
  const labels = queryOf(metric.selector);
  if (!labels.ok) return labels;
  const failed = (why: string): Result<MetricProposal, string> =>
    err(`unable to get external metric ${namespace}/${metric.name}/${selector}: ${why}`);
  const found = yield* fetchMetrics(
    client,
    "external.metrics.k8s.io",
    namespace,
    metric.name.toLowerCase(),
    labels.value,
  );
  const values = found.ok ? recordsIn(at(found.value, "items")).map((one) => textIn(one, "value")) : [];
  const problem = found.ok ? values.map(quantityProblem).find(Boolean) : found.error;
  if (problem !== undefined) return failed(`unable to fetch metrics from external metrics API: ${problem}`);
  if (values.length === 0) return failed("no metrics returned from external metrics API");
  const { current, wanted } = proposalForTotal(
    values.reduce((sum, one) => sum + milliValue(one), 0),
    target,
    scaled,
  );
  return ok({
    replicas: wanted,
    name: `external metric ${metric.name}(${selector})`,
    status: { type: "External", external: { metric, current } },
  });
}

/** Fetches values from custom.metrics.k8s.io, keyed by object name. */
export function* customValues(
  client: RestClient,
  namespace: string,
  path: string,
  selector: string,
): Task<Result<ReadonlyMap<string, number>, string>> {
  const found = yield* fetchMetrics(client, CUSTOM, namespace, path, selector);
  const items = found.ok ? recordsIn(at(found.value, "items")) : [];
  const problem = found.ok
    ? items.map((one) => quantityProblem(textIn(one, "value"))).find(Boolean)
    : found.error.replace(
        /^the server could not find the requested.*/,
        `no custom metrics API (${CUSTOM}) registered`,
      );
  if (problem !== undefined) return err(`unable to fetch metrics from custom metrics API: ${problem}`);
  if (items.length === 0) return err("no metrics returned from custom metrics API");
  return ok(
    new Map(items.map((one) => [textIn(one["describedObject"], "name"), milliValue(textIn(one, "value"))])),
  );
}

export function* evaluateObjectMetric(
  client: RestClient,
  { metric, target, describedObject }: NonNullable<HpaMetric["object"]>,
  scaled: Scaled,
): Task<Result<MetricProposal, string>> {
  const { kind, name } = describedObject;
  const { namespace } = scaled;
  const path = `${kind.toLowerCase()}${kind.endsWith("s") ? "es" : "s"}/${name}/${metric.name}`;
  const found = yield* customValues(client, namespace, path, "");
  if (!found.ok)
    return err(`unable to get metric ${metric.name}: ${kind} on ${namespace} ${name}/${found.error}`);
  const { current, wanted } = proposalForTotal(found.value.get(name) ?? 0, target, scaled);
  const status = { type: "Object", object: { metric, describedObject, current } };
  return ok({ replicas: wanted, name: `${kind} metric ${metric.name}`, status });
}

/** The proposal for a single value that covers all pods. */
function proposalForTotal(total: number, target: HpaMetricTarget, { replicas, ready, tolerance }: Scaled) {
  const isShared = target.averageValue !== undefined;
  const goal = milliValue(target.averageValue ?? target.value ?? "1");
  const ratio = total / (isShared ? goal * replicas : goal);
  const wanted = Math.ceil(isShared ? total / goal : ratio * ready);
  const current = isShared
    ? { averageValue: formatMilli(Math.ceil(total / replicas)) }
    : { value: formatMilli(total) };
  return { current, wanted: isWithin(tolerance, ratio) ? replicas : wanted };
}

/** Serializes a metric selector. This can fail, because the API does not validate it. */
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
