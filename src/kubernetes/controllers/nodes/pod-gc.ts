/**
 * Garbage-collects pods: excess terminated pods, pods of deleted nodes, and terminating pods that are unscheduled or on
 * out-of-service nodes (`pkg/controller/podgc/gc_controller.go`).
 */
import { compareText } from "../../../shared/text/compare";
import { nodes } from "../../api/kinds/node";
import { pods } from "../../api/kinds/pod";
import { isPodTerminal, setCondition } from "../../api/objects/meta";
import { formatTime } from "../../../shared/time/time";
import type { Node, Pod } from "../../api/types";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import { clearCause } from "../../client/clear-cause";
import type { KernelEvent } from "../../../machine/kernel/event-queue";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "pod-garbage-collector-controller";
export const CHECK_PERIOD = 20 * SECOND;
/** The delay before rechecking a missing node and deleting its pods. */
export const QUARANTINE = 40 * SECOND;
export const TERMINATED_THRESHOLD = 12_500;
const OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
const NODE_GONE = "PodGC: node no longer exists";

export function podGarbageCollector(context: ControllerContext): Controller {
  const { process } = context;
  const threshold = context.nodeConfig?.terminatedPodThreshold ?? TERMINATED_THRESHOLD;
  const client = context.client(NAME);
  const podInformer = context.informers.informer(pods);
  const nodeInformer = context.informers.informer(nodes);
  const engine = new Engine(process, { name: NAME, workers: 1, sync });
  /** When a pod's node was first found to be missing, by the node's name. */
  const missing = new Map<string, Micros>();
  /** Node deletion events, recorded as the cause of their pods' deletion. */
  const causes = new Map<string, KernelEvent>();
  nodeInformer.addHandler({
    onAdd: (node) => causes.delete(node.metadata.name),
    onDelete: (node) => causes.set(node.metadata.name, process.kernel.context),
  });

  function* sync(key: string): Task<SyncError> {
    clearCause(process.kernel);
    engine.queue.addAfter(key, CHECK_PERIOD);
    for (const pod of excess([...podInformer.values()], threshold)) yield* remove(pod);
    for (const pod of podInformer.list()) {
      clearCause(process.kernel);
      if (podInformer.get(`${pod.metadata.namespace}/${pod.metadata.name}`) !== pod) continue;
      const node = pod.spec.nodeName === undefined ? undefined : nodeInformer.get(pod.spec.nodeName);
      if (pod.spec.nodeName === undefined) {
        if (pod.metadata.deletionTimestamp !== undefined) yield* remove(pod);
      } else if (node === undefined) yield* orphan(pod, pod.spec.nodeName);
      else if (pod.metadata.deletionTimestamp !== undefined && outOfService(node)) yield* remove(pod);
    }
    for (const name of missing.keys()) if (nodeInformer.get(name) !== undefined) missing.delete(name);
    return undefined;
  }

  function* orphan(pod: Pod, nodeName: string): Task {
    const since = missing.get(nodeName);
    if (since === undefined) {
      missing.set(nodeName, process.now);
      return;
    }
    if (process.now - since < QUARANTINE) return;
    const cause = causes.get(nodeName);
    if (cause !== undefined) process.kernel.adopt(cause);
    yield* remove(pod, NODE_GONE);
  }

  /** Force-deletes a pod. Marks it Failed first, because a Job may keep its finalizer until then. */
  function* remove(pod: Pod, disruption?: string): Task {
    const { namespace, name, uid } = pod.metadata;
    engine.decide(
      `${namespace}/${name}`,
      "no pod without a node",
      ["data", pod.status.phase ?? ""],
      "delete it",
    );
    if (!isPodTerminal(pod) && !(yield* markFailed(client, pod, process.wallTime, disruption))) return;
    const options = { gracePeriodSeconds: 0, preconditions: { uid } };
    yield* client.delete(pods, namespace, name, options);
  }

  const begin = (): void => {
    engine.start([podInformer.synced, nodeInformer.synced]);
    engine.queue.addAfter("all", CHECK_PERIOD);
  };
  return { engine, start: begin };
}

/** Returns the oldest terminated pods beyond the threshold. */
function excess(all: readonly Pod[], threshold: number): Pod[] {
  const ended = all.filter((p) => isPodTerminal(p) && p.metadata.deletionTimestamp === undefined);
  if (threshold <= 0 || ended.length <= threshold) return [];
  const age = (p: Pod): string => `${p.metadata.creationTimestamp} ${p.metadata.name}`;
  return ended.sort((a, b) => compareText(age(a), age(b))).slice(0, ended.length - threshold);
}

function outOfService(node: Node): boolean {
  const ready = node.status.conditions?.find((c) => c.type === "Ready")?.status === "True";
  return !ready && node.spec.taints?.some(({ key }) => key === OUT_OF_SERVICE) === true;
}

/** `disruption` describes the disruption that terminated the pod, if any. */
function* markFailed(client: RestClient, pod: Pod, now: Micros, disruption?: string): Task<boolean> {
  const { namespace, name, uid, generation } = pod.metadata;
  const { conditions } = pod.status;
  const status: Pod["status"] = { phase: "Failed" };
  if (disruption !== undefined)
    status.conditions = setCondition(conditions, {
      type: "DisruptionTarget",
      status: "True",
      reason: "DeletionByPodGC",
      message: disruption,
      ...(generation !== undefined && { observedGeneration: generation }),
      lastTransitionTime: formatTime(now),
    });
  const body = { metadata: { uid }, status };
  const done = yield* client.patch(pods, namespace, name, { type: "merge", body, subresource: "status" });
  return done.ok || isNotFound(done.error);
}
