/** Joins the worker's graph with the displayed scene and its broken links. */
import type { ApplicationGraph, ApplicationNode, CallEdge } from "../../../../scene/application/types";
import type { PodView } from "../../../../scene/model/pods";
import type { Problem } from "../../../../scene/model/problems";
import type { Scene } from "../../../../scene/model/scene";
import { namespacesOf } from "../../../../shared/contracts/views";
import { workloadIdOf } from "../shared/focus";

export interface Input {
  readonly graph: ApplicationGraph;
  readonly scene: Scene;
  /** The problems that have a `link`. */
  readonly problems: readonly Problem[];
  /** Shows the actual state, and not only the reported one. */
  readonly truth: boolean;
  /** An incident or a question is open. */
  readonly hidesReasons: boolean;
}

export interface Sources extends Input {
  /** Also has the ends of broken links, which may not exist. */
  readonly nodes: ReadonlyMap<string, ApplicationNode>;
  readonly edges: readonly CallEdge[];
  /** The Service or route to which users are sent. */
  readonly entry: string | undefined;
  /** Users send nothing, because their target has no address. */
  readonly isEntryClosed: boolean;
  /** The nodes are in several existing namespaces, which are drawn as frames. */
  readonly hasFrames: boolean;
  /** By workload. */
  readonly pods: ReadonlyMap<string, readonly PodView[]>;
  /** The same at a slide's step before. */
  readonly earlierPods: ReadonlyMap<string, readonly PodView[]>;
  /** By the id of the object that refers to the other. */
  readonly broken: ReadonlyMap<string, readonly Problem[]>;
}

export const CLAIM = "PersistentVolumeClaim";
const ROUTE_KINDS: ReadonlySet<string> = new Set(["Ingress", "HTTPRoute", "GRPCRoute", "Gateway"]);
/** These select or name a workload, and stand in the column of the Services. */
const FRONT_KINDS: ReadonlySet<string> = new Set([
  "Service",
  "HorizontalPodAutoscaler",
  "PodDisruptionBudget",
]);

export function nodeOfId(id: string): ApplicationNode {
  const [kind = "", namespace = "", name = ""] = id.split("/");
  const role = ROUTE_KINDS.has(kind)
    ? "route"
    : FRONT_KINDS.has(kind) || kind === CLAIM
      ? "service"
      : "workload";
  return { id, role, kind, namespace, name };
}

/** The workload at the end of a broken link from the column of the Services. Without one, an empty frame. */
export const targetOf = ({ link }: Problem): string => link?.to ?? `//${link?.from}`;

/** Otherwise, a card in the column of the Services shows the reasons of its broken links itself. */
export const leadsToPods = ({ kind, type }: ApplicationNode): boolean =>
  kind !== CLAIM && type !== "ExternalName";

function withBrokenEnds({ graph, problems }: Input, nodes: Map<string, ApplicationNode>): Problem[] {
  const namespaces = namespacesOf(graph.namespace);
  const used = new Set(graph.nodes.flatMap(({ uses = [] }) => uses.map(({ id }) => id)));
  return problems.filter((problem) => {
    const from = nodeOfId(problem.link?.from ?? "");
    if (used.has(from.id)) return true;
    if (!nodes.has(from.id) && !namespaces.includes(from.namespace)) return false;
    if (!nodes.has(from.id))
      nodes.set(from.id, { ...from, mark: `${problem.subject.kind}:${problem.subject.id}` });
    const to = targetOf(problem);
    if (FRONT_KINDS.has(from.kind) && leadsToPods(nodes.get(from.id) ?? from) && !nodes.has(to))
      nodes.set(to, { ...nodeOfId(problem.link?.to ?? ""), id: to, role: "workload" });
    return true;
  });
}

/** A policy, or the name of a missing object, would give the cause away. A failed call is only a symptom. */
const withoutMissing = ({ nodes, edges }: ApplicationGraph): ApplicationNode[] =>
  nodes
    .filter(({ id, role, mark }) => role !== "service" || mark || edges.some(({ to }) => to === id))
    .map((node) => ({ ...node, policies: [], uses: node.uses?.filter(({ mark }) => mark) ?? [] }));

const podsByWorkload = (scene: Scene): ReadonlyMap<string, readonly PodView[]> =>
  Map.groupBy(Object.values(scene.pods), ({ uid }) => workloadIdOf(scene, uid));

/** @param gone nodes of a slide's step before that no longer exist */
export function sourcesOf(
  input: Input,
  gone: readonly ApplicationNode[],
  before: Scene | undefined,
): Sources {
  const { graph, scene } = input;
  const nodes = new Map(
    [...gone, ...(input.hidesReasons ? withoutMissing(graph) : graph.nodes)].map((node) => [node.id, node]),
  );
  const broken = Map.groupBy(withBrokenEnds(input, nodes), ({ link }) => link?.from ?? "");
  const { target = "", hasNoAddress, requestsPerSecond } = scene.traffic;
  const isEntryClosed = hasNoAddress === true && requestsPerSecond > 0;
  const edges = graph.edges.filter(({ from }) => from !== "users" || !isEntryClosed);
  const chosen = target.split("/").length > 2 ? target : `Service/${target}`;
  const entry = isEntryClosed ? nodes.get(chosen)?.id : edges.find(({ from }) => from === "users")?.to;
  const [pods, earlierPods] = [podsByWorkload(scene), before ? podsByWorkload(before) : new Map()];
  const named = new Set([...nodes.values()].map(({ namespace }) => namespace));
  const hasFrames = graph.namespaces.filter((name) => named.has(name)).length > 1;
  return { ...input, hasFrames, nodes, edges, entry, isEntryClosed, pods, earlierPods, broken };
}

/** The UIDs of the pods to which a Service sends new connections. */
export function endpointsOf({ scene }: Pick<Input, "scene">, service: ApplicationNode): readonly string[] {
  const ready = scene.services[`${service.namespace}/${service.name}`]?.pods ?? [];
  return ready.length > 0 ? ready : (service.fallbackPods ?? []);
}

/** The workloads to which a card in the column of the Services leads. */
export const workloadsBehind = ({ broken, nodes }: Sources, node: ApplicationNode): string[] =>
  [
    ...new Set([
      ...(node.selects ?? []),
      ...(leadsToPods(node) ? (broken.get(node.id) ?? []).map(targetOf) : []),
    ]),
  ].filter((to) => nodes.has(to));
