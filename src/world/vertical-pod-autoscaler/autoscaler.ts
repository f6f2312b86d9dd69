/**
 * The Vertical Pod Autoscaler: a recommender computes requests, an updater evicts pods that deviate, and an
 * admission controller applies the requests to new pods.
 */
import type { Change, Review } from "../kit/admission-review";
import {
  daemonSets,
  deployments,
  formatBytes,
  formatMilli,
  formatTime,
  isPodReady,
  klogS,
  milliValue,
  pods,
  quantityProblem,
  replicaSets,
  statefulSets,
  value,
  type Pod,
  type ResourceDefinition,
} from "../kit/api";
import type { Informer, RestClient } from "../kit/client";
import { definitionOf, follow } from "../kit/custom-kinds";
import { MINUTE, type Process, type Task } from "../kit/kernel";
import { numberAt, textAt, type Custom } from "../kit/operands";
import { MIB } from "../kit/runtime";
import { at, isRecord, recordsIn, textIn } from "../kit/shared";

const VPAS = definitionOf("autoscaling.k8s.io/v1", "VerticalPodAutoscaler", "verticalpodautoscalers", true);
const METRICS = definitionOf("metrics.k8s.io/v1beta1", "PodMetrics", "pods", true);
const WORKLOADS: readonly ResourceDefinition[] = [deployments, statefulSets, daemonSets, replicaSets];
/** Safety margin over observed usage. */
const MARGIN = 1.15;
/** The number of samples retained, which covers one day. */
const DAY = 1440;

/** `least` is the minimum recommendation per pod. */
const RESOURCES = [
  { name: "cpu", least: 25, read: milliValue, write: formatMilli },
  { name: "memory", least: 250 * MIB, read: value, write: formatBytes },
] as const;
type Resource = (typeof RESOURCES)[number];

function amountAt(from: unknown, path: string, { name, read }: Resource): number | undefined {
  const text = textAt(from, `${path}.${name}`, "");
  return quantityProblem(text) === undefined ? read(text) : undefined;
}

const modeOf = (vpa: Custom): string => textAt(vpa, "spec.updatePolicy.updateMode", "Recreate");

function policyOf(vpa: Custom, container: string): unknown {
  const all = recordsIn(at(vpa, "spec.resourcePolicy.containerPolicies"));
  return [container, "*"].map((name) => all.find((one) => one["containerName"] === name)).find(isRecord);
}

const adviceFor = (vpa: Custom, container: unknown): unknown =>
  recordsIn(at(vpa, "status.recommendation.containerRecommendations")).find(
    (one) => one["containerName"] === textIn(container, "name"),
  );

/** Tracks autoscalers and matches pods to them. */
class Targets {
  readonly vpas: Informer<Custom>;
  readonly #workloads: readonly Informer<Custom>[];

  constructor(client: RestClient) {
    this.vpas = follow(client, VPAS);
    this.#workloads = WORKLOADS.map(({ kind, resource }) =>
      follow(client, definitionOf("apps/v1", kind, resource, true)),
    );
  }

  governs(vpa: Custom, namespace: string | undefined, labels: unknown): boolean {
    const workload = this.#workloads
      .find(({ def }) => def.kind === at(vpa, "spec.targetRef.kind"))
      ?.list()
      .find(
        ({ metadata }) =>
          metadata.namespace === namespace && metadata.name === at(vpa, "spec.targetRef.name"),
      );
    const wanted = at(workload, "spec.selector.matchLabels");
    return (
      vpa.metadata.namespace === namespace &&
      isRecord(wanted) &&
      Object.entries(wanted).every(([key, label]) => textIn(labels, key) === label)
    );
  }
}

/** Computes a container's recommendation from its samples. Fewer samples give wider bounds. */
function advice(
  vpa: Custom,
  container: string,
  samples: readonly (readonly number[])[],
  among: number,
): object {
  const policy = policyOf(vpa, container);
  const controlled = at(policy, "controlledResources");
  const days = samples.length / DAY;
  const amounts = (share: number, factor: number, isCapped = true): object =>
    Object.fromEntries(
      RESOURCES.flatMap((resource, i) => {
        if (Array.isArray(controlled) && !controlled.includes(resource.name)) return [];
        const used = samples.map((sample) => sample[i] ?? 0).toSorted((a, b) => a - b);
        const free = Math.max(
          (used[Math.floor(share * used.length)] ?? 0) * MARGIN * factor,
          resource.least / among,
        );
        const [min = 0, max = Infinity] = ["minAllowed", "maxAllowed"].map((key) =>
          amountAt(policy, key, resource),
        );
        return [
          [resource.name, resource.write(Math.ceil(isCapped ? Math.min(Math.max(free, min), max) : free))],
        ];
      }),
    );
  const doubt = 1 + 0.001 / days;
  return {
    containerName: container,
    lowerBound: amounts(0.5, 1 / (doubt * doubt)),
    target: amounts(0.9, 1),
    uncappedTarget: amounts(0.9, 1, false),
    upperBound: amounts(0.95, 1 + 1 / days),
  };
}

function* recommend(client: RestClient, targets: Targets): Task {
  const known = new Map<string, { readonly since: string; readonly samples: Map<string, number[][]> }>();
  for (;;) {
    yield MINUTE;
    const measured = yield* client.list(METRICS, undefined, { quiet: true });
    for (const vpa of targets.vpas.list()) {
      const { uid, namespace, name } = vpa.metadata;
      const { since, samples } = known.get(uid) ?? {
        since: formatTime(client.process.wallTime),
        samples: new Map<string, number[][]>(),
      };
      known.set(uid, { since, samples });
      for (const pod of measured.ok ? measured.value.items : []) {
        if (!targets.governs(vpa, pod.metadata.namespace, pod.metadata.labels)) continue;
        for (const container of recordsIn(at(pod, "containers"))) {
          const key = textAt(container, "name", "");
          const sample = RESOURCES.map((resource) => amountAt(container, "usage", resource) ?? 0);
          samples.set(key, [...(samples.get(key) ?? []).slice(1 - DAY), sample]);
        }
      }
      const containerRecommendations = [...samples]
        .filter(([container]) => at(policyOf(vpa, container), "mode") !== "Off")
        .map(([container, own]) => advice(vpa, container, own, samples.size));
      const condition = {
        type: "RecommendationProvided",
        status: samples.size > 0 ? "True" : "False",
        lastTransitionTime: since,
      };
      const body = { status: { conditions: [condition], recommendation: { containerRecommendations } } };
      yield* client.patch(VPAS, namespace, name, { type: "merge", body, subresource: "status" });
    }
  }
}

/** A container's recommended resources, with limits scaled proportionally. Undefined if there is no recommendation. */
function resourcesFor(vpa: Custom, container: unknown): object | undefined {
  const advised = adviceFor(vpa, container);
  if (advised === undefined) return undefined;
  const [requests, limits] = ["requests", "limits"].map((key): Record<string, unknown> => {
    const own = at(container, `resources.${key}`);
    return isRecord(own) ? { ...own } : {};
  });
  if (requests === undefined || limits === undefined) return undefined;
  const keepsLimits = at(policyOf(vpa, textAt(container, "name", "")), "controlledValues") === "RequestsOnly";
  for (const resource of RESOURCES) {
    const target = amountAt(advised, "target", resource);
    if (target === undefined) continue;
    const limit = amountAt(container, "resources.limits", resource);
    const before = amountAt(container, "resources.requests", resource) || limit;
    requests[resource.name] = resource.write(keepsLimits ? Math.min(target, limit ?? Infinity) : target);
    if (limit !== undefined && before && !keepsLimits)
      limits[resource.name] = resource.write(Math.ceil((limit * target) / before));
  }
  return { requests, limits };
}

/** True if any of a container's requests is outside the recommended bounds. */
const isOutOfBounds = (vpa: Custom, container: unknown): boolean =>
  RESOURCES.some((resource) => {
    const advised = adviceFor(vpa, container);
    const [min, max = Infinity] = ["lowerBound", "upperBound"].map((key) => amountAt(advised, key, resource));
    const asked = amountAt(container, "resources.requests", resource) ?? 0;
    return min !== undefined && (asked < min || asked > max);
  });

/** Resizes a pod in place if the mode and the API server allow it, and evicts it otherwise. */
function* renew(client: RestClient, vpa: Custom, pod: Pod): Task {
  const { namespace, name } = pod.metadata;
  const about = { pod: `${namespace}/${name}` };
  if (modeOf(vpa) === "InPlaceOrRecreate") {
    const containers = pod.spec.containers.map((one) => ({
      name: one.name,
      resources: resourcesFor(vpa, one),
    }));
    const body = { spec: { containers: containers.filter(({ resources }) => resources !== undefined) } };
    const resized = yield* client.patch(pods, namespace, name, {
      type: "strategic",
      body,
      subresource: "resize",
    });
    if (resized.ok) return klogS(client.process, "I", "updater.go:300", "In-place updated pod", about);
  }
  klogS(client.process, "I", "updater.go:330", "Evicting pod", about);
  yield* client.raw({
    method: "POST",
    path: `/api/v1/namespaces/${namespace}/pods/${name}/eviction`,
    query: {},
    headers: { "content-type": "application/json" },
    body: { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace } },
  });
}

/** Updates at most one pod per autoscaler per minute, skipping workloads with too few replicas. */
function* update(client: RestClient, targets: Targets): Task {
  const all = follow(client, pods);
  for (;;) {
    yield MINUTE;
    for (const vpa of targets.vpas.list().filter((one) => !/^(?:Off|Initial)$/.test(modeOf(one)))) {
      const own = all
        .list()
        .filter(
          (pod) => targets.governs(vpa, pod.metadata.namespace, pod.metadata.labels) && isPodReady(pod),
        );
      const astray = own.find((pod) =>
        pod.spec.containers.some((container) => isOutOfBounds(vpa, container)),
      );
      const requiredPods = numberAt(vpa, "spec.updatePolicy.minReplicas", 2);
      if (astray === undefined) continue;
      if (own.length >= requiredPods) yield* renew(client, vpa, astray);
      else
        klogS(client.process, "I", "pods_restriction_factory.go:212", "Too few replicas", {
          livePods: own.length,
          requiredPods,
        });
    }
  }
}

/** The state of each admission controller process. */
const admitting = new WeakMap<Process, Targets>();

export function* scaleVertically(client: RestClient, image: string): Task {
  const targets = new Targets(client);
  if (image.includes("recommender")) yield* recommend(client, targets);
  else if (image.includes("updater")) yield* update(client, targets);
  else admitting.set(client.process, targets);
}

/** Builds the resource patch for a new pod. */
export function resized(process: Process, { namespace, object }: Review): readonly Change[] {
  const targets = admitting.get(process);
  const vpa = targets?.vpas
    .list()
    .find((one) => modeOf(one) !== "Off" && targets.governs(one, namespace, object?.metadata.labels));
  if (vpa === undefined) return [];
  const changes = recordsIn(at(object, "spec.containers")).flatMap((container, i): Change[] => {
    const resources = resourcesFor(vpa, container);
    return resources === undefined
      ? []
      : [{ op: "add", path: `/spec/containers/${i}/resources`, value: resources }];
  });
  const annotations = {
    ...object?.metadata.annotations,
    vpaUpdates: `Pod resources updated by ${vpa.metadata.name}`,
  };
  return changes.length === 0
    ? []
    : [...changes, { op: "add", path: "/metadata/annotations", value: annotations }];
}
