/** Problems of Node objects that concern no single machine. */
import { conditionHolds } from "../../kubernetes/api/objects/meta";
import type { Node } from "../../kubernetes/api/types";
import { hasNoExecute } from "../../kubernetes/controllers/nodes/condition-taints";
import { evictionRate, EXCLUDED, zoneKey, zoneState } from "../../kubernetes/controllers/nodes/zone-state";
import { nodesWithoutMachineOf } from "../views/health-view";
import type { ProblemCollector, ProblemInput } from "./input";

const isUnready = ({ status }: Node): boolean => !conditionHolds(status.conditions, "Ready");

export function addNodeProblems(input: ProblemInput, found: ProblemCollector): void {
  const { cluster, health } = input;
  for (const node of nodesWithoutMachineOf(cluster)) {
    const host = node.metadata.name;
    if (cluster.masterProcedures[0]?.host === host) continue;
    const problem = {
      values: { host },
      severity: "error",
      subject: { kind: "object", id: `nodes/${host}` },
    } as const;
    found.actual.push({ ...problem, key: "node-without-machine" });
    if (isUnready(node)) found.reported.push({ ...problem, key: "node-not-ready" });
  }
  if (health.nodesReady < health.nodesTotal) addHeldEvictions(input, found);
}

/** The node controller stops evicting in a small unhealthy zone, or if no Node is Ready. */
function addHeldEvictions({ cluster, hosts, pods }: ProblemInput, found: ProblemCollector): void {
  const counted = [...cluster.recorded.nodes.values()].filter(
    ({ metadata }) => metadata.labels?.[EXCLUDED] === undefined,
  );
  const isAllDown = counted.every(isUnready);
  for (const nodes of Map.groupBy(counted, zoneKey).values()) {
    const unready = nodes.filter(isUnready);
    const [down, total] = [unready.length, nodes.length];
    if (!isAllDown && evictionRate(zoneState({ ready: total - down, notReady: down }), total) > 0) continue;
    const spared = new Set(
      unready.filter((node) => !hasNoExecute(node)).map(({ metadata }) => metadata.name),
    );
    const id = [...pods.values()].find(
      ({ system, node }) => !system && spared.has(node) && hosts.has(node),
    )?.node;
    if (id)
      found.add({
        key: "evictions-held",
        values: { down, total },
        severity: "warning",
        subject: { kind: "host", id },
      });
  }
}
