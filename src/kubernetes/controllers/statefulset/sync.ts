/**
 * One sync of a StatefulSet: its revisions, pods and status (`pkg/controller/statefulset/stateful_set.go`
 * syncStatefulSet).
 */
import { deepEqual } from "../../../shared/data/deep-equal";
import { statefulSets } from "../../api/kinds/stateful-set";
import { objectKey, untilAvailable } from "../../api/objects/meta";
import type { ControllerRevision, Pod, StatefulSet } from "../../api/types";
import type { EventRecorder } from "../../client/event-recorder";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { Engine, SyncError } from "../framework/engine";
import type { ManagedPods } from "../pods/managed-pods";
import { Revisions } from "../pods/revisions";
import { Claims } from "./claims";
import { ordinalOf, revisionOf } from "./identity";
import { statefulStatus, type RevisionNames } from "./status";
import { StatefulPodSync } from "./pod-sync";

const HASH_LABEL = "controller.kubernetes.io/hash";

/** Dependencies shared by all syncs. */
export interface SetTools {
  readonly process: Process;
  readonly client: RestClient;
  readonly recorder: EventRecorder;
  readonly engine: Engine;
  readonly managed: ManagedPods<StatefulSet>;
  readonly revisions: Informer<ControllerRevision>;
}

export class StatefulSetSync {
  readonly #tools: SetTools;
  readonly #key: string;
  readonly #set: StatefulSet;

  constructor(tools: SetTools, key: string, set: StatefulSet) {
    this.#tools = tools;
    this.#key = key;
    this.#set = set;
  }

  *run(): Task<SyncError> {
    const { client, recorder, managed } = this.#tools;
    const set = this.#set;
    const owned = managed.of(set);
    const mine = (pod: Pod): boolean => ordinalOf(set, pod.metadata.name) >= 0;
    const claimed = yield* managed.claim(set, mine);
    if (claimed !== undefined) return claimed;
    const revisions = new Revisions(this.#tools.revisions, client, statefulSets, HASH_LABEL);
    const history = yield* revisions.historyOf(set);
    if (!history.ok) return history.error;
    const { current: update, old, collisionCount } = history.value;
    const current = old.find((r) => r.metadata.name === set.status.currentRevision) ?? update;
    const members = [...owned.members()].filter(mine);
    const tools = { ...this.#tools, claims: new Claims(client, recorder) };
    const error = yield* new StatefulPodSync(tools, this.#key, set, members, current, update).run();
    const names = { current: current.metadata.name, update: update.metadata.name, collisionCount };
    const written = yield* this.#writeStatus(members, names);
    if (error !== undefined || written !== undefined) return error ?? written;
    return yield* this.#prune(revisions, old, members, names);
  }

  /** Prunes the history, keeping revisions referenced by a pod or the status. */
  *#prune(
    revisions: Revisions,
    old: readonly ControllerRevision[],
    members: readonly Pod[],
    names: RevisionNames,
  ): Task<SyncError> {
    const live = new Set([names.current, names.update, ...members.map(revisionOf)]);
    const limit = this.#set.spec.revisionHistoryLimit ?? 10;
    if (limit < 0) return undefined;
    return yield* revisions.prune(old, limit, (revision) => live.has(revision.metadata.name));
  }

  *#writeStatus(members: readonly Pod[], names: RevisionNames): Task<SyncError> {
    const set = this.#set;
    // Reread the pods from the cache, which may already reflect this sync's changes.
    const fresh = members.map((pod) => this.#tools.managed.pods.get(objectKey(pod)) ?? pod);
    const status = statefulStatus(set, fresh, names, this.#tools.process.wallTime);
    const next = untilAvailable(fresh, set.spec.minReadySeconds ?? 0, this.#tools.process.wallTime);
    if (next !== undefined) this.#tools.engine.queue.addAfter(this.#key, next);
    if (deepEqual(status, set.status)) return undefined;
    const written = yield* this.#tools.client.update(
      statefulSets,
      { ...set, status },
      { subresource: "status" },
    );
    return written.ok || isNotFound(written.error) ? undefined : written.error;
  }
}
