/**
 * Converts HPAs to and from `autoscaling/v1`, which has a field for the CPU target and stores the rest in annotations
 * (`pkg/apis/autoscaling/v1/conversion.go`, `pkg/apis/autoscaling/annotations.go`).
 */
import { isRecord } from "../../../shared/data/record";
import type { LazyRules } from "../lazy-rules";
import { decodeObject } from "../schema/decode";
import type {
  ApiObject,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerV1,
  HpaMetric,
  HpaMetricStatus,
  ObjectMeta,
} from "../types";

const PREFIX = "autoscaling.alpha.kubernetes.io/";
const METRICS = `${PREFIX}metrics`;
const BEHAVIOR = `${PREFIX}behavior`;
const CURRENT = `${PREFIX}current-metrics`;
const CONDITIONS = `${PREFIX}conditions`;
const OURS = new Set([METRICS, BEHAVIOR, CURRENT, CONDITIONS]);

/** Whether a metric is CPU utilization, the only one with a v1 field. */
function isCpu(metric: HpaMetric): boolean {
  return (
    metric.type === "Resource" &&
    metric.resource?.name === "cpu" &&
    metric.resource.target.averageUtilization !== undefined
  );
}

type Fields = Readonly<Record<string, unknown>>;

/** Decodes an annotation into v2 fields. Like upstream, ignores malformed values. */
function read(
  text: string | undefined,
  asPart: (value: unknown) => object,
): Partial<HorizontalPodAutoscaler> {
  if (text === undefined) return {};
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return {};
  }
  const part = asPart(value) as ApiObject;
  const { object, problem } = decodeObject("autoscaling/v2", "HorizontalPodAutoscaler", part);
  return problem === undefined ? (object as HorizontalPodAutoscaler) : {};
}

/** Converts metrics from the annotation format, where values are fields of the source, to v2. */
function metricsToHub(list: unknown, amounts: "target" | "current"): unknown {
  if (!Array.isArray(list)) return list;
  return list.map((metric: unknown) => {
    if (!isRecord(metric)) return metric;
    const sources = Object.entries(metric).map(([kind, source]) =>
      isRecord(source) ? [kind, sourceToHub(source, amounts)] : [kind, source],
    );
    return Object.fromEntries(sources) as unknown;
  });
}

function sourceToHub(source: Fields, amounts: "target" | "current"): Fields {
  const { name, container, metricName, selector, metricSelector, target: describedObject } = source;
  const averageUtilization = source[`${amounts}AverageUtilization`];
  const averageValue = source[`${amounts}AverageValue`] ?? source["averageValue"];
  const value = averageValue === undefined ? source[`${amounts}Value`] : undefined;
  const average = averageUtilization === undefined ? "AverageValue" : "Utilization";
  const type = amounts === "current" ? undefined : value === undefined ? average : "Value";
  return {
    ...(metricName === undefined
      ? { name, container }
      : { describedObject, metric: { name: metricName, selector: selector ?? metricSelector } }),
    [amounts]: { type, value, averageValue, averageUtilization },
  };
}

/** Converts v2 metrics to the annotation format, in Go's field order. */
function metricsFromHub(list: readonly object[], amounts: "target" | "current"): string {
  const made = list.map((metric) =>
    Object.fromEntries(
      Object.entries(metric).map(([kind, source]: [string, unknown]) =>
        isRecord(source) ? [kind, sourceFromHub(kind, source, amounts)] : [kind, source],
      ),
    ),
  );
  return JSON.stringify(made);
}

function sourceFromHub(kind: string, source: Fields, amounts: "target" | "current"): Fields {
  const { name, container, describedObject: target, metric } = source;
  const { name: metricName, selector } = (metric ?? {}) as Fields;
  const { value, averageValue, averageUtilization } = (source[amounts] ?? {}) as Fields;
  const ofObject = kind === "object";
  return {
    target,
    name,
    metricName,
    ...(kind === "external" ? { metricSelector: selector } : {}),
    [`${amounts}Value`]: value ?? (ofObject ? "0" : undefined),
    [`${amounts}AverageUtilization`]: averageUtilization,
    ...(ofObject ? {} : { [`${amounts}AverageValue`]: averageValue }),
    ...(kind === "external" ? {} : { selector }),
    ...(ofObject ? { averageValue } : {}),
    container,
  };
}

/** The behavior annotation uses capitalized Go field names. */
function recased(value: unknown, change: (initial: string) => string): unknown {
  if (Array.isArray(value)) return value.map((item) => recased(item, change));
  if (!isRecord(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, member]) => [
      change(key.charAt(0)) + key.slice(1),
      recased(member, change),
    ]),
  );
}

function toHub(object: ApiObject): ApiObject {
  const { spec, status, metadata, ...rest } = object as Partial<HorizontalPodAutoscalerV1>;
  const { targetCPUUtilizationPercentage: percent, ...plain } =
    spec ?? ({} as Partial<HorizontalPodAutoscalerV1["spec"]>);
  const { annotations = {}, ...meta } = metadata ?? ({} as ObjectMeta);
  const others = read(annotations[METRICS], (list) => ({ spec: { metrics: metricsToHub(list, "target") } }));
  const metrics: HpaMetric[] = [...(others.spec?.metrics ?? [])];
  if (percent !== undefined) {
    const target = { type: "Utilization", averageUtilization: percent };
    metrics.push({ type: "Resource", resource: { name: "cpu", target } });
  }
  const { behavior } =
    read(annotations[BEHAVIOR], (value) => ({
      spec: { behavior: recased(value, (initial) => initial.toLowerCase()) },
    })).spec ?? {};
  const kept = Object.entries(annotations).filter(([name]) => !OURS.has(name));
  const hub: Record<string, unknown> = {
    ...rest,
    apiVersion: "autoscaling/v2",
    metadata: kept.length === 0 ? meta : { ...meta, annotations: Object.fromEntries(kept) },
  };
  if (spec !== undefined || metrics.length > 0) {
    const more = behavior === undefined ? {} : { behavior };
    hub["spec"] = { ...plain, ...(metrics.length > 0 ? { metrics } : {}), ...more };
  }
  if (status !== undefined) hub["status"] = statusToHub(status, annotations);
  return hub as unknown as ApiObject;
}

function statusToHub(
  status: HorizontalPodAutoscalerV1["status"],
  annotations: Readonly<Record<string, string>>,
): unknown {
  const { currentCPUUtilizationPercentage: percent, ...plain } = status;
  const { currentMetrics } =
    read(annotations[CURRENT], (list) => ({ status: { currentMetrics: metricsToHub(list, "current") } }))
      .status ?? {};
  const current: HpaMetricStatus[] = [...(currentMetrics ?? [])];
  const { conditions } =
    read(annotations[CONDITIONS], (list) => ({ status: { conditions: list } })).status ?? {};
  if (percent !== undefined && !current.some((m) => m.resource?.name === "cpu")) {
    const value = { averageUtilization: percent, averageValue: "0" };
    current.unshift({ type: "Resource", resource: { name: "cpu", current: value } });
  }
  return {
    ...plain,
    ...(current.length > 0 ? { currentMetrics: current } : { currentMetrics: null }),
    ...(conditions === undefined ? {} : { conditions }),
  };
}

function fromHub(object: ApiObject): ApiObject {
  // Field management also converts partial objects.
  const { spec, status, metadata, ...rest } = object as Partial<HorizontalPodAutoscaler>;
  const { metrics = [], behavior, ...plain } = spec ?? ({} as Partial<HorizontalPodAutoscaler["spec"]>);
  const cpu = metrics.find(isCpu);
  const others = metrics.filter((metric) => metric !== cpu);
  const annotations: Record<string, string> = { ...metadata?.annotations };
  if (others.length > 0) annotations[METRICS] = metricsFromHub(others, "target");
  if (behavior !== undefined) {
    annotations[BEHAVIOR] = JSON.stringify(recased(behavior, (initial) => initial.toUpperCase()));
  }
  const { currentMetrics, conditions, ...plainStatus } = status ?? {};
  const current = currentMetrics ?? [];
  if (current.length > 0) annotations[CURRENT] = metricsFromHub(current, "current");
  if (conditions !== undefined && conditions.length > 0) annotations[CONDITIONS] = JSON.stringify(conditions);
  const percent = cpu?.resource?.target.averageUtilization;
  const used = current.find((m) => m.resource?.name === "cpu")?.resource?.current.averageUtilization;
  const made: Record<string, unknown> = { ...rest, apiVersion: "autoscaling/v1" };
  made["metadata"] = Object.keys(annotations).length === 0 ? metadata : { ...metadata, annotations };
  if (spec !== undefined) {
    made["spec"] = {
      ...plain,
      ...(percent === undefined ? {} : { targetCPUUtilizationPercentage: percent }),
    };
  }
  if (status !== undefined) {
    const now = used === undefined ? {} : { currentCPUUtilizationPercentage: used };
    made["status"] = { ...plainStatus, ...now };
  }
  return made as unknown as ApiObject;
}

export const autoscalerV1: LazyRules["autoscalerV1"] = { toHub, fromHub };
