import { objectKey, podCondition } from "../api/objects/meta";
import { pods } from "../api/kinds/pod";
import { formatTime } from "../../shared/time/time";
import type { Binding, Pod, PodCondition, Status } from "../api/types";
import type { EventRecorder } from "../client/event-recorder";
import type { RestClient } from "../client/rest-client";
import { isNotFound } from "../client/transport-error";
import type { Task } from "../../machine/kernel/task";
import { err, ok, type Result } from "../../shared/result";
import { SCHEDULER_NAME } from "./config";
import type { Candidate } from "./preemption/victims";
import type { Reservation } from "./volumes/pod-volumes";

/** The maximum Event message length (upstream `validation.NoteLengthLimit`). */
const LONGEST_NOTE = 1024;

/** Writes the scheduler's bindings, conditions, nominations, evictions and events. */
export class PodWriter {
  readonly #client: RestClient;
  readonly #recorder: EventRecorder;

  constructor(client: RestClient, recorder: EventRecorder) {
    this.#client = client;
    this.#recorder = recorder;
  }

  /** Binds a pod to a node (upstream `plugins/defaultbinder`). */
  *bind(pod: Pod, node: string): Task<Result<unknown, Status>> {
    const { name, namespace, uid } = pod.metadata;
    const binding: Binding = {
      apiVersion: "v1",
      kind: "Binding",
      metadata: { name, namespace, uid },
      target: { kind: "Node", name: node },
    };
    const bound = yield* this.#client.createSubresource(pods, namespace, name, "binding", binding);
    if (!bound.ok) return bound;
    const message = `Successfully assigned ${objectKey(pod)} to ${node}`;
    this.#recorder.event(pod, "Normal", "Scheduled", message);
    return bound;
  }

  failed(pod: Pod, message: string): void {
    const note = message.length <= LONGEST_NOTE ? message : `${message.slice(0, LONGEST_NOTE - 5)} ...`;
    this.#recorder.event(pod, "Warning", "FailedScheduling", note);
  }

  /** Records in the pod's status why it is unscheduled. An undefined `nominated` leaves the nomination unchanged. */
  *reportUnscheduled(pod: Pod, reason: string, message: string, nominated: string | undefined): Task {
    const now = formatTime(this.#client.process.wallTime);
    const before = podCondition(pod, "PodScheduled");
    const same = before?.status === "False" && before.reason === reason && before.message === message;
    const hopes = nominated ?? pod.status.nominatedNodeName ?? "";
    const hoped = pod.status.nominatedNodeName ?? "";
    if (same && hopes === hoped) return;
    const since = before?.status === "False" ? before.lastTransitionTime : undefined;
    const condition: PodCondition = {
      type: "PodScheduled",
      status: "False",
      lastTransitionTime: since ?? now,
      reason,
      message,
    };
    if (pod.metadata.generation !== undefined) condition.observedGeneration = pod.metadata.generation;
    const status: Record<string, unknown> = { conditions: [condition] };
    if (hopes !== hoped) status["nominatedNodeName"] = hopes === "" ? null : hopes;
    yield* this.#patchStatus(pod, status);
  }

  /** Clears a nomination in favor of a higher-priority pod. */
  *clearNomination(pod: Pod): Task {
    yield* this.#patchStatus(pod, { nominatedNodeName: null });
  }

  /**
   * Deletes the victims gracefully, stopping at the first error. Victims still waiting for volume binding (`awaited`,
   * by UID) are rescheduled instead.
   */
  *evict(
    preemptor: Pod,
    { node, victims }: Candidate,
    awaited: ReadonlyMap<string, Pick<Reservation, "cancel">>,
  ): Task<Result<void, Status>> {
    const by = `Preempted by pod ${preemptor.metadata.uid} on node ${node.name}`;
    for (const { pod } of victims) {
      const volumes = awaited.get(pod.metadata.uid);
      if (volumes !== undefined) {
        volumes.cancel();
        this.#recorder.event(pod, "Normal", "Preempted", `${by} (in kube-scheduler memory).`);
        continue;
      }
      const condition: PodCondition = {
        type: "DisruptionTarget",
        status: "True",
        lastTransitionTime: formatTime(this.#client.process.wallTime),
        reason: "PreemptionByScheduler",
        message: `${SCHEDULER_NAME}: preempting to accommodate a higher priority pod`,
      };
      if (pod.metadata.generation !== undefined) condition.observedGeneration = pod.metadata.generation;
      const marked = yield* this.#patchStatus(pod, { conditions: [condition] });
      if (!marked.ok) {
        if (isNotFound(marked.error)) continue;
        return marked;
      }
      const { name, namespace, uid } = pod.metadata;
      const deleted = yield* this.#client.delete(pods, namespace, name, { preconditions: { uid } });
      if (!deleted.ok && !isNotFound(deleted.error)) return err(deleted.error);
      this.#recorder.event(pod, "Normal", "Preempted", by);
    }
    return ok(undefined);
  }

  *#patchStatus(pod: Pod, status: object): Task<Result<unknown, Status>> {
    const { name, namespace, uid } = pod.metadata;
    const body = { metadata: { uid }, status };
    return yield* this.#client.patch(pods, namespace, name, {
      type: "strategic",
      body,
      subresource: "status",
    });
  }
}
