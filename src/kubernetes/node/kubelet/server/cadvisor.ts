/** `/metrics/cadvisor`: CPU and memory usage of containers. */
import type { ApiResponse } from "../../../../shared/http/http";
import { SECOND } from "../../../../machine/kernel/time";
import { EXPOSITION, family, type Row } from "../../../../machine/wire/exposition";
import type { ContainerUsage, ResourceMetrics } from "../../../../machine/wire/resource-metrics";
import type { ServerParts } from "./parts";
import { resourceMetrics } from "./resource-metrics";

export function cadvisorPage(parts: ServerParts): ApiResponse {
  // `resourceMetrics` always returns this body type.
  const { containers } = resourceMetrics(parts).body as ResourceMetrics;
  const images = new Map<string, string | undefined>();
  for (const { metadata, spec } of parts.pods.pods.values())
    for (const { name, image } of [...spec.containers, ...(spec.initContainers ?? [])])
      images.set(`${metadata.namespace}/${metadata.name}/${name}`, image);
  const rows = (value: (of: ContainerUsage) => number, more = {}): readonly Row[] =>
    containers.map((one) => {
      const { container, namespace, pod } = one;
      const image = images.get(`${namespace}/${pod}/${container}`) ?? "";
      return [{ container, ...more, image, namespace, pod }, value(one)];
    });
  const [cpu, memory] = [
    rows((one) => one.cpuTime / SECOND, { cpu: "total" }),
    rows((one) => one.memoryBytes),
  ];
  const { cpuMilli, memoryBytes } = parts.process.host;
  const families = [
    family("container_cpu_usage_seconds_total", "Time that processors have worked for it.", cpu),
    family("container_memory_usage_bytes", "Memory that it uses.", memory),
    family("container_memory_working_set_bytes", "Memory that it cannot do without.", memory),
    family("machine_cpu_cores", "Processors of the machine.", Math.ceil(cpuMilli / 1000)),
    family("machine_memory_bytes", "Memory of the machine.", memoryBytes),
  ];
  return { status: 200, headers: EXPOSITION, body: families.join("") };
}
