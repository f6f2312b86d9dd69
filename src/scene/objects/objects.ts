/** Builds the Objects view for a point in time. */
import { compareText } from "../../shared/text/compare";
import { FNV_START, hex8, mixText } from "../../shared/encoding/hash";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import { namespacesOf } from "../../shared/contracts/views";
import type { Cluster } from "../../cluster/cluster";
import { withAddresses } from "./addresses";
import { fold } from "./fold";
import { graphOf, type NamespaceGraph } from "./graph";
import { withoutKinds } from "./hide";
import { withLabels } from "./labels";
import { limitsOf } from "./limits";
import { markOf } from "./object-node";
import { joined, NOTHING, type Part } from "./parts";
import { permissionsOf } from "./permissions";
import { currentRefusals, type Refusal } from "./refusals";
import { simplified } from "./simplify";
import { storedAt, type StoredObjects } from "./stored";
import type { ObjectGraph, ObjectNode, ObjectsQuery, ObjectsView, Role, WorkloadRow } from "./types";
import { Workloads } from "./workloads";

const MAX_WORKLOADS = 12;
const MAX_CARDS = 200;

/** These refer to pods. What the pods themselves use has nothing to do with them. */
const POD_REFERRERS: ReadonlySet<Role | undefined> = new Set(["service", "slice", "route", "policy"]);

const EMPTY = { namespaces: [], hiddenKinds: [], workloads: [], cards: [], edges: [], omitted: 0 };

/**
 * Picks the namespace of the selection, else of the caption, else the last one shown, else one with pods. Captions
 * about system namespaces are ignored.
 */
function namespaceOf(
  stored: StoredObjects,
  { selected, narratedIds = [], lastNamespace, ignoredNamespaces = [] }: ObjectsQuery,
): string {
  let captionNamespace: string | undefined;
  const withPods = new Set<string>();
  for (const [subject, object] of stored) {
    const { namespace, uid = "" } = object.metadata;
    if (namespace === undefined) continue;
    const mark = markOf(subject, object);
    if (mark === selected) return namespace;
    if (isInSystemNamespace({ namespace }) || ignoredNamespaces.includes(namespace)) continue;
    if (object.kind === "Pod") withPods.add(namespace);
    const isCaptioned = narratedIds.includes(uid) || narratedIds.includes(mark.slice(mark.indexOf(":") + 1));
    if (isCaptioned && (captionNamespace === undefined || namespace === lastNamespace))
      captionNamespace = namespace;
  }
  const [first = "default"] = withPods.has("default") ? [] : [...withPods].sort(compareText);
  return captionNamespace ?? (stored.has(`namespaces/${lastNamespace}`) ? lastNamespace : undefined) ?? first;
}

const isDeadEnd = ({ missing }: ObjectNode): boolean => missing !== undefined && missing.key !== "optional";

function rowsOf({ nodes }: ObjectGraph, { members }: Workloads): WorkloadRow[] {
  if (members.size - Number(members.has("rest")) <= MAX_WORKLOADS) return [];
  return [...members].map(([id, ids]) => {
    const all = [...ids].flatMap((one) => nodes.get(one) ?? []);
    const pods = all.filter(({ role, missing }) => role === "pod" && !missing).length;
    return { id, pods, deadEnds: all.filter(isDeadEnd).length };
  });
}

interface WorkloadOptions {
  readonly query: ObjectsQuery;
  /** The number of displayed namespaces. They share the limit of cards, and only a single one has a list. */
  readonly areas: number;
  /** The ServiceAccounts that are drawn among the permissions. */
  readonly accounts: ReadonlySet<string>;
}

function workloadsPart(
  whole: NamespaceGraph,
  { query, areas, accounts }: WorkloadOptions,
): Part & Pick<ObjectsView, "workloads"> {
  const graph = withoutKinds(whole, query.hiddenKinds ?? []);
  const workloads = new Workloads(graph);
  const rows = areas > 1 ? [] : rowsOf(graph, workloads);
  const all = [...graph.nodes.values()];
  const open = [...workloads.members].flatMap(([id, ids]) =>
    rows.length === 0 || id === query.workload ? [ids] : [],
  );
  const selected = all.find(({ mark }) => mark !== "" && mark === query.selected)?.id ?? "";
  const around = open.filter((ids) => ids.has(selected));
  const chosen = POD_REFERRERS.has(graph.nodes.get(selected)?.role)
    ? around.map(
        () =>
          new Set([
            selected,
            ...workloads.edgesFrom(selected).flatMap(({ type, to }) => (type === "uses" ? to : [])),
          ]),
      )
    : around;
  const owned = new Set(graph.edges.flatMap(({ type, to }) => (type === "owns" ? to : [])));
  const used = new Set(graph.edges.map(({ to }) => to));
  const nodes = all.filter((node) => {
    if (accounts.has(node.id) && !owned.has(node.id)) return false;
    const isDetail = node.role === "config" && !isDeadEnd(node) && workloads.edgesFrom(node.id).length === 0;
    return (isDetail && used.has(node.id) && !owned.has(node.id) ? chosen : open).some((ids) =>
      ids.has(node.id),
    );
  });
  const folded = fold(nodes, workloads, query.isOnSlide === true);
  // Over the limit, claims are dropped first, since each folded pod may have one.
  const rank = (card: ObjectNode): number => (isDeadEnd(card) ? 0 : card.role === "claim" ? 2 : 1);
  const kept = new Set(
    folded.cards
      .toSorted((a, b) => rank(a) - rank(b))
      .slice(0, MAX_CARDS / areas)
      .map(({ id }) => id),
  );
  const inChosen = (id: string): boolean => chosen.some((ids) => ids.has(id));
  const cards = new Map(folded.cards.filter(({ id }) => kept.has(id)).map((card) => [card.id, card]));
  const edges = folded.edges.filter((edge) => {
    const [from, to] = [cards.get(edge.from), cards.get(edge.to)];
    if (from === undefined || to === undefined) return false;
    // Hide edges from unselected workloads to shared config, such as a ServiceAccount.
    return (
      edge.type !== "uses" ||
      to.role !== "config" ||
      isDeadEnd(to) ||
      inChosen((from.folded?.members[0] ?? from).id)
    );
  });
  const labeled = withLabels(whole, [...cards.values()], folded.groups);
  return { workloads: rows, cards: labeled, edges, omitted: folded.cards.length - kept.size };
}

function namespacePart(
  stored: StoredObjects,
  namespace: string,
  query: ObjectsQuery,
  { areas, refusals }: { readonly areas: number; readonly refusals: readonly Refusal[] },
): Part & Pick<ObjectsView, "workloads"> {
  const { hiddenKinds = [] } = query;
  const graph = graphOf(stored, namespace);
  const permissions = hiddenKinds.includes("permissions")
    ? NOTHING
    : permissionsOf(stored, namespace, graph, refusals);
  const rest = joined([permissions, limitsOf(graph, hiddenKinds)]);
  const accounts = new Set(permissions.cards.flatMap(({ id, role }) => (role === "subject" ? id : [])));
  const main = hiddenKinds.includes("workloads")
    ? { ...NOTHING, workloads: [] }
    : workloadsPart(graph, { query, areas, accounts });
  // In a list of workloads, permissions and limits are among the other objects.
  const isListed = main.workloads.length > 0;
  const row = main.workloads.find(({ id }) => id === "rest") ?? { id: "rest", pods: 0, deadEnds: 0 };
  const deadEnds = row.deadEnds + rest.cards.filter(isDeadEnd).length;
  const workloads =
    isListed && rest.cards.length > 0
      ? [...main.workloads.filter((one) => one !== row), { ...row, deadEnds }]
      : main.workloads;
  const part = joined(isListed && query.workload !== "rest" ? [main] : [main, rest]);
  const cards = query.isOnSlide ? withAddresses(stored, part.cards, part.edges) : part.cards;
  return {
    ...part,
    workloads,
    cards: cards.map((card) => ({ ...simplified(card, query), area: namespace })),
  };
}

/** Returns null if the page already has this version. */
export function objectsOf(cluster: Cluster, query: ObjectsQuery): ObjectsView | null {
  const stored = storedAt(cluster, query.at);
  if (stored === undefined)
    return {
      ...EMPTY,
      version: "",
      namespace: query.namespace ?? query.lastNamespace ?? "default",
      forgotten: true,
    };
  const named = namespacesOf(query.namespace ?? "");
  const shown = named.length > 0 ? named : [namespaceOf(stored, query)];
  const namespace = shown.join(",");
  const { hiddenKinds = [] } = query;
  const namespaces: string[] = [];
  let hash = mixText(
    FNV_START,
    [namespace, query.workload, query.selected, query.isOnSlide, ...hiddenKinds].join(" "),
  );
  for (const [subject, { kind, metadata }] of stored) {
    if (subject.startsWith("namespaces/")) namespaces.push(metadata.name ?? "");
    // Leases are renewed all the time, and no card shows that.
    hash = mixText(
      hash,
      kind === "Lease" ? `${metadata.ownerReferences?.[0]?.uid}` : (metadata.resourceVersion ?? ""),
    );
  }
  const refusals = currentRefusals(cluster, query.at ?? cluster.kernel.now, stored, shown);
  const requests = refusals.map(({ request: { user, verb, namespace }, resource }) =>
    [user.name, verb, resource, namespace].join(),
  );
  hash = mixText(hash, requests.sort(compareText).join(" "));
  const version = hex8(hash);
  if (version === query.known) return null;
  const parts = shown.map((one) => namespacePart(stored, one, query, { areas: shown.length, refusals }));
  return {
    version,
    namespace,
    namespaces: namespaces.sort(compareText),
    hiddenKinds,
    workloads: parts.flatMap(({ workloads }) => workloads),
    ...joined(parts),
  };
}
