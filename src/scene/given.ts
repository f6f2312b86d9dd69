/** Reads a workload's tunable settings, other than its replica count, by their API field names. */
import type {
  Container,
  HorizontalPodAutoscaler,
  PodDisruptionBudget,
  PodTemplateSpec,
} from "../sim/api/types";
import { compileLabelMap, compileLabelSelector } from "../sim/api/requests/selector";
import { SITE } from "../sim/cluster/published";
import type { Recorded } from "../sim/cluster/recorded";
import { noExecuteToleration } from "./effective-timers";
import type { Given, PodView } from "./types";

/** The workload fields that the settings come from. */
interface Keeper {
  readonly metadata: { readonly namespace: string; readonly name: string };
  readonly spec: { readonly template: PodTemplateSpec };
}

/** The PodDisruptionBudget that selects a workload's pods. */
export function budgetOf(
  { podDisruptionBudgets }: Recorded,
  { metadata, spec }: Keeper,
): PodDisruptionBudget | undefined {
  const labels = spec.template.metadata?.labels ?? {};
  return [...podDisruptionBudgets.values()].find(
    (budget) =>
      budget.metadata.namespace === metadata.namespace &&
      compileLabelSelector(budget.spec.selector).matches(labels),
  );
}

/** The autoscaler that targets a Deployment. */
export function autoscalerOf(
  { horizontalPodAutoscalers }: Recorded,
  { metadata: { namespace, name } }: Keeper,
): HorizontalPodAutoscaler | undefined {
  return [...horizontalPodAutoscalers.values()].find(
    ({ metadata, spec: { scaleTargetRef: target } }) =>
      metadata.namespace === namespace && target.kind === "Deployment" && target.name === name,
  );
}

/** True if the workload serves the external users. */
const isSite = ({ services }: Recorded, { metadata, spec }: Keeper): boolean =>
  SITE.startsWith(`${metadata.namespace}/`) &&
  compileLabelMap(services.get(SITE)?.spec.selector).matches(spec.template.metadata?.labels ?? {});

const cpuTarget = (autoscaler: HorizontalPodAutoscaler | undefined): number | undefined =>
  autoscaler?.spec.metrics?.find(({ resource }) => resource?.name === "cpu")?.resource?.target
    .averageUtilization;

const periodOf = ({ readinessProbe, livenessProbe }: Container): number | undefined =>
  (readinessProbe ?? livenessProbe)?.periodSeconds;

/** The API server's default for how long pods stay on an unreachable node. */
const USUAL_TOLERATION = 300;
const UNREACHABLE = "node.kubernetes.io/unreachable";

export function givenOf(recorded: Recorded, keeper: Keeper, replicas: readonly PodView[] = []): Given {
  const {
    containers = [],
    tolerations = [],
    terminationGracePeriodSeconds: grace,
  } = keeper.spec.template.spec ?? {};
  const periodSeconds = containers.map(periodOf).find((period) => period !== undefined);
  const isRestarted = containers.some(({ livenessProbe }) => livenessProbe !== undefined);
  const budget = budgetOf(recorded, keeper);
  const minAvailable = budget === undefined ? 0 : budget.spec.minAvailable;
  // A pod has the default of the API server that admitted it.
  const admitted = recorded.podByUid(replicas.at(-1)?.uid ?? "")?.spec.tolerations;
  const bears = noExecuteToleration(UNREACHABLE, tolerations) ?? noExecuteToleration(UNREACHABLE, admitted);
  const tolerationSeconds = bears === undefined ? USUAL_TOLERATION : bears.tolerationSeconds;
  const averageUtilization = cpuTarget(autoscalerOf(recorded, keeper));
  return {
    ...(tolerationSeconds !== undefined && { tolerationSeconds }),
    ...(periodSeconds !== undefined && { periodSeconds }),
    ...(isRestarted && grace !== undefined && { terminationGracePeriodSeconds: grace }),
    ...(averageUtilization !== undefined && isSite(recorded, keeper) && { averageUtilization }),
    ...(typeof minAvailable === "number" && { minAvailable }),
  };
}
