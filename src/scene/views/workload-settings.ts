/** Reads a workload's tunable settings, other than its replica count, by their API field names. */
import type {
  Container,
  HorizontalPodAutoscaler,
  PodDisruptionBudget,
  PodTemplateSpec,
} from "../../kubernetes/api/types";
import { findCondition } from "../../kubernetes/api/objects/meta";
import { autoscalerTargets } from "../../kubernetes/api/printing/autoscaler-targets";
import { compileLabelMap, compileLabelSelector } from "../../kubernetes/api/requests/selector";
import type { Recorded } from "../../cluster/recorded";
import { noExecuteToleration } from "../effective-timers";
import type { PodView } from "../model/pods";
import type { WorkloadSettings, WorkloadView } from "../model/workloads";

/** The workload fields that the settings come from. */
interface WorkloadObject {
  readonly metadata: { readonly namespace: string; readonly name: string };
  readonly spec: { readonly template?: PodTemplateSpec };
}

/** The PodDisruptionBudget that selects a workload's pods. */
export function budgetOf(
  { podDisruptionBudgets }: Recorded,
  { metadata, spec }: WorkloadObject,
): PodDisruptionBudget | undefined {
  const labels = spec.template?.metadata?.labels ?? {};
  return [...podDisruptionBudgets.values()].find(
    (budget) =>
      budget.metadata.namespace === metadata.namespace &&
      compileLabelSelector(budget.spec.selector).matches(labels),
  );
}

/** The autoscaler that targets a workload. */
export function autoscalerOf(
  { horizontalPodAutoscalers }: Recorded,
  { metadata: { namespace, name } }: WorkloadObject,
  kind = "Deployment",
): HorizontalPodAutoscaler | undefined {
  return [...horizontalPodAutoscalers.values()].find(
    ({ metadata, spec: { scaleTargetRef: target } }) =>
      metadata.namespace === namespace && target.kind === kind && target.name === name,
  );
}

/** True if the workload serves the external users. */
const isSite = ({ services }: Recorded, { metadata, spec }: WorkloadObject, usersService: string): boolean =>
  usersService.startsWith(`${metadata.namespace}/`) &&
  compileLabelMap(services.get(usersService)?.spec.selector).matches(spec.template?.metadata?.labels ?? {});

const cpuTarget = (autoscaler: HorizontalPodAutoscaler | undefined): number | undefined =>
  autoscaler?.spec.metrics?.find(({ resource }) => resource?.name === "cpu")?.resource?.target
    .averageUtilization;

/** The autoscaler and the disruption budget that apply to a workload. */
export function attachedViews(
  recorded: Recorded,
  workload: WorkloadObject,
  kind: string,
): Pick<WorkloadView, "autoscaler" | "budget"> {
  const [autoscaler, budget] = [autoscalerOf(recorded, workload, kind), budgetOf(recorded, workload)];
  const target = autoscaler?.spec.metrics?.length === 1 ? cpuTarget(autoscaler) : undefined;
  const active = findCondition(autoscaler?.status.conditions, "ScalingActive");
  const disabled = active?.reason === "ScalingDisabled" && { isDisabled: true as const };
  // An inactive autoscaler keeps its last measurement in its status.
  const metrics = active?.status === "False" ? undefined : autoscaler?.status.currentMetrics;
  const usage = metrics?.[0]?.resource?.current.averageUtilization;
  const cpu = target !== undefined && { cpu: { target, ...(usage !== undefined && { usage }) } };
  const { minReplicas: min = 1, maxReplicas: max = min } = autoscaler?.spec ?? {};
  return {
    ...(autoscaler && {
      autoscaler: {
        name: autoscaler.metadata.name,
        targets: autoscalerTargets(autoscaler),
        min,
        max,
        ...cpu,
        ...disabled,
      },
    }),
    ...(budget && { budget: { name: budget.metadata.name, desiredHealthy: budget.status.desiredHealthy } }),
  };
}

const periodOf = ({ readinessProbe, livenessProbe }: Container): number | undefined =>
  (readinessProbe ?? livenessProbe)?.periodSeconds;

/** The API server's default for how long pods stay on an unreachable node. */
const DEFAULT_TOLERATION_SECONDS = 300;
const UNREACHABLE = "node.kubernetes.io/unreachable";

export function workloadSettingsOf(
  recorded: Recorded,
  workload: WorkloadObject,
  usersService: string,
  replicas: readonly PodView[] = [],
): WorkloadSettings {
  const {
    containers = [],
    tolerations = [],
    terminationGracePeriodSeconds: grace,
  } = workload.spec.template?.spec ?? {};
  const periodSeconds = containers.map(periodOf).find((period) => period !== undefined);
  const isRestarted = containers.some(({ livenessProbe }) => livenessProbe !== undefined);
  const budget = budgetOf(recorded, workload);
  const minAvailable = budget === undefined ? 0 : budget.spec.minAvailable;
  // A pod has the default of the API server that admitted it.
  const admitted = recorded.podByUid(replicas.at(-1)?.uid ?? "")?.spec.tolerations;
  const toleration =
    noExecuteToleration(UNREACHABLE, tolerations) ?? noExecuteToleration(UNREACHABLE, admitted);
  const tolerationSeconds =
    toleration === undefined ? DEFAULT_TOLERATION_SECONDS : toleration.tolerationSeconds;
  const averageUtilization = cpuTarget(autoscalerOf(recorded, workload));
  return {
    ...(tolerationSeconds !== undefined && { tolerationSeconds }),
    ...(periodSeconds !== undefined && { periodSeconds }),
    ...(isRestarted && grace !== undefined && { terminationGracePeriodSeconds: grace }),
    ...(averageUtilization !== undefined &&
      isSite(recorded, workload, usersService) && { averageUtilization }),
    ...(typeof minAvailable === "number" && { minAvailable }),
  };
}
