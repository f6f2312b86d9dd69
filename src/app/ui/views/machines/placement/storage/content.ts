/** Decides which disks, folders and lines are drawn, and what the step has changed about them. */
import type { StorageMount, StorageView } from "../../../../../../scene/disks/types";
import { namespacedKey, type NamespacedName } from "../../../../../../shared/kubernetes/namespaced-name";

/** An `unreachable` disk is in another zone than the node. The last two are lines that the step has removed. */
export type LineKind = "mounted" | "attached" | "unreachable" | "unmounted" | "detached";

export interface StorageLine {
  readonly kind: LineKind;
  readonly node: string;
  /** Without it, the line begins at the node. */
  readonly mount?: StorageMount | undefined;
  readonly isNew: boolean;
}

export interface DrawnStorage {
  readonly view: StorageView;
  /** The same disk in the step before. */
  readonly was: StorageView | undefined;
  readonly change: "new" | "gone" | undefined;
  readonly lines: readonly StorageLine[];
}

export const isFormer = (kind: LineKind): boolean => kind === "unmounted" || kind === "detached";

type Link = Pick<StorageLine, "node" | "mount">;

const linksOf = (view: StorageView | undefined): Link[] =>
  view?.nodes.flatMap((node): Link[] => {
    const mounts = view.mounts.filter((mount) => mount.node === node);
    if (mounts.length > 0) return mounts.map((mount) => ({ node, mount }));
    return view.type === "disk" ? [{ node }] : [];
  }) ?? [];

function linesOf(
  now: StorageView | undefined,
  was: StorageView | undefined,
  isCompared: boolean,
): StorageLine[] {
  const [links, earlier] = [linksOf(now), linksOf(was)];
  const lacks = (list: readonly Link[], { node, mount }: Link): boolean =>
    !list.some((one) => one.node === node && one.mount?.uid === mount?.uid);
  const former = earlier.flatMap((link): StorageLine | [] => {
    const isDetached = was?.type === "disk" && !now?.nodes.includes(link.node);
    // A disk that was only attached, and is mounted now, has lost nothing.
    if (!isDetached && !(link.mount && lacks(links, link))) return [];
    return { ...link, kind: isDetached ? "detached" : "unmounted", isNew: false };
  });
  const current = links.map(({ node, mount }): StorageLine => {
    const isNew = mount ? lacks(earlier, { node, mount }) : !was?.nodes.includes(node);
    return { node, mount, kind: mount ? "mounted" : "attached", isNew: isCompared && isNew };
  });
  return [...former, ...current];
}

/** A disk that has gone keeps its place, and the disks follow the order of their first nodes. */
export function compareStorage(
  now: readonly StorageView[],
  before: readonly StorageView[] | undefined,
  nodes: readonly string[],
): DrawnStorage[] {
  const [current, earlier] = [now, before ?? []].map((list) => new Map(list.map((one) => [one.id, one])));
  const placeOf = ({ firstNode }: StorageView): number =>
    nodes.includes(firstNode) ? nodes.indexOf(firstNode) : nodes.length;
  return [...new Map([...(earlier ?? []), ...(current ?? [])]).values()]
    .toSorted((a, b) => placeOf(a) - placeOf(b))
    .map((view) => {
      const [is, was] = [current?.get(view.id), earlier?.get(view.id)];
      const change = !is ? "gone" : before && !was ? "new" : undefined;
      return { view, was, change, lines: linesOf(is, was, before !== undefined) };
    });
}

/**
 * Adds a line from each node that cannot have a zonal disk, while the disk's pod is unschedulable. It replaces
 * the lines that the step has removed, which would cross it.
 * @param blocked the claims of the unschedulable pods
 * @param zones those of the nodes
 */
export function withUnreachable(
  all: readonly DrawnStorage[],
  blocked: readonly NamespacedName[],
  nodes: readonly string[],
  zones: readonly (string | undefined)[],
): DrawnStorage[] {
  const keys = new Set(blocked.map(namespacedKey));
  return all.map((one) => {
    const { zone, claim } = one.view;
    if (!zone || !claim || one.change === "gone" || !keys.has(namespacedKey(claim))) return one;
    const lines = nodes
      .filter((_, at) => zones[at] !== zone)
      .map((node): StorageLine => ({ kind: "unreachable", node, isNew: false }));
    if (lines.length === 0) return one;
    return { ...one, lines: [...one.lines.filter(({ kind }) => !isFormer(kind)), ...lines] };
  });
}

export const hasChangedLine = ({ lines }: DrawnStorage): boolean =>
  lines.some(({ kind, isNew }) => isNew || isFormer(kind));

/** With more disks, there is no room for both an unmounted pod's line and the node's line that replaces it. */
const MAX_DETAILED = 2;

function withoutReplacedLines(storage: DrawnStorage): DrawnStorage {
  const attached = new Set(storage.lines.flatMap(({ kind, node }) => (kind === "attached" ? node : [])));
  return {
    ...storage,
    lines: storage.lines.filter(({ kind, node }) => kind !== "unmounted" || !attached.has(node)),
  };
}

/**
 * At most `max` in their order. The first to be only counted are those that are mounted and unchanged.
 * @param pointed the names and claim IDs of those that a step points at
 */
export function listedStorage(
  all: readonly DrawnStorage[],
  max: number,
  pointed: readonly string[],
): readonly DrawnStorage[] {
  const rank = (one: DrawnStorage): number => {
    const { view, was, change } = one;
    if (view.names.some((name) => pointed.includes(name) || pointed.includes(`Volume/${name}`))) return 0;
    if (change || hasChangedLine(one) || (was && was.state !== view.state)) return 1;
    return view.state === "bound" && view.mounts.length > 0 ? 3 : 2;
  };
  // Of equal ones, each node gets its turn.
  const turns = new Map(
    [...Map.groupBy(all, ({ view }) => view.firstNode).values()].flatMap((group) =>
      group.map((one, at) => [one, at] as const),
    ),
  );
  const turnOf = (one: DrawnStorage): number => turns.get(one) ?? 0;
  const kept = new Set(all.toSorted((a, b) => rank(a) - rank(b) || turnOf(a) - turnOf(b)).slice(0, max));
  const listed = all.filter((one) => kept.has(one));
  return listed.length > MAX_DETAILED ? listed.map(withoutReplacedLines) : listed;
}

/** True if a claim's files are the same as in the step before, although the pods that mount them have changed. */
export function keepsFiles(view: StorageView, was: StorageView | undefined): boolean {
  const podsOf = ({ mounts }: StorageView): string => mounts.map(({ uid }) => uid).join();
  const hasFiles = view.claim !== undefined && view.files?.some((file) => !file.endsWith("/")) === true;
  return (
    hasFiles && was !== undefined && was.files?.join() === view.files?.join() && podsOf(was) !== podsOf(view)
  );
}
