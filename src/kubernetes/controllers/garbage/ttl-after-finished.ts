/**
 * Deletes Jobs some time after they have finished (`pkg/controller/ttlafterfinished`).
 */
import { jobs } from "../../api/kinds/job";
import { findCondition, objectKey } from "../../api/objects/meta";
import { parseTime } from "../../../shared/time/time";
import type { Job } from "../../api/types";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

const NAME = "ttl-after-finished-controller";
const WORKERS = 5;

/** Returns when a Job expires, or undefined if it is unfinished, terminating or has no TTL. */
export function expiry(job: Job): Micros | undefined {
  const ttl = job.spec.ttlSecondsAfterFinished;
  if (ttl === undefined || job.metadata.deletionTimestamp !== undefined) return undefined;
  for (const type of ["Complete", "Failed"]) {
    const condition = findCondition(job.status.conditions, type);
    if (condition?.status !== "True" || condition.lastTransitionTime === undefined) continue;
    return parseTime(condition.lastTransitionTime) + ttl * SECOND;
  }
  return undefined;
}

class TtlAfterFinishedController implements Controller {
  readonly engine: Engine;
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #jobs: Informer<Job>;

  constructor(context: ControllerContext) {
    this.#process = context.process;
    this.#client = context.client(NAME);
    this.#jobs = context.informers.informer(jobs);
    this.engine = new Engine(context.process, {
      name: NAME,
      workers: WORKERS,
      sync: (key) => this.#sync(key),
    });
    const wake = (job: Job): void => this.#wait(job);
    this.#jobs.addHandler({ onAdd: wake, onUpdate: (_old, job) => wake(job) });
  }

  start(): void {
    this.engine.start([this.#jobs.synced]);
  }

  #wait(job: Job): void {
    const at = expiry(job);
    if (at !== undefined) this.engine.queue.addAfter(objectKey(job), at - this.#process.wallTime);
  }

  *#sync(key: string): Task<SyncError> {
    const known = this.#jobs.get(key);
    if (known === undefined) return undefined;
    // Read from the server: the TTL may just have been raised.
    const { namespace, name } = known.metadata;
    const fresh = yield* this.#client.get(jobs, namespace, name);
    if (!fresh.ok) return isNotFound(fresh.error) ? undefined : fresh.error;
    const at = expiry(fresh.value);
    if (at === undefined) return undefined;
    if (at > this.#process.wallTime) {
      this.engine.queue.addAfter(key, at - this.#process.wallTime);
      return undefined;
    }
    this.engine.decide(key, "gone", "finished", ["drop", name]);
    const { uid } = fresh.value.metadata;
    const options = { propagationPolicy: "Foreground" as const, preconditions: { uid } };
    const gone = yield* this.#client.delete(jobs, namespace, name, options);
    return gone.ok || isNotFound(gone.error) ? undefined : gone.error;
  }
}

export function ttlAfterFinishedController(context: ControllerContext): Controller {
  return new TtlAfterFinishedController(context);
}
