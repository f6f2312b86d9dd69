/** Argo Rollouts: brings a new version to a few pods first, and waits where its steps say so. */
import { longHash } from "../../shared/hash";
import { at, isRecord, recordsIn, textIn } from "../../shared/record";
import {
  controllerRef,
  formatTime,
  goText,
  parseGoDuration,
  parseTime,
  replicaSets,
  services,
  type ApiObject,
  type ReplicaSet,
} from "../kit/api";
import type { RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import { SECOND, type Task } from "../kit/kernel";
import { numberAt, textAt, type Custom } from "../kit/operands";

export const ROLLOUT = "argoproj.io/v1alpha1 Rollout rollouts";
const [API = "", KIND = "", RESOURCE = ""] = ROLLOUT.split(" ");
const ROLLOUTS = definitionOf(API, KIND, RESOURCE, true);
const HASH = "rollouts-pod-template-hash";
const REVISION = "rollout.argoproj.io/revision";
const INTERVAL = 1 * SECOND;

type Step = Readonly<Record<string, unknown>>;

/** `30`, `"30s"`, `"1m30s"`; undefined: until somebody says so. */
function durationOf(step: Step): number | undefined {
  const text = goText(at(step, "pause.duration") ?? "");
  const length = parseGoDuration(/^\d+$/.test(text) ? `${text}s` : text);
  return length === undefined || length < 0 ? undefined : length - (length % SECOND);
}

export function* rollOut(client: RestClient): Task {
  for (;;) {
    const found = yield* client.list(ROLLOUTS, undefined, { quiet: true });
    for (const one of found.ok ? found.value.items : [])
      if (one.metadata.deletionTimestamp === undefined) yield* new Rollout(client, one).tend();
    yield INTERVAL;
  }
}

class Rollout {
  readonly #client: RestClient;
  readonly #it: Custom;
  readonly #status: unknown;
  readonly #wanted: number;
  readonly #hash: string;

  constructor(client: RestClient, it: Custom) {
    this.#client = client;
    this.#it = it;
    this.#status = at(it, "status");
    this.#wanted = numberAt(it.spec, "replicas", 1);
    this.#hash = longHash(JSON.stringify(at(it.spec, "template") ?? {}), 2).slice(0, 10);
  }

  *tend(): Task {
    const { namespace, uid } = this.#it.metadata;
    const found = yield* this.#client.list(replicaSets, namespace, { quiet: true });
    const sets = (found.ok ? found.value.items : []).filter(
      ({ metadata }) => metadata.ownerReferences?.some((owner) => owner.uid === uid) === true,
    );
    const byHash = new Map(sets.map((set) => [set.metadata.labels?.[HASH] ?? "", set]));
    const stable = textIn(this.#status, "stableRS") || this.#hash;
    const own = byHash.get(this.#hash);
    if (own === undefined) yield* this.#create(sets, stable === this.#hash ? this.#wanted : 0);
    else if (stable === this.#hash) yield* this.#settle(byHash, own, own);
    else yield* this.#advance(byHash, own, byHash.get(stable));
  }

  *#create(sets: readonly ReplicaSet[], replicas: number): Task {
    const { namespace = "", name } = this.#it.metadata;
    const template = at(this.#it.spec, "template");
    const given = at(template, "metadata.labels");
    const labels = { ...(isRecord(given) ? given : {}), [HASH]: this.#hash };
    const last = Math.max(0, ...sets.map(({ metadata }) => Number(metadata.annotations?.[REVISION] ?? 0)));
    const annotations = { [REVISION]: String(last + 1) };
    const spec = {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: at(template, "spec") },
    };
    const ownerReferences = [controllerRef(this.#it)];
    const metadata = { name: `${name}-${this.#hash}`, namespace, labels, annotations, ownerReferences };
    const body: ApiObject = { apiVersion: "apps/v1", kind: "ReplicaSet", metadata, ...{ spec } };
    yield* this.#client.create(replicaSets, namespace, body);
    yield* this.#client.patch(ROLLOUTS, namespace, name, {
      type: "merge",
      body: { metadata: { annotations } },
    });
  }

  *#scale(set: ReplicaSet | undefined, replicas: number): Task {
    if (set === undefined || set.spec.replicas === replicas) return;
    const { namespace, name } = set.metadata;
    yield* this.#client.patch(replicaSets, namespace, name, { type: "merge", body: { spec: { replicas } } });
  }

  /** All pods are of the version that is wanted. */
  *#settle(sets: ReadonlyMap<string, ReplicaSet>, own: ReplicaSet, stable: ReplicaSet): Task {
    yield* this.#scale(own, this.#wanted);
    const isReady = (own.status.availableReplicas ?? 0) >= this.#wanted;
    if (isReady) for (const set of sets.values()) if (set !== own) yield* this.#scale(set, 0);
    yield* this.#lead();
    const steps = recordsIn(at(this.#it.spec, "strategy.canary.steps"));
    yield* this.#tell(sets, own, stable, {
      phase: isReady ? "Healthy" : "Progressing",
      message: isReady ? null : "more replicas need to be updated",
      stableRS: this.#hash,
      currentStepIndex: steps.length,
      pauseConditions: null,
      abort: null,
      promoteFull: null,
    });
  }

  /** Goes on by one step, if that is done which came before. */
  *#advance(sets: ReadonlyMap<string, ReplicaSet>, own: ReplicaSet, stable: ReplicaSet | undefined): Task {
    const isNew = textIn(this.#status, "currentPodHash") !== this.#hash;
    const steps: readonly Step[] =
      at(this.#it.spec, "strategy.blueGreen.autoPromotionEnabled") === false
        ? [{ pause: {} }]
        : recordsIn(at(this.#it.spec, "strategy.canary.steps"));
    const isBlueGreen = at(this.#it.spec, "strategy.blueGreen") !== undefined;
    const index = isNew ? 0 : numberAt(this.#status, "currentStepIndex", 0);
    if (!isNew && at(this.#status, "abort") === true) {
      yield* this.#scale(stable, this.#wanted);
      yield* this.#scale(own, 0);
      const revision = own.metadata.annotations?.[REVISION] ?? "";
      const message = `RolloutAborted: Rollout aborted update to revision ${revision}`;
      yield* this.#tell(sets, own, stable, {
        phase: "Degraded",
        message,
        currentStepIndex: 0,
        pauseConditions: null,
      });
      return;
    }
    const isLast = index >= steps.length || at(this.#status, "promoteFull") === true;
    const weights = steps
      .slice(0, index + 1)
      .flatMap((step) => ("setWeight" in step ? [Number(step["setWeight"])] : []));
    const weight = isLast || isBlueGreen ? 100 : (weights.at(-1) ?? 0);
    const few = Math.ceil((this.#wanted * weight) / 100);
    yield* this.#scale(own, few);
    const isThere = (own.status.availableReplicas ?? 0) >= few && own.spec.replicas === few;
    if (isThere && !isBlueGreen) yield* this.#scale(stable, this.#wanted - few);
    const going = {
      phase: "Progressing",
      message: "more replicas need to be updated",
      stableRS: stable?.metadata.labels?.[HASH],
    };
    const begun = isNew
      ? { ...going, currentStepIndex: 0, pauseConditions: null, abort: null, controllerPause: null }
      : going;
    if (!isThere || isNew) return yield* this.#tell(sets, own, stable, begun);
    if (isLast) {
      // From now on it is the stable one, and the other goes.
      return yield* this.#tell(sets, own, own, {
        ...going,
        stableRS: this.#hash,
        currentStepIndex: steps.length,
      });
    }
    const next = { ...going, currentStepIndex: index + 1, pauseConditions: null, controllerPause: null };
    const step = steps[index] ?? {};
    if (!("pause" in step)) return yield* this.#tell(sets, own, stable, next);
    const { now } = this.#client.process.kernel;
    const [pause] = recordsIn(at(this.#status, "pauseConditions"));
    if (pause === undefined && at(this.#status, "controllerPause") === true)
      return yield* this.#tell(sets, own, stable, next);
    const reason = isBlueGreen ? "BlueGreenPause" : "CanaryPauseStep";
    const startTime = textAt(pause, "startTime", formatTime(now));
    const length = durationOf(step);
    if (length !== undefined && now >= parseTime(startTime) + length)
      return yield* this.#tell(sets, own, stable, next);
    const pauseConditions = [{ reason, startTime }];
    yield* this.#tell(sets, own, stable, {
      phase: "Paused",
      message: reason,
      pauseConditions,
      controllerPause: true,
    });
  }

  /** Where there are two Services, the active one leads to the stable pods. */
  *#lead(): Task {
    const name = textAt(this.#it.spec, "strategy.blueGreen.activeService", "");
    if (name === "") return;
    const body = { spec: { selector: { [HASH]: this.#hash } } };
    yield* this.#client.patch(services, this.#it.metadata.namespace, name, { type: "merge", body });
  }

  *#tell(
    sets: ReadonlyMap<string, ReplicaSet>,
    own: ReplicaSet,
    stable: ReplicaSet | undefined,
    more: Readonly<Record<string, unknown>>,
  ): Task {
    const sum = (count: (set: ReplicaSet) => number | undefined): number =>
      [...sets.values()].reduce((total, set) => total + (count(set) ?? 0), 0);
    const status: Readonly<Record<string, unknown>> = {
      replicas: sum((set) => set.status.replicas),
      updatedReplicas: own.status.replicas ?? 0,
      readyReplicas: sum((set) => set.status.readyReplicas),
      availableReplicas: sum((set) => set.status.availableReplicas),
      currentPodHash: this.#hash,
      stableRS: stable?.metadata.labels?.[HASH] ?? this.#hash,
      ...more,
    };
    const isSaid = Object.entries(status).every(
      ([key, value]) => JSON.stringify(at(this.#status, key) ?? null) === JSON.stringify(value ?? null),
    );
    if (isSaid) return;
    const { namespace, name } = this.#it.metadata;
    const patch = { type: "merge", body: { status }, subresource: "status" } as const;
    yield* this.#client.patch(ROLLOUTS, namespace, name, patch);
  }
}
