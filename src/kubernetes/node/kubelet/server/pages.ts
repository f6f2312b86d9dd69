/** Kubelet endpoints that users read through `nodes/NAME/proxy`. */
import { formatTime } from "../../../../shared/time/time";
import type { ApiResponse } from "../../../../shared/http/http";
import { SECOND, type Micros } from "../../../../machine/kernel/time";
import type { ResourceMetrics } from "../../../../machine/wire/resource-metrics";
import { configurationOf } from "../configuration";
import { text, type ServerParts } from "./parts";
import { resourceMetrics } from "./resource-metrics";
import { SETTINGS } from "./settings";

/** `/pods`: the kubelet's pod list. */
export function podsPage({ pods }: ServerParts): ApiResponse {
  const items = [...pods.pods.values()];
  const body = { kind: "PodList", apiVersion: "v1", metadata: {}, items };
  return { status: 200, headers: { "content-type": "application/json" }, body };
}

/** `/configz`: the effective configuration. */
export function configPage({ options }: ServerParts): ApiResponse {
  const known = Object.entries(options.written ?? {}).filter(([name]) => SETTINGS.has(name));
  const body = { kubeletconfig: { ...configurationOf(options), ...Object.fromEntries(known) } };
  return { status: 200, headers: { "content-type": "application/json" }, body };
}

const seconds = (time: Micros): string => String(time / SECOND);

/** `/metrics`: a subset of the kubelet's own metrics. */
export function ownMetricsPage(parts: ServerParts): ApiResponse {
  // `resourceMetrics` always returns this body type.
  const { containers } = resourceMetrics(parts).body as ResourceMetrics;
  const running = new Set(containers.map(({ namespace, pod }) => `${namespace}/${pod}`));
  const gauges = [
    ["node_name", `{node="${parts.process.host.name}"} 1`, "The name of this node"],
    ["running_containers", `{container_state="running"} ${containers.length}`, "Containers that run now"],
    ["running_pods", ` ${running.size}`, "Pods that run now"],
  ];
  const lines = gauges.map(
    ([name, value, help]) =>
      `# HELP kubelet_${name} [ALPHA] ${help}\n# TYPE kubelet_${name} gauge\nkubelet_${name}${value}\n`,
  );
  return text(200, lines.join(""));
}

/** `/metrics/resource`, in Prometheus text format. */
export function metricsPage(parts: ServerParts): ApiResponse {
  const { node, containers } = resourceMetrics(parts).body as ResourceMetrics;
  const lines: string[] = [];
  const metric = (
    name: string,
    type: string,
    help: string,
    value: (of: (typeof containers)[number]) => string,
  ): void => {
    lines.push(`# HELP ${name} [STABLE] ${help}`, `# TYPE ${name} ${type}`);
    for (const one of containers) {
      const { container, namespace, pod } = one;
      lines.push(`${name}{container="${container}",namespace="${namespace}",pod="${pod}"} ${value(one)}`);
    }
  };
  const cpu = "Cumulative cpu time consumed by the";
  const memory = "Current working set of the";
  metric("container_cpu_usage_seconds_total", "counter", `${cpu} container in core-seconds`, (c) =>
    seconds(c.cpuTime),
  );
  metric("container_memory_working_set_bytes", "gauge", `${memory} container in bytes`, (c) =>
    String(c.memoryBytes),
  );
  lines.push(
    `# HELP node_cpu_usage_seconds_total [STABLE] ${cpu} node in core-seconds`,
    "# TYPE node_cpu_usage_seconds_total counter",
    `node_cpu_usage_seconds_total ${seconds(node.cpuTime)}`,
    `# HELP node_memory_working_set_bytes [STABLE] ${memory} node in bytes`,
    "# TYPE node_memory_working_set_bytes gauge",
    `node_memory_working_set_bytes ${node.memoryBytes}`,
  );
  return text(200, `${lines.join("\n")}\n`);
}

/** `/stats/summary`: node and pod usage (`staging/src/k8s.io/kubelet/pkg/apis/stats/v1alpha1`). */
export function summaryPage(parts: ServerParts): ApiResponse {
  const { at, node, containers } = resourceMetrics(parts).body as ResourceMetrics;
  const time = formatTime(at);
  const used = (of: {
    readonly startedAt: Micros;
    readonly cpuTime: Micros;
    readonly memoryBytes: number;
  }) => ({
    startTime: formatTime(of.startedAt),
    cpu: { time, usageCoreNanoSeconds: of.cpuTime * 1000 },
    memory: { time, workingSetBytes: of.memoryBytes, usageBytes: of.memoryBytes },
  });
  const pods = [...parts.pods.pods.values()].map(({ metadata: { name, namespace, uid } }) => {
    const own = containers.filter((one) => one.pod === name && one.namespace === namespace);
    const sum = (key: "cpuTime" | "memoryBytes"): number => own.reduce((total, one) => total + one[key], 0);
    const startedAt = Math.min(at, ...own.map((one) => one.startedAt));
    return {
      podRef: { name, namespace, uid },
      ...used({ startedAt, cpuTime: sum("cpuTime"), memoryBytes: sum("memoryBytes") }),
      containers: own.map((one) => ({ name: one.container, ...used(one) })),
    };
  });
  const body = { node: { nodeName: parts.process.host.name, ...used(node) }, pods };
  return { status: 200, headers: { "content-type": "application/json" }, body };
}
