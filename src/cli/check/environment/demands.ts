/** The scheduling demands of the manifests' workloads, as they are after admission. */
import { at } from "../../../shared/data/record";
import { horizontalPodAutoscalers } from "../../../kubernetes/api/kinds/horizontal-pod-autoscaler";
import { limitRanges } from "../../../kubernetes/api/kinds/limit-range";
import { runtimeClasses } from "../../../kubernetes/api/kinds/runtime-class";
import { resolveIntOrPercent } from "../../../kubernetes/api/objects/meta";
import { specRequests, type Resources } from "../../../kubernetes/api/objects/pod-requests";
import type { Container, Labels, PodSpec, StoredObject } from "../../../kubernetes/api/types";
import type { TwinDraft } from "../../../engine/twin/repair/twin-draft";
import { containersOf, templateOf } from "../../../engine/twin/repair/templates";
import { idOf } from "../input/manifests";

/** Amounts by resource name: millicores for `cpu`, otherwise bytes or units. */
export type Amounts = ReadonlyMap<string, number>;

export interface Demand {
  readonly id: string;
  readonly namespace: string;
  readonly spec: PodSpec;
  readonly labels: Labels | undefined;
  /** The resource requests of one pod. */
  readonly requests: Amounts;
  /** For a DaemonSet, this and `surge` are per node. */
  readonly replicas: number;
  /** Additional pods during a rolling update. */
  readonly surge: number;
  readonly isDaemon: boolean;
}

export const amountsOf = ({ cpuMilli, memoryBytes, ephemeralBytes, extended }: Resources): Amounts =>
  new Map([
    ["cpu", cpuMilli],
    ["memory", memoryBytes],
    ["ephemeral-storage", ephemeralBytes],
    ...(extended ?? []),
  ]);

export const requestsOf = (spec: PodSpec): Amounts =>
  new Map([...amountsOf(specRequests(spec)), ["pods", 1]]);

export const sumOf = <T>(items: readonly T[], amount: (item: T) => number): number =>
  items.reduce((sum, item) => sum + amount(item), 0);

export const demandsIn = (manifests: TwinDraft): readonly Demand[] =>
  manifests.all.flatMap((object) => {
    const template = templateOf(object);
    const replicas = replicasOf(object, manifests);
    if (template?.spec === undefined || replicas <= 0) return [];
    const { namespace = "default" } = object.metadata;
    const spec = admitted(template.spec, namespace, manifests);
    const isDaemon = object.kind === "DaemonSet";
    const maxSurge = at(object, `spec.${isDaemon ? "updateStrategy" : "strategy"}.rollingUpdate.maxSurge`);
    const isSet = typeof maxSurge === "string" || typeof maxSurge === "number";
    return {
      id: idOf({ ...object }),
      namespace,
      spec,
      labels: template.metadata?.labels,
      requests: requestsOf(spec),
      replicas,
      surge: Math.min(replicas, resolveIntOrPercent(isSet ? maxSurge : 0, replicas, "up") || 0),
      isDaemon,
    };
  });

function replicasOf(object: StoredObject, manifests: TwinDraft): number {
  const { kind, metadata } = object;
  const declared = Number(
    at(object, "spec.replicas") ??
      at(object, "spec.parallelism") ??
      at(object, "spec.jobTemplate.spec.parallelism") ??
      1,
  );
  const autoscaler = manifests
    .of(horizontalPodAutoscalers)
    .filter((candidate) => candidate.metadata.namespace === metadata.namespace)
    .find(({ spec }) => spec.scaleTargetRef?.kind === kind && spec.scaleTargetRef.name === metadata.name);
  return declared === 0 ? 0 : Math.max(declared, autoscaler?.spec.minReplicas ?? 0);
}

/** Applies the RuntimeClass, and defaults each missing request to its limit or else from a LimitRange. */
function admitted(spec: PodSpec, namespace: string, manifests: TwinDraft): PodSpec {
  const defaults = manifests
    .of(limitRanges)
    .flatMap((range) => (range.metadata.namespace === namespace ? (range.spec?.limits ?? []) : []))
    .flatMap(({ type, defaultRequest = {} }) => (type === "Container" ? Object.entries(defaultRequest) : []));
  const withRequests = ({ resources, ...container }: Container): Container => ({
    ...container,
    resources: {
      requests: { ...Object.fromEntries(defaults), ...resources?.limits, ...resources?.requests },
    },
  });
  const podLimits = Object.entries(spec.resources?.limits ?? {}).filter(([name]) =>
    containersOf(spec).every(({ resources }) => resources?.requests?.[name] === undefined),
  );
  const runtime = manifests.find(runtimeClasses, undefined, spec.runtimeClassName ?? "");
  return {
    ...spec,
    containers: spec.containers.map(withRequests),
    initContainers: (spec.initContainers ?? []).map(withRequests),
    resources: { requests: { ...Object.fromEntries(podLimits), ...spec.resources?.requests } },
    overhead: { ...runtime?.overhead?.podFixed },
    nodeSelector: { ...runtime?.scheduling?.nodeSelector, ...spec.nodeSelector },
  };
}
