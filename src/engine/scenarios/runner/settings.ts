/** Translates a workload setting into the command that applies it. */
import { autoscalerOf, budgetOf } from "../../../scene/views/workload-settings";
import type { Container, Deployment, Probe, StatefulSet, Toleration } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import type { Command, HttpRequestSpec } from "../../../cluster/commands";
import { PLACEHOLDER_COMMAND_ID, type KnobSetting } from "../experiment";

/** Every pod tolerates these taints for a limited time. */
const NODE_FAILURE_TAINTS = ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"];

const http = (request: HttpRequestSpec): Command => ({ type: "http", id: PLACEHOLDER_COMMAND_ID, request });

const patch = (path: string, spec: object): Command =>
  http({
    method: "PATCH",
    path,
    headers: { "content-type": "application/merge-patch+json" },
    body: { spec },
  });

/** Changes the spec of a workload. */
export function patchWorkloadCommand(workload: string, spec: object): Command {
  const [kind = "", namespace = "", name = ""] = workload.split("/");
  return patch(`/apis/apps/v1/namespaces/${namespace}/${kind.toLowerCase()}s/${name}`, spec);
}

function findWorkload({ recorded }: Cluster, workload: string): Deployment | StatefulSet | undefined {
  const key = workload.slice(workload.indexOf("/") + 1);
  return workload.startsWith("StatefulSet/") ? recorded.statefulSets.get(key) : recorded.deployments.get(key);
}

/** Sets the period of all readiness and liveness probes. */
function withProbePeriod(containers: readonly Container[], periodSeconds: number): readonly Container[] {
  const often = (probe: Probe): Probe => ({ ...probe, periodSeconds });
  return containers.map(({ readinessProbe, livenessProbe, ...container }) => ({
    ...container,
    ...(readinessProbe && { readinessProbe: often(readinessProbe) }),
    ...(livenessProbe && { livenessProbe: often(livenessProbe) }),
  }));
}

/** Sets `minAvailable` on the workload's PodDisruptionBudget, creating one if needed. */
function budgetCommand(cluster: Cluster, workload: string, minAvailable: number): Command | undefined {
  const owner = findWorkload(cluster, workload);
  if (owner === undefined) return undefined;
  const { namespace, name } = owner.metadata;
  const path = `/apis/policy/v1/namespaces/${namespace}/poddisruptionbudgets`;
  const budget = budgetOf(cluster.recorded, owner);
  if (budget !== undefined)
    return patch(`${path}/${budget.metadata.name}`, { minAvailable, maxUnavailable: null });
  // A budget with this name may already cover other pods.
  let free = name;
  while (cluster.recorded.podDisruptionBudgets.get(`${namespace}/${free}`) !== undefined) free += "-copies";
  const body = {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name: free, namespace },
    spec: { minAvailable, selector: owner.spec.selector },
  };
  return http({ method: "POST", path, headers: { "content-type": "application/json" }, body });
}

/** Sets the target CPU utilization of the workload's autoscaler. */
function autoscalerCommand(
  cluster: Cluster,
  workload: string,
  averageUtilization: number,
): Command | undefined {
  const owner = findWorkload(cluster, workload);
  const autoscaler = owner && autoscalerOf(cluster.recorded, owner);
  if (autoscaler === undefined) return undefined;
  const { metadata, spec } = autoscaler;
  const resource = { name: "cpu", target: { type: "Utilization", averageUtilization } };
  const metrics = spec.metrics?.map((metric) =>
    metric.resource?.name === "cpu" ? { ...metric, resource } : metric,
  );
  const path = `/apis/autoscaling/v2/namespaces/${metadata.namespace}/horizontalpodautoscalers`;
  return patch(`${path}/${metadata.name}`, { metrics });
}

/** @returns undefined if the object to change does not exist */
export function settingCommand(
  cluster: Cluster,
  { knob, workload, value }: KnobSetting,
): Command | undefined {
  const pods = findWorkload(cluster, workload)?.spec.template.spec;
  const podsWith = (spec: object): Command => patchWorkloadCommand(workload, { template: { spec } });
  switch (knob) {
    case "replicas":
      return patchWorkloadCommand(workload, { replicas: value });
    case "tolerationSeconds": {
      const own = NODE_FAILURE_TAINTS.map((key) => ({
        key,
        operator: "Exists",
        effect: "NoExecute",
        tolerationSeconds: value,
      }));
      const isOther = ({ key = "" }: Toleration): boolean => !NODE_FAILURE_TAINTS.includes(key);
      return podsWith({ tolerations: [...(pods?.tolerations ?? []).filter(isOther), ...own] });
    }
    case "maxUnavailable": {
      const rollingUpdate = { maxUnavailable: `${value}%`, maxSurge: value === 0 ? 1 : 0 };
      return patchWorkloadCommand(workload, { strategy: { type: "RollingUpdate", rollingUpdate } });
    }
    case "minAvailable":
      return budgetCommand(cluster, workload, value);
    case "periodSeconds":
      return podsWith({ containers: withProbePeriod(pods?.containers ?? [], value) });
    case "terminationGracePeriodSeconds":
      return podsWith({ terminationGracePeriodSeconds: value });
    case "averageUtilization":
      return autoscalerCommand(cluster, workload, value);
  }
}
