/**
 * One sync of a DaemonSet: its revisions, a pod for each eligible node, and its status
 * (`pkg/controller/daemon/daemon_controller.go` syncDaemonSet).
 */
import { deepEqual } from "../../../shared/data/deep-equal";
import { daemonSets, templateGeneration } from "../../api/kinds/daemon-set";
import type { ControllerRevision, DaemonSet, Node, Pod } from "../../api/types";
import type { EventRecorder } from "../../client/event-recorder";
import type { Informer } from "../../client/informer";
import type { ItemBackoff } from "../../client/item-backoff";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import type { Engine, SyncError } from "../framework/engine";
import type { Phrase } from "../../client/phrases";
import type { ManagedPods } from "../pods/managed-pods";
import type { PodSet } from "../pods/owned-pods";
import type { PodControl, PodExtras } from "../pods/pod-control";
import { Revisions, type History } from "../pods/revisions";
import { planNode, REVISION_HASH } from "./node-plan";
import { daemonPodSpec, placement, targetNode, type Placement } from "./placement";
import { rollingStep, updateBounds } from "./rolling";
import { daemonStatus } from "./status";

/** Maximum pod creations or deletions per sync. */
const BURST = 250;
const GENERATION_LABEL = "pod-template-generation";

type ByNode = ReadonlyMap<string, readonly Pod[]>;

/** Dependencies shared by all syncs. */
export interface DaemonTools {
  readonly process: Process;
  readonly client: RestClient;
  readonly recorder: EventRecorder;
  readonly control: PodControl;
  readonly engine: Engine;
  readonly managed: ManagedPods<DaemonSet>;
  readonly nodes: Informer<Node>;
  readonly revisions: Informer<ControllerRevision>;
  /** Failed pods are replaced at once the first time, then after a delay that doubles. */
  readonly backoff: ItemBackoff;
}

/** The DaemonSet's pods and placements, computed once per sync. */
interface Seen {
  readonly owned: PodSet;
  /** Hash of the current template. */
  readonly hash: string;
  readonly places: ReadonlyMap<string, Placement>;
  /** The number of eligible nodes. */
  readonly desired: number;
}

export class DaemonSetSync {
  readonly #tools: DaemonTools;
  readonly #key: string;
  readonly #set: DaemonSet;

  constructor(tools: DaemonTools, key: string, set: DaemonSet) {
    this.#tools = tools;
    this.#key = key;
    this.#set = set;
  }

  *run(): Task<SyncError> {
    const { managed, client } = this.#tools;
    const owned = managed.of(this.#set);
    const claimed = yield* managed.claim(this.#set);
    if (claimed !== undefined) return claimed;
    const revisions = new Revisions(this.#tools.revisions, client, daemonSets, REVISION_HASH);
    const history = yield* revisions.historyOf(this.#set);
    if (!history.ok) return history.error;
    const seen = this.#see(owned, history.value.current.metadata.labels?.[REVISION_HASH] ?? "");
    const failure = yield* this.#act(seen, history.value, revisions);
    const written = yield* this.#writeStatus(seen, history.value);
    return failure ?? written;
  }

  #see(owned: PodSet, hash: string): Seen {
    const places = new Map<string, Placement>();
    let desired = 0;
    for (const node of this.#tools.nodes.values()) {
      const place = placement(this.#set, node);
      places.set(node.metadata.name, place);
      if (place.run) desired++;
    }
    return { owned, hash, places, desired };
  }

  *#act(seen: Seen, history: History, revisions: Revisions): Task<SyncError> {
    const set = this.#set;
    if (!this.#tools.control.settled(set)) {
      this.#decide(seen, ["see", this.#tools.control.awaited(set), "pod"]);
      return undefined;
    }
    const managed = yield* this.#manage(seen);
    if (managed !== undefined) return managed;
    if (set.spec.updateStrategy?.type === "RollingUpdate" && this.#tools.control.settled(set)) {
      const rolled = yield* this.#rollingUpdate(seen);
      if (rolled !== undefined) return rolled;
    }
    const live = new Set([...seen.owned.members()].map((pod) => pod.metadata.labels?.[REVISION_HASH]));
    const limit = set.spec.revisionHistoryLimit ?? 10;
    return yield* revisions.prune(history.old, limit, (revision) =>
      live.has(revision.metadata.labels?.[REVISION_HASH]),
    );
  }

  #decide({ owned, desired, hash, places }: Seen, action: Phrase): void {
    this.#tools.engine.decide(this.#key, ["on-nodes", desired], ["have", owned.active.size, "pod"], action);
    const { loop } = this.#tools.engine;
    if (!loop) return;
    const isRolling = this.#set.spec.updateStrategy?.type === "RollingUpdate";
    // As in `#rollingUpdate`, pods that may only stay on their node do not count.
    const pods = [...owned.active.values()].filter((pod) => places.get(targetNode(pod))?.run);
    const observed = pods.length;
    const hasWork =
      observed < desired || (isRolling && pods.some((pod) => pod.metadata.labels?.[REVISION_HASH] !== hash));
    loop.report(this.#key, {
      desired,
      observed,
      state: action !== "nothing" ? "working" : hasWork ? "waiting" : "settled",
    });
  }

  #byNode(owned: PodSet): Map<string, Pod[]> {
    const byNode = new Map<string, Pod[]>();
    for (const pod of owned.members()) {
      const node = targetNode(pod);
      if (node === "") continue;
      const list = byNode.get(node);
      if (list === undefined) byNode.set(node, [pod]);
      else list.push(pod);
    }
    return byNode;
  }

  *#manage(seen: Seen): Task<SyncError> {
    const { owned, hash } = seen;
    const set = this.#set;
    const byNode = this.#byNode(owned);
    const now = this.#tools.process.wallTime;
    const basis = {
      hash,
      surges: updateBounds(set, seen.desired).surge > 0,
      minReadySeconds: set.spec.minReadySeconds ?? 0,
      now,
      backOff: (pod: Pod) => this.#backOff(pod),
    };
    const createOn: string[] = [];
    const remove: Pod[] = [];
    for (const [name, place] of seen.places) {
      const plan = planNode(place, byNode.get(name) ?? [], basis);
      if (plan.create) createOn.push(name);
      for (const pod of plan.ended) this.#recordPodEnded(pod, name);
      remove.push(...plan.remove);
    }
    // Remove unscheduled pods whose target node no longer exists.
    for (const pod of owned.active.values()) {
      if (!pod.spec.nodeName && !seen.places.has(targetNode(pod))) remove.push(pod);
    }
    return yield* this.#apply(seen, { createOn, remove });
  }

  /** Returns a failed pod's remaining backoff. If there is none, increases the next one and returns undefined. */
  #backOff(pod: Pod): number | undefined {
    const entry = `${this.#set.metadata.uid}/${targetNode(pod)}`;
    const { now } = this.#tools.process;
    const until = this.#tools.backoff.waitsUntilUpdate(entry, now);
    if (until !== undefined) {
      this.#tools.engine.queue.addAfter(this.#key, until - now);
      return until - now;
    }
    this.#tools.backoff.next(entry, now, now);
    return undefined;
  }

  #recordPodEnded(pod: Pod, node: string): void {
    const { namespace, name } = pod.metadata;
    const failed = pod.status.phase === "Failed";
    const found = `Found ${failed ? "failed" : "succeeded"} daemon pod ${namespace}/${name} on node ${node}`;
    if (failed) {
      this.#tools.recorder.event(this.#set, "Warning", "FailedDaemonPod", `${found}, will try to kill it`);
    } else
      this.#tools.recorder.event(
        this.#set,
        "Normal",
        "SucceededDaemonPod",
        `${found}, will try to delete it`,
      );
  }

  *#rollingUpdate(seen: Seen): Task<SyncError> {
    const { owned, hash, places, desired } = seen;
    const set = this.#set;
    const runs = ([name]: readonly [string, unknown]): boolean => places.get(name)?.run === true;
    const byNode: ByNode = new Map([...this.#byNode(owned)].filter(runs));
    const step = rollingStep(set, byNode, hash, updateBounds(set, desired), this.#tools.process.wallTime);
    return yield* this.#apply(seen, step);
  }

  *#apply(
    seen: Seen,
    { createOn, remove }: { readonly createOn: readonly string[]; readonly remove: readonly Pod[] },
  ): Task<SyncError> {
    const set = this.#set;
    const create = createOn.slice(0, BURST);
    const victims = remove.slice(0, BURST);
    if (create.length === 0 && victims.length === 0) {
      this.#decide(seen, "nothing");
      return undefined;
    }
    this.#decide(seen, ["replace", create.length, victims.length]);
    this.#tools.control.expect(set, create.length, victims);
    const created = yield* this.#create(create, seen.hash);
    const removed = yield* this.#tools.control.delete(victims, set);
    return created ?? removed;
  }

  *#create(on: readonly string[], hash: string): Task<SyncError> {
    const set = this.#set;
    const { template } = set.spec;
    const labels = { [REVISION_HASH]: hash, [GENERATION_LABEL]: String(templateGeneration(set)) };
    const extrasOf = (turn: number): PodExtras => {
      const spec = daemonPodSpec(template.spec ?? { containers: [] }, on[turn] ?? "");
      return { labels, spec };
    };
    return (yield* this.#tools.control.create(template, set, on.length, extrasOf)).error;
  }

  *#writeStatus(seen: Seen, { collisionCount }: History): Task<SyncError> {
    const { owned, hash, places } = seen;
    const set = this.#set;
    const status = daemonStatus(
      set,
      places,
      this.#byNode(owned),
      hash,
      collisionCount,
      this.#tools.process.wallTime,
    );
    const minReady = set.spec.minReadySeconds ?? 0;
    if (minReady > 0 && status.numberReady !== (status.numberAvailable ?? 0)) {
      this.#tools.engine.queue.addAfter(this.#key, minReady * SECOND);
    }
    if (deepEqual(status, set.status)) return undefined;
    const written = yield* this.#tools.client.update(
      daemonSets,
      { ...set, status },
      { subresource: "status" },
    );
    return written.ok || isNotFound(written.error) ? undefined : written.error;
  }
}
