import { assertDefined } from "../../../shared/assert";
import { err, ok, type Result } from "../../../shared/result";
import { formatMilli, milliValue } from "../../api/notation/quantity";
import { isPodReady } from "../../api/objects/meta";
import { parseLabelSelector } from "../../api/requests/selector";
import type { HorizontalPodAutoscaler, HpaMetric, HpaMetricStatus, Pod } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";
import type { Micros } from "../../../machine/kernel/time";
import {
  evaluateExternalMetric,
  evaluateObjectMetric,
  customValues,
  type MetricProposal,
} from "./outside-metrics";
import { calculate, type Goal } from "./replica-calculator";
import { toleranceOf } from "./behavior";
import { podUses } from "./resource-metrics";

/** The autoscaler and the pods that it scales. */
interface MetricContext {
  readonly client: RestClient;
  readonly hpa: HorizontalPodAutoscaler;
  /** The pods of the autoscaler's namespace. */
  readonly pods: readonly Pod[];
  readonly selector: string;
  /** The current replica count. */
  readonly replicas: number;
  readonly now: Micros;
}

/** The prefix of a metric's error message. */
export function metricWords({ type, resource, containerResource, external }: HpaMetric): string {
  const failed = (what: string): string => `failed to get ${what} metric value: `;
  if (resource !== undefined) return failed(`${resource.name} resource`);
  if (containerResource !== undefined) return failed(`${containerResource.container} container`);
  if (external === undefined) return failed(type.toLowerCase());
  const { name } = external.metric;
  const inner =
    external.target.averageValue === undefined ? `external metric ${name}` : `${name} external metric`;
  return `${failed(`${name} external`)}failed to get ${inner}: `;
}

/** The replica count that a metric proposes, or an error. */
export function* evaluateMetric(
  { client, pods, hpa, selector, replicas, now }: MetricContext,
  metric: HpaMetric,
): Task<Result<MetricProposal, string>> {
  const source = metric.type === "ContainerResource" ? metric.containerResource : metric.resource;
  const { namespace } = hpa.metadata;
  const matching = parseLabelSelector(selector);
  const mine = pods.filter((pod) => matching.matches(pod.metadata.labels));
  const { scaleUp, scaleDown } = hpa.spec.behavior ?? {};
  const tolerance = { up: toleranceOf(scaleUp), down: toleranceOf(scaleDown) };
  const scaled = { namespace, replicas, ready: mine.filter(isPodReady).length, tolerance };
  if (metric.external !== undefined) return yield* evaluateExternalMetric(client, metric.external, scaled);
  if (metric.object !== undefined) return yield* evaluateObjectMetric(client, metric.object, scaled);
  const common = { replicas, tolerance, pods: mine, now };
  if (source === undefined) {
    const { metric: which, target } = assertDefined(metric.pods);
    const found = yield* customValues(client, namespace, `pods/*/${which.name}`, selector);
    if (!found.ok) return err(`unable to get metric ${which.name}: ${found.error}`);
    const uses = new Map([...found.value].map(([pod, milli]) => [pod, { milli, at: now, window: 0 }]));
    const goal = { averageMilli: milliValue(target.averageValue ?? "1") };
    const proposal = calculate({ ...common, resource: "", container: "", goal, uses });
    if (!proposal.ok) return proposal;
    const current = { averageValue: formatMilli(proposal.value.averageMilli) };
    const status = { type: "Pods", pods: { metric: which, current } };
    return ok({ replicas: proposal.value.replicas, name: `pods metric ${which.name}`, status });
  }
  const { name: resource, target } = source;
  const container = metric.containerResource?.container ?? "";
  const { averageUtilization: share } = target;
  const byShare = share !== undefined;
  const what = byShare ? `${resource} utilization` : `${resource} usage`;
  const failed = (why: string): Result<MetricProposal, string> => err(`failed to get ${what}: ${why}`);
  const uses = yield* podUses(client, namespace, selector, resource, container);
  if (!uses.ok) return failed(`unable to get metrics for resource ${resource}: ${uses.error}`);
  const goal: Goal = byShare
    ? { utilization: share }
    : { averageMilli: milliValue(target.averageValue ?? "0") };
  const proposal = calculate({ ...common, resource, container, goal, uses: uses.value });
  if (!proposal.ok) return failed(proposal.error);
  const { utilization, averageMilli, formula } = proposal.value;
  const current = {
    ...(utilization === undefined ? {} : { averageUtilization: utilization }),
    averageValue: formatMilli(averageMilli),
  };
  const kind = container === "" ? "resource" : "container resource";
  const name = `${resource} ${kind}${byShare ? " utilization (percentage of request)" : ""}`;
  const status: HpaMetricStatus =
    metric.type === "Resource"
      ? { type: "Resource", resource: { name: resource, current } }
      : { type: "ContainerResource", containerResource: { name: resource, container, current } };
  return ok({ replicas: proposal.value.replicas, name, status, formula });
}
