import { findTaint, addTaint, removeTaint, sameTaint } from "../../api/objects/taints";
import { formatTime } from "../../../shared/time/time";
import { nodes } from "../../api/kinds/node";
import type { Node, Status, Taint } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import { isConflict, isNotFound } from "../../client/transport-error";
import type { Task } from "../../../machine/kernel/task";
import { MS } from "../../../machine/kernel/time";

export const NOT_READY = "node.kubernetes.io/not-ready";
export const UNREACHABLE = "node.kubernetes.io/unreachable";
const CORDONED = "node.kubernetes.io/unschedulable";

/** Condition → status → key of the taint that mirrors it (`nodeConditionToTaintKeyStatusMap`). */
const TAINTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: { False: NOT_READY, Unknown: UNREACHABLE },
  MemoryPressure: { True: "node.kubernetes.io/memory-pressure" },
  DiskPressure: { True: "node.kubernetes.io/disk-pressure" },
  PIDPressure: { True: "node.kubernetes.io/pid-pressure" },
  NetworkUnavailable: { True: "node.kubernetes.io/network-unavailable" },
};

const MIRRORS: ReadonlySet<string> = new Set([
  CORDONED,
  ...Object.values(TAINTS).flatMap((byStatus) => Object.values(byStatus)),
]);

const MAX_ATTEMPTS = 5;
const BETWEEN_TRIES = 100 * MS;

export interface TaintChange {
  readonly add: readonly Taint[];
  readonly remove: readonly Taint[];
}

/** Returns the change, if any, that makes a node's NoSchedule taints mirror its conditions and cordon. */
export function noScheduleChange(node: Node): TaintChange | undefined {
  const wanted: Taint[] = [];
  for (const { type, status } of node.status.conditions ?? []) {
    const key = TAINTS[type]?.[status];
    if (key !== undefined) wanted.push({ key, effect: "NoSchedule" });
  }
  if (node.spec.unschedulable === true) wanted.push({ key: CORDONED, effect: "NoSchedule" });
  const there = (node.spec.taints ?? []).filter((t) => t.effect === "NoSchedule" && MIRRORS.has(t.key));
  const add = wanted.filter((taint) => !there.some((t) => sameTaint(t, taint)));
  const remove = there.filter((taint) => !wanted.some((t) => sameTaint(t, taint)));
  return add.length === 0 && remove.length === 0 ? undefined : { add, remove };
}

/** Applies a change. Returns the same list if it has no effect. */
export function changeTaints(taints: Taint[], change: TaintChange): Taint[] {
  let list = taints;
  for (const taint of change.add) list = addTaint(list, taint);
  for (const { key, effect } of change.remove) list = removeTaint(list, key, effect);
  return list;
}

/** Updates a node's taints, retrying on conflict. Returns the error, if any. */
export function* writeTaintChange(
  client: RestClient,
  node: Node,
  change: TaintChange,
): Task<Status | undefined> {
  const { name } = node.metadata;
  const at = formatTime(client.process.wallTime);
  const stamped = { add: change.add.map((t) => ({ ...t, timeAdded: at })), remove: change.remove };
  let current = node;
  for (let tries = 1; ; tries++) {
    const before = current.spec.taints ?? [];
    const taints = changeTaints(before, stamped);
    if (taints === before) return undefined;
    const written = yield* client.patch<Node>(nodes, undefined, name, {
      type: "merge",
      body: { metadata: { resourceVersion: current.metadata.resourceVersion }, spec: { taints } },
    });
    if (written.ok) return undefined;
    if (!isConflict(written.error) || tries >= MAX_ATTEMPTS) {
      return isNotFound(written.error) ? undefined : written.error;
    }
    yield BETWEEN_TRIES;
    const fresh = yield* client.get(nodes, undefined, name);
    if (!fresh.ok) return isNotFound(fresh.error) ? undefined : fresh.error;
    current = fresh.value;
  }
}

/** Whether a node has a NoExecute taint of this controller, or the one with this key. */
export function hasNoExecute(node: Node, key?: string): boolean {
  const { taints } = node.spec;
  if (taints === undefined || taints.length === 0) return false;
  if (key !== undefined) return findTaint(taints, key, "NoExecute") !== undefined;
  return hasNoExecute(node, NOT_READY) || hasNoExecute(node, UNREACHABLE);
}
