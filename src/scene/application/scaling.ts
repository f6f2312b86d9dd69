/** Reads an autoscaler's recent past from the archived versions of it and of its target, and from the call counters. */
import type { Sample } from "../../shared/contracts/samples";
import { at as valueAt } from "../../shared/data/record";
import { compareText } from "../../shared/text/compare";
import type { HorizontalPodAutoscaler, HpaMetric, HpaMetricStatus } from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import { SECOND, type Micros } from "../../machine/kernel/time";
import { versionsOf } from "../inspection/archive";
import { isKind } from "../objects/stored";
import type { Inventory } from "./inventory";
import { countOf, endsOf } from "./edges";
import { amountOf, nameOf, targetIdOf } from "./metrics";
import { scalingDecisionOf } from "./scaling-decision";
import type { MetricHistory, MetricSample, ScalingHistory } from "./types";

/** Three times the default delay before scaling down. */
const MAX_SECONDS = 900;
const LOAD_SECONDS = 5;
const MAX_METRICS = 2;

interface Version {
  readonly at: Micros;
  readonly autoscaler: HorizontalPodAutoscaler;
}

/** Drops repeated values and those that ended before `from`. */
function changesOf<T extends Sample>(samples: readonly T[], from: Micros): T[] {
  return samples
    .filter(({ value }, index) => value !== samples[index - 1]?.value)
    .filter((_, index, all) => (all[index + 1]?.at ?? Infinity) > from)
    .map((sample) => ({ ...sample, at: Math.max(from, sample.at) }));
}

function metricOf(
  metric: HpaMetric,
  versions: readonly Version[],
  from: Micros,
  to: Micros,
): MetricHistory[] {
  const name = nameOf(metric);
  const read = (
    at: Micros,
    side: "target" | "current",
    all?: readonly (HpaMetric | HpaMetricStatus)[] | null,
  ): MetricSample | undefined => {
    const amount = amountOf(metric, side, all);
    return amount && { at, ...amount };
  };
  const targets = versions.flatMap(({ at, autoscaler }) => read(at, "target", autoscaler.spec.metrics) ?? []);
  const target = changesOf(targets, from).at(-1);
  const periods: { samples: MetricSample[]; to: Micros }[] = [];
  let current: MetricSample | undefined;
  for (const [index, { at, autoscaler }] of versions.entries()) {
    const { conditions, currentMetrics } = autoscaler.status;
    // An inactive autoscaler keeps its last measurement in its status.
    const isInactive = conditions?.some(({ type, status }) => type === "ScalingActive" && status === "False");
    const sample = isInactive ? undefined : read(at, "current", currentMetrics);
    if (sample && !current) periods.push({ samples: [], to });
    const period = periods.at(-1);
    if (sample && period) {
      period.samples.push(sample);
      period.to = versions[index + 1]?.at ?? to;
    }
    current = sample;
  }
  const recent = periods
    .filter((period) => period.to >= from)
    .map((period) => ({ ...period, samples: changesOf(period.samples, from) }));
  return target ? [{ name, target, periods: recent, current }] : [];
}

function loadOf(
  { callCounter }: Cluster,
  inventory: Inventory,
  id: string,
  from: Micros,
  to: Micros,
): Sample[] {
  const series = [...callCounter.series.values()].filter((one) => {
    const called = endsOf(one, inventory).to;
    return called === id || inventory.nodes.get(called)?.selects?.includes(id) === true;
  });
  const samples: Sample[] = [];
  // Only whole intervals count, so that the past shows what was live.
  const first = Math.ceil(from / SECOND / LOAD_SECONDS) * LOAD_SECONDS;
  for (let end = first + LOAD_SECONDS; end * SECOND <= to; end += LOAD_SECONDS)
    samples.push({
      at: (end - LOAD_SECONDS) * SECOND,
      value: countOf(series, end, LOAD_SECONDS) / LOAD_SECONDS,
    });
  return samples.some(({ value }) => value > 0) ? samples : [];
}

/** @param wanted the id of a workload; by default, the one that was last scaled */
export function scalingOf(
  cluster: Cluster,
  inventory: Inventory,
  namespaces: readonly string[],
  wanted: string | null,
  time: Micros,
): ScalingHistory | undefined {
  const all = [...inventory.stored].flatMap(([subject, object]) =>
    isKind(object, "HorizontalPodAutoscaler") && namespaces.includes(object.metadata.namespace)
      ? { subject, object, id: targetIdOf(object) }
      : [],
  );
  const [chosen] = all.sort(
    (a, b) =>
      Number(b.id === wanted) - Number(a.id === wanted) ||
      compareText(b.object.status.lastScaleTime ?? "", a.object.status.lastScaleTime ?? "") ||
      compareText(a.subject, b.subject),
  );
  if (chosen === undefined) return undefined;
  const { subject, object, id } = chosen;
  const { spec, metadata } = object;
  // Earlier versions may belong to a deleted autoscaler of the same name, or may have had another target.
  const versions = versionsOf(cluster, subject).flatMap(({ at, object: one }): Version[] =>
    at <= time &&
    isKind(one, "HorizontalPodAutoscaler") &&
    one.metadata.uid === metadata.uid &&
    targetIdOf(one) === id
      ? [{ at, autoscaler: one }]
      : [],
  );
  const from = Math.max(versions[0]?.at ?? time, time - MAX_SECONDS * SECOND);
  const { kind, name } = spec.scaleTargetRef;
  const [target = ""] =
    [...inventory.stored].find(
      ([, one]) =>
        one.kind === kind && one.metadata.name === name && one.metadata.namespace === metadata.namespace,
    ) ?? [];
  const replicas = (field: string): Sample[] =>
    changesOf(
      versionsOf(cluster, target).flatMap(({ at, object: one }) =>
        at <= time ? { at, value: Number(valueAt(one, field)) || 0 } : [],
      ),
      from,
    );
  const desired = replicas("spec.replicas");
  return {
    workload: id,
    workloads: [...new Set(all.map((one) => one.id))].sort(compareText),
    from,
    to: time,
    min: spec.minReplicas ?? 1,
    max: spec.maxReplicas,
    load: loadOf(cluster, inventory, id, from, time),
    metrics: (spec.metrics ?? []).slice(0, MAX_METRICS).flatMap((one) => metricOf(one, versions, from, time)),
    desired,
    decision: scalingDecisionOf(object, desired.at(-1)?.value),
    ready: replicas("status.readyReplicas"),
  };
}
