import type { ApiResponse } from "../../../../shared/http/http";
import { containerOfGroup } from "../../runtime/cri/control-group";
import type { ContainerUsage, ResourceMetrics } from "../../../../machine/wire/resource-metrics";
import type { ServerParts } from "./parts";

/** Reads container and node usage from the host's accounting, like cAdvisor (`/metrics/resource`). */
export function resourceMetrics({ process, pods }: ServerParts): ApiResponse {
  const { host } = process;
  const containers: ContainerUsage[] = [];
  let memory = 0;
  for (const { group, cpuTime, memoryBytes, startedAt } of host.processes.values()) {
    memory += memoryBytes;
    const found = containerOfGroup(group);
    const pod = found && pods.pods.get(found.podUid);
    if (found === undefined || pod === undefined) continue;
    const { namespace, name } = pod.metadata;
    containers.push({ namespace, pod: name, container: found.container, startedAt, cpuTime, memoryBytes });
  }
  const node = { startedAt: host.bootedAt, cpuTime: host.cpuTime, memoryBytes: memory };
  const dated = containers.map((one) => ({ ...one, startedAt: process.host.clock.at(one.startedAt) }));
  const body: ResourceMetrics = { at: process.wallTime, node, containers: dated };
  return { status: 200, headers: {}, body };
}
