import { ageColumn, column, nameColumn } from "../columns";
import { lazyRules } from "../lazy-rules";
import { integerColumn } from "../printing/cells";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { HorizontalPodAutoscaler, HpaMetric, HpaMetricStatus } from "../types";

const UNKNOWN = "<unknown>";

/** `cpu: 5%/50%, memory: <unknown>/100Mi` (`pkg/printers/internalversion/printers.go` formatHPAMetrics). */
export function autoscalerTargets({ spec, status }: HorizontalPodAutoscaler): string {
  const metrics = spec.metrics ?? [];
  if (metrics.length === 0) return "<none>";
  const list = metrics.map((metric, i) => targetText(metric, status.currentMetrics?.[i]));
  const shown = list.slice(0, list.length > 2 ? 2 : list.length).join(", ");
  return list.length > 2 ? `${shown} + ${list.length - 2} more...` : shown;
}

function targetText(metric: HpaMetric, status: HpaMetricStatus | undefined): string {
  const source = metric.type === "ContainerResource" ? metric.containerResource : metric.resource;
  const current = (metric.type === "ContainerResource" ? status?.containerResource : status?.resource)
    ?.current;
  if (source !== undefined) {
    const { averageValue, averageUtilization } = source.target;
    if (averageValue !== undefined)
      return `${source.name}: ${current?.averageValue ?? UNKNOWN}/${averageValue}`;
    const percent = (n: number | undefined, none: string): string => (n === undefined ? none : `${n}%`);
    return `${source.name}: ${percent(current?.averageUtilization, UNKNOWN)}/${percent(averageUtilization, "<auto>")}`;
  }
  const other = metric.pods ?? metric.object ?? metric.external;
  const { averageValue, value } = other?.target ?? {};
  const now = (status?.pods ?? status?.object ?? status?.external)?.current;
  return averageValue === undefined
    ? `${now?.value ?? UNKNOWN}/${value ?? ""}`
    : `${now?.averageValue ?? UNKNOWN}/${averageValue}${metric.pods ? "" : " (avg)"}`;
}

export const horizontalPodAutoscalers = defineResource<HorizontalPodAutoscaler>({
  group: "autoscaling",
  version: "v2",
  kind: "HorizontalPodAutoscaler",
  resource: "horizontalpodautoscalers",
  shortNames: ["hpa"],
  categories: ["all"],
  namespaced: true,
  emptyStatus: { currentMetrics: null, desiredReplicas: 0 },
  generation: false,
  subresources: { status: STATUS },
  columns: [
    nameColumn(),
    column("Reference", ({ spec }) => `${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`, {
      description: "What is scaled.",
    }),
    column("Targets", autoscalerTargets, { description: "Present and wanted values of the metrics." }),
    column("MinPods", ({ spec }) => String(spec.minReplicas ?? "<unset>"), {
      description: "Fewest replicas.",
    }),
    integerColumn("MaxPods", ({ spec }) => spec.maxReplicas, "Most replicas."),
    integerColumn("Replicas", ({ status }) => status.currentReplicas, "Replicas that the target has."),
    ageColumn(),
  ],
  defaults: (hpa) => lazyRules.get().autoscaler.defaults(hpa),
  validate: (hpa) => lazyRules.get().autoscaler.validate(hpa),
  validateUpdate: (next, prev) =>
    next.spec === prev.spec ? [] : lazyRules.get().autoscaler.validateUpdate(next, prev),
  validateStatusUpdate: (next) => lazyRules.get().autoscaler.validateStatusUpdate(next),
});
