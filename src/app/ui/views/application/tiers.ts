/** Groups the application into tiers, in the order of its requests, and limits what each draws. */
import type { ApplicationNode, UsedObject } from "../../../../scene/application/types";
import type { PodView } from "../../../../scene/model/pods";
import type { Problem } from "../../../../scene/model/problems";
import { compareText } from "../../../../shared/text/compare";
import { byImportance, hasEnded } from "../shared/kit/pod-ranking";
import { frontCard, perFolder, usedCard, workloadCard } from "./card-content";
import { namespaceOf, type DrawnPod, type Rollout, type Tier } from "./drawing";
import { isAboutCall } from "./links";
import { podErrorsOf } from "./pod-errors";
import { workloadsBehind, type Sources } from "./sources";
import { MAX_NAMED_PODS } from "./workload-layout";

/** The pods of the whole picture, of one tier, and of a tier in which each pod has a row for its claims. */
const MAX_PODS = { all: 120, tier: 40, withClaims: 6 };
const MAX_USED = 8;
/** With more tiers the picture may scroll, so those with broken links come first. */
export const MANY_TIERS = 10;

/** A Service stands in the row of its first workload, unless that is in another namespace. */
function tierKeyOf(sources: Sources, node: ApplicationNode): string {
  const behind = (node.role === "service" ? workloadsBehind(sources, node) : []).filter(
    (id) => (sources.nodes.get(id)?.namespace || node.namespace) === node.namespace,
  );
  return behind.find((id) => id.endsWith(`/${node.name}`)) ?? behind[0] ?? node.id;
}

/** Depth first, so that a tier is followed by the one that it calls. */
function inRequestOrder(sources: Sources): ApplicationNode[] {
  const { nodes, edges, entry, broken } = sources;
  const calls = Map.groupBy(edges, ({ from }) => from);
  const called = new Set(edges.flatMap(({ to }) => [to, ...(nodes.get(to)?.selects ?? [])]));
  const ordered = new Set<ApplicationNode>();
  const visit = (id: string | undefined): void => {
    const node = nodes.get(id ?? "");
    if (node === undefined || ordered.has(node)) return;
    ordered.add(node);
    const behind =
      node.role === "service" ? [tierKeyOf(sources, node), ...workloadsBehind(sources, node)] : [];
    // The workloads of one Service stay together.
    const fresh = [...new Set(behind)]
      .flatMap((to) => nodes.get(to) ?? [])
      .filter((one) => !ordered.has(one));
    for (const workload of fresh) ordered.add(workload);
    for (const { to } of [
      ...(node.rules ?? []),
      ...[node, ...fresh].flatMap((one) => calls.get(one.id) ?? []),
    ])
      visit(to);
    visit(node.aliasOf);
  };
  const all = [...nodes.values()].sort((a, b) => compareText(a.name, b.name) || compareText(a.id, b.id));
  const roots = [
    ...all.filter(({ id }) => all.length > 2 * MANY_TIERS && broken.has(id)),
    ...all.filter(({ id }) => id === entry),
    ...all.filter(({ role }) => role === "route"),
    ...all.filter(({ id }) => calls.has(id) && !called.has(id) && id !== "users"),
    ...all.filter(({ role }) => role === "service"),
    ...all,
  ];
  for (const { id } of roots) visit(id);
  return [...ordered];
}

/** Orders `db-2` before `db-10`. */
const byName = (a: PodView, b: PodView): number =>
  a.name.length - b.name.length || compareText(a.name, b.name);

function rolloutOf({ scene, pods }: Sources, id: string): Rollout | undefined {
  const workload = scene.workloads[id];
  if (workload?.kind !== "Deployment" || !workload.rolling) return undefined;
  return {
    total: pods.get(id)?.filter((pod) => pod.recorded && !hasEnded(pod)).length ?? 0,
    maxTotal: workload.maxTotal,
    terminating: pods.get(id)?.filter(({ look }) => look === "terminating").length ?? 0,
    available: workload.replicaSets.reduce((sum, { available }) => sum + available, 0),
    minAvailable: workload.minAvailable,
  };
}

/** Pods of a slide's step before come first, as they did then. */
function podsOf(sources: Sources, node: ApplicationNode, limit: number): DrawnPod[] {
  const [all, earlier] = [sources.pods.get(node.id) ?? [], sources.earlierPods.get(node.id) ?? []];
  const failing = new Set(sources.edges.flatMap(podErrorsOf).map(({ pod }) => pod));
  // One pod that returns errors is always drawn, since no other line shows them.
  const example = all.find(({ uid }) => failing.has(uid));
  const shown =
    all.length <= limit
      ? all
      : byImportance(all.toSorted(byName), sources.truth)
          .toSorted((a, b) => Number(b === example) - Number(a === example))
          .slice(0, limit - 1);
  // Deleted pods must not cost the others their names, nor seem to exceed the limit of a rollout.
  const places = rolloutOf(sources, node.id) ? 0 : Math.min(limit, MAX_NAMED_PODS);
  const gone = earlier
    .filter(({ uid }) => !sources.scene.pods[uid])
    .slice(0, Math.max(0, places - all.length));
  const isNew = ({ pod }: DrawnPod): number => Number(!earlier.some(({ uid }) => uid === pod.uid));
  return [
    ...shown.map((pod) => ({
      pod,
      version: node.versions?.[pod.uid],
      isIsolated: node.policies?.some(({ pods }) => pods.includes(pod.uid)) === true,
    })),
    ...gone.map((pod) => ({ pod, isGone: true })),
  ].sort((a, b) => isNew(a) - isNew(b) || byName(a.pod, b.pod));
}

export interface Tiers {
  readonly routes: readonly ApplicationNode[];
  readonly tiers: readonly Tier[];
  readonly omitted: number;
}

type Content = Omit<Tier, "key" | "fronts"> & { readonly omitted: number };

const NO_WORKLOAD: Content = {
  workload: undefined,
  pods: [],
  hiddenPods: 0,
  reserved: 0,
  want: 0,
  used: [],
  omitted: 0,
};

/** Services, policies and workloads have their own places in the picture. */
const isAboutUse = ({ nodes }: Sources, { link }: Problem): boolean =>
  link?.to !== undefined &&
  !/^(?:Service|NetworkPolicy)\//.test(link.to) &&
  nodes.get(link.to)?.role !== "workload";

function contentOf(sources: Sources, node: ApplicationNode, share: number): Content {
  const problems = (sources.broken.get(node.id) ?? []).filter(
    (problem) => !sources.edges.some((edge) => edge.from === node.id && isAboutCall(problem, edge)),
  );
  const references = Map.groupBy(
    problems.filter((problem) => isAboutUse(sources, problem)),
    ({ link }) => link?.to ?? "",
  );
  const { uses = [] } = node;
  const pods = podsOf(
    sources,
    node,
    uses.some((use) => use.pods) ? Math.min(share, MAX_PODS.withClaims) : share,
  );
  const isOfDrawnPod = (use: UsedObject): boolean =>
    !use.pods?.length || pods.some(({ pod }) => use.pods?.includes(pod.uid));
  const further = [...references.keys()].filter((id) => !uses.some((use) => use.id === id));
  const used = [
    ...uses.filter(isOfDrawnPod),
    ...further.map((id) => ({ id, paths: [], variables: [] })),
  ].flatMap((use) =>
    perFolder(sources, usedCard(sources, node.id, use, references.get(use.id) ?? []), use, pods),
  );
  const shown = new Set(used.toSorted((a, b) => b.notes.length - a.notes.length).slice(0, MAX_USED));
  const workload = sources.scene.workloads[node.id];
  return {
    workload: workloadCard(
      sources,
      node,
      problems.filter((problem) => !references.get(problem.link?.to ?? "")?.includes(problem)),
    ),
    pods,
    hiddenPods: (sources.pods.get(node.id)?.length ?? 0) - pods.filter(({ isGone }) => !isGone).length,
    reserved: workload?.rolling ? Math.min(share, workload.maxTotal) : 0,
    want: workload?.want ?? 0,
    rollout: rolloutOf(sources, node.id),
    used: used.filter((card) => shown.has(card)),
    omitted: uses.length + further.length - new Set([...shown].map(({ id }) => id)).size,
  };
}

/** Moves each item up to the earlier ones with its key. */
const together = <Item>(items: readonly Item[], keyOf: (item: Item) => string | undefined): Item[] =>
  [...Map.groupBy(items, keyOf).values()].flat();

export function tiersOf(sources: Sources): Tiers {
  const ordered = inRequestOrder(sources);
  const rows = Map.groupBy(
    ordered.filter(({ role }) => role !== "users" && role !== "route"),
    (node) => tierKeyOf(sources, node),
  );
  const share = Math.max(2, Math.min(MAX_PODS.tier, Math.floor(MAX_PODS.all / rows.size)));
  const tiers = [...rows].map(([key, nodes]) => {
    const workload = nodes.find(({ role }) => role === "workload");
    const fronts = nodes.filter((node) => node !== workload).map((node) => frontCard(sources, node));
    return {
      key,
      fronts,
      ...(workload ? contentOf(sources, workload, share) : NO_WORKLOAD),
    };
  });
  const routes = ordered.filter(({ role }) => role === "route");
  return {
    routes: together(
      routes.toSorted((a, b) => Number(b.id === sources.entry) - Number(a.id === sources.entry)),
      ({ namespace }) => namespace,
    ),
    tiers: together(tiers, namespaceOf),
    omitted: tiers.reduce((sum, { omitted }) => sum + omitted, 0),
  };
}
