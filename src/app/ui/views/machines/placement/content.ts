/** Chooses the resources and pods that the placement picture shows. */
import { amountsOf, RESOURCES, type Resource } from "../../../../i18n/placement";
import type { NodeView } from "../../../../../scene/model/hosts";
import type { PodView, Verdict } from "../../../../worker/protocol/protocol";
import { byImportance } from "../../shared/kit/pod-ranking";

type Requests = Pick<PodView, "cpuMilli" | "memoryBytes">;

export const requestOf = (pod: Requests, resource: Resource): number =>
  resource === "cpu" ? pod.cpuMilli : pod.memoryBytes;

/** The resources of which a node has at least half requested, or too little left for a waiting pod. */
export const scarceResources = (nodes: readonly NodeView[], waiting: readonly Requests[]): Resource[] =>
  RESOURCES.filter((resource) =>
    nodes.some((node) => {
      const [requested, total] = amountsOf(node, resource);
      const isTooLarge = (pod: Requests): boolean => requested + requestOf(pod, resource) > total;
      return total > 0 && (2 * requested >= total || waiting.some(isTooLarge));
    }),
  );

/** The `max` most important pods, in their order. Among equals, those without a line are left out first. */
export function listedPods(
  pods: readonly PodView[],
  max: number,
  truth: boolean,
  hasLine: (pod: PodView) => boolean = () => false,
): readonly PodView[] {
  const joinedFirst = pods.toSorted((a, b) => Number(hasLine(b)) - Number(hasLine(a)));
  const kept = new Set(byImportance(joinedFirst, truth).slice(0, max));
  return pods.filter((pod) => kept.has(pod));
}

/** The scheduler's verdict, if it rejected all of these nodes for the same reason. */
export function commonVerdict<T extends Pick<Verdict, "node" | "reason">>(
  verdicts: readonly T[],
  nodes: readonly string[],
): T | undefined {
  const [first, ...others] = nodes.map((id) => verdicts.find(({ node }) => node === id));
  return first?.reason && others.every((one) => one?.reason === first.reason) ? first : undefined;
}

/** The facts that pods show, since they tell them apart or decide where they run. */
export interface Differences {
  /** Set if their priorities differ. */
  readonly topPriority: number | undefined;
  readonly hasKinds: boolean;
  readonly taints: NonNullable<NodeView["chips"]>;
}

/** The keys of those taints that a pod tolerates. */
export function toleratedKeys(
  { tolerated = [] }: Pick<PodView, "tolerated">,
  taints: Differences["taints"],
): readonly string[] {
  const matched = taints.filter((taint) =>
    tolerated.some((one) =>
      (["key", "value", "effect"] as const).every((name) => (one[name] ?? taint[name]) === taint[name]),
    ),
  );
  return [...new Set(matched.map(({ key }) => key))];
}

/** `Pod` for a pod without an owner. */
export const kindOf = ({ workload }: Pick<PodView, "workload">): string => workload.split("/")[0] ?? "";

/** @param hasStorage disks leave no height for the kinds of workloads */
export function differencesOf(
  pods: readonly Pick<PodView, "workload" | "priority">[],
  nodes: readonly Pick<NodeView, "chips">[],
  hasStorage: boolean,
): Differences {
  const priorities = new Set(pods.map(({ priority = 0 }) => priority));
  return {
    topPriority: priorities.size > 1 ? Math.max(...priorities) : undefined,
    hasKinds: !hasStorage && new Set(pods.map(kindOf)).size > 1,
    taints: nodes.flatMap(({ chips = [] }) => chips.filter(({ effect }) => effect)),
  };
}
