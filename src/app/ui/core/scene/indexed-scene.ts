/**
 * Maintains the latest scene and its indexes, such as the ordered pods of each host.
 *
 * The containers are mutated in place: a frame of a 5,000-node cluster must cost only what changed. The views inside
 * are replaced, never mutated, so a selector for one id returns the same reference until that view changes. Lists
 * are replaced when they change.
 */
import type { HostView } from "../../../../scene/model/hosts";
import type { LinkView, PolicyView, ServiceView } from "../../../../scene/model/network";
import type { PodView } from "../../../../scene/model/pods";
import type { Scene, SceneDelta } from "../../../../scene/model/scene";
import type { VolumeView, WorkloadView } from "../../../../scene/model/workloads";
import { compareText } from "../../../../shared/text/compare";

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** A scene whose records are updated in place. */
export interface MutableScene extends Mutable<Scene> {
  hosts: Record<string, HostView>;
  pods: Record<string, PodView>;
  workloads: Record<string, WorkloadView>;
  services: Record<string, ServiceView>;
  policies: Record<string, PolicyView>;
  links: Record<string, LinkView>;
  volumes: Record<string, VolumeView>;
}

export interface SceneLists {
  /** Host ids by position. */
  masters: readonly string[];
  workers: readonly string[];
  /** Pods that the stage draws as pods, by host ("" = unscheduled, or on a node without a machine), by slot. */
  podsOf: Record<string, readonly PodView[]>;
  podCount: number;
  workloads: readonly string[];
  services: readonly string[];
  policies: readonly string[];
  links: readonly string[];
  volumes: readonly string[];
}

export interface IndexedScene {
  readonly scene: MutableScene;
  readonly lists: SceneLists;
}

const NO_PODS: readonly PodView[] = [];

/** Captions kept for the story; older ones scroll out. */
const MAX_CAPTIONS = 400;

const isDrawn = (pod: PodView): boolean => !pod.system;

const bySlot = (a: PodView, b: PodView): number => a.slot - b.slot || compareText(a.uid, b.uid);

export const emptyLists = (): SceneLists => ({
  masters: [],
  workers: [],
  podsOf: {},
  podCount: 0,
  workloads: [],
  services: [],
  policies: [],
  links: [],
  volumes: [],
});

/** Builds the mutable scene and its lists from a snapshot. */
export function fromSnapshot(snapshot: Scene): IndexedScene {
  const scene: MutableScene = {
    ...snapshot,
    hosts: { ...snapshot.hosts },
    pods: { ...snapshot.pods },
    workloads: { ...snapshot.workloads },
    services: { ...snapshot.services },
    policies: { ...snapshot.policies },
    links: { ...snapshot.links },
    volumes: { ...snapshot.volumes },
  };
  const lists = emptyLists();
  listPods(scene, lists);
  listHosts(scene, lists);
  listWorkloads(scene, lists);
  lists.services = Object.keys(scene.services);
  listPolicies(scene, lists);
  lists.links = Object.keys(scene.links);
  lists.volumes = Object.keys(scene.volumes);
  return { scene, lists };
}

const machineOf = ({ hosts }: MutableScene, { node }: PodView): string =>
  Object.hasOwn(hosts, node) ? node : "";

function listPods(scene: MutableScene, lists: SceneLists): void {
  const drawn = Object.values(scene.pods).filter(isDrawn);
  lists.podCount = drawn.length;
  lists.podsOf = {};
  for (const [host, pods] of Map.groupBy(drawn, (pod) => machineOf(scene, pod)))
    lists.podsOf[host] = pods.toSorted(bySlot);
}

function listHosts(scene: MutableScene, lists: SceneLists): void {
  const of = (kind: HostView["kind"]): string[] =>
    Object.values(scene.hosts)
      .filter((host) => host.kind === kind)
      .toSorted((a, b) => a.index - b.index || compareText(a.id, b.id))
      .map((host) => host.id);
  lists.masters = of("master");
  lists.workers = of("worker");
}

/** System workloads (cluster DNS) follow the user's own. */
function listWorkloads(scene: MutableScene, lists: SceneLists): void {
  lists.workloads = Object.values(scene.workloads)
    .toSorted((a, b) => Number(a.system) - Number(b.system) || compareText(a.id, b.id))
    .map((workload) => workload.id);
}

function listPolicies(scene: MutableScene, lists: SceneLists): void {
  lists.policies = Object.keys(scene.policies).sort();
}

const LISTS = ["masters", "workers", "workloads", "services", "policies", "links", "volumes"] as const;

/** Preserves the identity of unchanged lists, so the layout is not recomputed. */
export function reuseEqualLists({ lists }: IndexedScene, before: SceneLists): void {
  for (const name of LISTS) {
    const [now, then] = [lists[name], before[name]];
    if (now.length === then.length && now.every((id, at) => id === then[at])) lists[name] = then;
  }
}

/** Applies what changed, in place; `lists` gets new arrays only where membership or members changed. */
export function applyDelta({ scene, lists }: IndexedScene, delta: SceneDelta): void {
  scene.time = delta.time;
  if (delta.openedAt !== undefined) scene.openedAt = delta.openedAt;
  if (delta.health) scene.health = delta.health;
  if (delta.traffic) scene.traffic = delta.traffic;
  if (delta.cloud) scene.cloud = delta.cloud;
  if (delta.problems) scene.problems = delta.problems;
  if (delta.reportedProblems) scene.reportedProblems = delta.reportedProblems;
  if (delta.lastTrace) scene.lastTrace = delta.lastTrace;
  if (delta.lastApply) scene.lastApply = delta.lastApply;
  if (delta.checklist) scene.checklist = delta.checklist;
  if (delta.captions && delta.captions.length > 0) {
    scene.captions = [...scene.captions, ...delta.captions].slice(-MAX_CAPTIONS);
  }
  if (delta.beat !== undefined) scene.beat = delta.beat;
  applyHosts(scene, lists, delta);
  applyPods(scene, lists, delta);
  if (applyTo(scene.workloads, delta.upsert.workloads, delta.remove.workloads)) listWorkloads(scene, lists);
  if (applyTo(scene.services, delta.upsert.services, delta.remove.services)) {
    lists.services = Object.keys(scene.services);
  }
  if (applyTo(scene.policies, delta.upsert.policies, delta.remove.policies)) listPolicies(scene, lists);
  if (applyTo(scene.links, delta.upsert.links, delta.remove.links)) lists.links = Object.keys(scene.links);
  if (applyTo(scene.volumes, delta.upsert.volumes, delta.remove.volumes)) {
    lists.volumes = Object.keys(scene.volumes);
  }
}

/** @returns whether ids were added or removed */
function applyTo<T extends { readonly id: string }>(
  record: Record<string, T>,
  upsert: readonly T[] | undefined,
  remove: readonly string[] | undefined,
): boolean {
  let membership = false;
  for (const view of upsert ?? []) {
    if (record[view.id] === undefined) membership = true;
    record[view.id] = view;
  }
  for (const id of remove ?? []) {
    if (record[id] === undefined) continue;
    membership = true;
    delete record[id];
  }
  return membership;
}

function applyHosts(scene: MutableScene, lists: SceneLists, delta: SceneDelta): void {
  if (!applyTo(scene.hosts, delta.upsert.hosts, delta.remove.hosts)) return;
  listHosts(scene, lists);
  const hasMovedPods = (host: string): boolean =>
    (lists.podsOf[host] ?? NO_PODS).some((pod) => machineOf(scene, pod) !== host);
  if (["", ...(delta.remove.hosts ?? [])].some(hasMovedPods)) listPods(scene, lists);
}

/** The number of deltas that have changed a scene's pods. */
const podChanges = new WeakMap<MutableScene, number>();

/** Returns a selector for these pods. It looks them up only after a pod has changed, and keeps an equal result. */
export function podsSelector(
  uids: readonly string[],
): (scene: MutableScene | null | undefined) => readonly PodView[] {
  let seen: readonly [MutableScene, number | undefined] | undefined;
  let pods = NO_PODS;
  return (scene) => {
    if (!scene) return NO_PODS;
    if (seen?.[0] === scene && seen[1] === podChanges.get(scene)) return pods;
    seen = [scene, podChanges.get(scene)];
    const next = uids.map((uid) => scene.pods[uid]).filter((pod) => pod !== undefined);
    if (next.length !== pods.length || next.some((pod, at) => pod !== pods[at])) pods = next;
    return pods;
  };
}

function applyPods(scene: MutableScene, lists: SceneLists, delta: SceneDelta): void {
  if (delta.upsert.pods === undefined && delta.remove.pods === undefined) return;
  podChanges.set(scene, (podChanges.get(scene) ?? 0) + 1);
  const dirty = new Map<string, Map<string, PodView>>();
  const groupOf = (host: string): Map<string, PodView> => {
    let group = dirty.get(host);
    if (!group) {
      group = new Map((lists.podsOf[host] ?? NO_PODS).map((pod) => [pod.uid, pod]));
      dirty.set(host, group);
    }
    return group;
  };
  const drop = (pod: PodView | undefined): void => {
    if (!pod || !isDrawn(pod)) return;
    groupOf(machineOf(scene, pod)).delete(pod.uid);
    lists.podCount -= 1;
  };
  for (const uid of delta.remove.pods ?? []) {
    drop(scene.pods[uid]);
    delete scene.pods[uid];
  }
  for (const pod of delta.upsert.pods ?? []) {
    const before = scene.pods[pod.uid];
    if (before && (before.node !== pod.node || isDrawn(before) !== isDrawn(pod))) drop(before);
    const isNew = !before || before.node !== pod.node || isDrawn(before) !== isDrawn(pod);
    scene.pods[pod.uid] = pod;
    if (!isDrawn(pod)) continue;
    groupOf(machineOf(scene, pod)).set(pod.uid, pod);
    if (isNew) lists.podCount += 1;
  }
  for (const [host, group] of dirty) {
    if (group.size === 0) delete lists.podsOf[host];
    else lists.podsOf[host] = [...group.values()].toSorted(bySlot);
  }
}
