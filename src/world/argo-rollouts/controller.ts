/** Argo Rollouts: deploys a new version to a few pods first, pausing as its steps specify. */
import {
  formatTime,
  goText,
  isControlledBy,
  parseGoDuration,
  parseTime,
  replicaSets,
  services,
  type ReplicaSet,
} from "../kit/api";
import type { RestClient } from "../kit/client";
import type { Controller } from "../kit/controller-image";
import { SECOND, type Micros, type Task } from "../kit/kernel";
import { getObject, orRetry, ownedBy, patchObject, patchStatus } from "../kit/objects";
import { numberAt, textAt, type Custom } from "../kit/operands";
import { kindIn } from "../kit/operator";
import { reconcile } from "../kit/reconcile";
import { at, isRecord, longHash, recordsIn, textIn } from "../kit/shared";

export const ROLLOUT = "argoproj.io/v1alpha1 Rollout rollouts";
const ROLLOUTS = kindIn(ROLLOUT);
const HASH = "rollouts-pod-template-hash";
const REVISION = "rollout.argoproj.io/revision";

type Step = Readonly<Record<string, unknown>>;

/** Parses `30`, `"30s"` or `"1m30s"`. Undefined means paused until promoted. */
function durationOf(step: Step): number | undefined {
  const text = goText(at(step, "pause.duration") ?? "");
  const length = parseGoDuration(/^\d+$/.test(text) ? `${text}s` : text);
  return length === undefined || length < 0 ? undefined : length - (length % SECOND);
}

export const rolloutController: Controller = (client, call) =>
  reconcile(client, call, {
    for: ROLLOUTS,
    owns: [replicaSets],
    watches: [services],
    watchesStatus: true,
    reconcile: (one) => new Rollout(client, one).reconcile(),
  });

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

  *reconcile(): Task<Micros | void> {
    const { namespace, deletionTimestamp } = this.#it.metadata;
    if (deletionTimestamp !== undefined) return;
    const found = orRetry(yield* this.#client.list(replicaSets, namespace, { quiet: true }));
    const sets = found?.items.filter((set) => isControlledBy(set, this.#it)) ?? [];
    const stableHash = textIn(this.#status, "stableRS") || this.#hash;
    const [own, stable] = [this.#hash, stableHash].map((hash) =>
      sets.find(({ metadata }) => metadata.labels?.[HASH] === hash),
    );
    if (own === undefined) return yield* this.#create(sets, stableHash === this.#hash ? this.#wanted : 0);
    const sum = (field: string): number => sets.reduce((all, set) => all + numberAt(set.status, field, 0), 0);
    yield* patchStatus(this.#client, ROLLOUTS, this.#it, {
      replicas: sum("replicas"),
      updatedReplicas: own.status.replicas ?? 0,
      readyReplicas: sum("readyReplicas"),
      availableReplicas: sum("availableReplicas"),
      currentPodHash: this.#hash,
      stableRS: stable === undefined ? this.#hash : stableHash,
      ...(yield* own === stable ? this.#settle(sets, own) : this.#advance(own, stable)),
    });
    if (textIn(this.#status, "phase") === "Paused") return SECOND;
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
    const metadata = { name: `${name}-${this.#hash}`, labels, annotations };
    yield* patchObject(this.#client, ROLLOUTS, this.#it, { metadata: { annotations } });
    orRetry(
      yield* this.#client.create(replicaSets, namespace, ownedBy(this.#it, replicaSets, metadata, { spec })),
    );
  }

  *#scale(set: ReplicaSet | undefined, replicas: number): Task {
    if (set !== undefined) yield* patchObject(this.#client, replicaSets, set, { spec: { replicas } });
  }

  /** Runs all replicas at the desired revision. @returns the Rollout's status */
  *#settle(sets: readonly ReplicaSet[], own: ReplicaSet): Task<object> {
    yield* this.#scale(own, this.#wanted);
    const isReady = (own.status.availableReplicas ?? 0) >= this.#wanted;
    if (isReady) for (const set of sets) if (set !== own) yield* this.#scale(set, 0);
    yield* this.#switchService();
    const steps = recordsIn(at(this.#it.spec, "strategy.canary.steps"));
    return {
      phase: isReady ? "Healthy" : "Progressing",
      message: isReady ? null : "more replicas need to be updated",
      currentStepIndex: steps.length,
      pauseConditions: null,
      abort: null,
      promoteFull: null,
    };
  }

  /** Advances to the next step once the current one is complete. @returns the Rollout's status */
  *#advance(own: ReplicaSet, stable: ReplicaSet | undefined): Task<object> {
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
      return { phase: "Degraded", message, currentStepIndex: 0, pauseConditions: null };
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
    const going = { phase: "Progressing", message: "more replicas need to be updated" };
    const begun = isNew
      ? { ...going, currentStepIndex: 0, pauseConditions: null, abort: null, controllerPause: null }
      : going;
    if (!isThere || isNew) return begun;
    if (isLast) {
      // Mark the new ReplicaSet as stable, so that the old one is scaled down.
      return { ...going, stableRS: this.#hash, currentStepIndex: steps.length };
    }
    const next = { ...going, currentStepIndex: index + 1, pauseConditions: null, controllerPause: null };
    const step = steps[index] ?? {};
    if (!("pause" in step)) return next;
    const { now } = this.#client.process.kernel;
    const [pause] = recordsIn(at(this.#status, "pauseConditions"));
    if (pause === undefined && at(this.#status, "controllerPause") === true) return next;
    const reason = isBlueGreen ? "BlueGreenPause" : "CanaryPauseStep";
    const startTime = textAt(pause, "startTime", formatTime(now));
    const length = durationOf(step);
    if (length !== undefined && now >= parseTime(startTime) + length) return next;
    const pauseConditions = [{ reason, startTime }];
    return { phase: "Paused", message: reason, pauseConditions, controllerPause: true };
  }

  /** Points the active Service of a blue-green Rollout at the stable pods. */
  *#switchService(): Task {
    const name = textAt(this.#it.spec, "strategy.blueGreen.activeService", "");
    if (name === "") return;
    const body = { spec: { selector: { [HASH]: this.#hash } } };
    const service = yield* getObject(this.#client, services, this.#it.metadata.namespace, name);
    if (service !== undefined) yield* patchObject(this.#client, services, service, body);
  }
}
