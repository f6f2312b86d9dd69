/** Runs the user's `reconcile` for each key of the work queue, and serves and records its `k8s` calls. */
import { SOURCE_FILE, type ControllerProblem } from "../../shared/contracts/controller";
import { at } from "../../shared/data/record";
import { err, ok, type Result } from "../../shared/result";
import { controllerRef, isApiObject, joinKey, splitKey } from "../../kubernetes/api/objects/meta";
import { internalError, isStatus } from "../../kubernetes/api/requests/status";
import type { ApiObject, Status } from "../../kubernetes/api/types";
import { syncRound } from "../../kubernetes/client/sync-round";
import type { WorkQueue } from "../../kubernetes/client/work-queue";
import type { Task } from "../../machine/kernel/task";
import { MINUTE, MS, SECOND, type Micros } from "../../machine/kernel/time";
import { controllerActivityOf, type ControllerInstance, type Reconcile, type RecordedCall } from "./activity";
import { ArgumentError, ownerArgument } from "./arguments";
import { FatalProblem, limitExceeded, LIMITS, printable } from "./limits";
import { forGuest, get, list } from "./reads";
import type { GuestCall, Reply, Sandbox } from "./sandbox";
import type { ApiAccess, Caches } from "./watches";
import { parseWrite, type Write } from "./writes";
import { openLoop, type LoopRun } from "../../kubernetes/client/loop-log";

interface Dependencies extends ApiAccess {
  readonly instance: ControllerInstance;
  readonly sandbox: Sandbox;
  readonly caches: Caches;
  readonly queue: WorkQueue;
}

interface QueuedWrite {
  readonly call: GuestCall;
  readonly write: Write;
  readonly recorded: RecordedCall;
}

/** Computing takes virtual time, so that a busy controller cannot stop the cluster's clock. */
const TIME_PER_RECONCILE = 5 * MS;
const TIME_PER_WORK_UNIT = 5 * MS;
const REQUEUE_SECONDS = { min: 0.1, max: 365 * 24 * 3600 };

export const formatProblem = ({ message, line }: ControllerProblem): string =>
  `${SOURCE_FILE}${line === undefined ? "" : `:${line}`}: ${message}`;

/** As in controller-runtime, a delay of zero requeues nothing. */
function requeueDelay(result: unknown): Result<Micros | undefined, ControllerProblem> {
  const seconds = at(result, "requeueAfter") ?? 0;
  if (typeof seconds !== "number")
    return err({
      type: "throw",
      message: "TypeError: requeueAfter must be a number of seconds",
      line: undefined,
    });
  const { min, max } = REQUEUE_SECONDS;
  return ok(seconds > 0 ? Math.round(Math.min(Math.max(seconds, min), max) * SECOND) : undefined);
}

export class Reconciler {
  readonly #deps: Dependencies;
  /** The last error of each failing key. */
  readonly #failures = new Map<string, ControllerProblem>();
  readonly #loop: LoopRun | undefined;
  #createTimes: Micros[] = [];

  constructor(deps: Dependencies) {
    this.#deps = deps;
    const { process, workload } = deps.instance;
    this.#loop = openLoop(process, `custom/${workload}`);
  }

  /** Returns false to retry the key with back-off. */
  *reconcile(key: string): Task<boolean> {
    const { instance, sandbox, queue, log } = this.#deps;
    const record = this.#beginRecord(key);
    this.#reportLoop("working");
    const result = yield* this.#runGuest(record);
    const delay = result.ok ? requeueDelay(result.value) : result;
    this.#failures.delete(key);
    if (delay.ok) record.requeueAfter = delay.value;
    else {
      record.problem = delay.error;
      this.#failures.set(key, delay.error);
      log(`Reconciler error for ${key}, will retry: ${formatProblem(delay.error)}`);
    }
    instance.problem = record.problem ?? [...this.#failures.values()].at(-1);
    yield TIME_PER_RECONCILE + Math.floor(sandbox.work) * TIME_PER_WORK_UNIT;
    this.#reportLoop("settled");
    if (record.requeueAfter === undefined)
      return result.ok && delay.ok && at(result.value, "requeue") !== true;
    queue.addAfter(key, record.requeueAfter);
    return true;
  }

  /** Reports to the loop log. The loop is blocked while any key fails. */
  #reportLoop(state: "working" | "settled"): void {
    const { problem } = this.#deps.instance;
    this.#loop?.report(
      "reconcile",
      problem ? { state: "working", problem: { message: formatProblem(problem) } } : { state },
    );
  }

  #beginRecord(key: string): Reconcile {
    const { instance, caches } = this.#deps;
    const record: Reconcile = {
      instance,
      key,
      at: instance.process.now,
      cached: [...caches].map(([kind, { size }]) => ({ kind, count: size })),
      calls: [],
      endedAt: undefined,
      problem: undefined,
      requeueAfter: undefined,
    };
    const { byRound, observers } = controllerActivityOf(instance.process.kernel);
    const round = syncRound(instance.process);
    if (round) byRound.set(round, record);
    for (const observe of observers) observe(record);
    return record;
  }

  /** Sends writes one at a time, in call order, including those that the code does not await. */
  *#runGuest(record: Reconcile): Task<Result<unknown, ControllerProblem>> {
    const { sandbox, instance } = this.#deps;
    const writes: QueuedWrite[] = [];
    try {
      const promise = sandbox.start(splitKey(record.key), (call) => this.#handleCall(call, record, writes));
      // Each response can append further writes.
      for (const queued of writes) sandbox.respond(queued.call, yield* this.#write(queued, record));
      record.endedAt = instance.process.now;
      return sandbox.finish(promise);
    } catch (error) {
      if (error instanceof FatalProblem) {
        record.problem = error.problem;
        record.endedAt = instance.process.now;
      }
      throw error;
    }
  }

  #handleCall(call: GuestCall, record: Reconcile, writes: QueuedWrite[]): Reply {
    const { method, args, line } = call;
    if (record.calls.length === LIMITS.calls) throw limitExceeded("calls", line);
    try {
      if (method === "ownerRef") return { value: controllerRef(ownerArgument(args[0])) };
      if (method === "get" || method === "list") return this.#read(method, call, record);
      if (writes.length === LIMITS.writes) throw limitExceeded("writes", line);
      writes.push(this.#queueWrite(call, record));
      return { isPending: true };
    } catch (error) {
      if (!(error instanceof ArgumentError)) throw error;
      return { error: { name: "TypeError", message: `k8s.${method}: ${error.message}` } };
    }
  }

  #read(method: "get" | "list", { args, line }: GuestCall, { key, calls, instance }: Reconcile): Reply {
    const { def, ...read } = (method === "get" ? get : list)(
      this.#deps.caches,
      args,
      splitKey(key).namespace,
    );
    const { now } = instance.process;
    const result = { type: "read", count: read.objects.length } as const;
    calls.push({ ...read, method, line, kind: def.kind, at: now, endedAt: now, result });
    const objects = read.objects.map((object) => forGuest(def, object));
    return { value: method === "get" ? objects[0] : objects };
  }

  #queueWrite(call: GuestCall, { key, calls, instance }: Reconcile): QueuedWrite {
    const write = parseWrite(call, splitKey(key).namespace);
    const { method, kind, name, node } = write;
    const recorded: RecordedCall = {
      method,
      line: call.line,
      kind,
      namespace: this.#deps.mapper.find(kind)?.namespaced === false ? "" : write.namespace,
      name,
      ...(node !== undefined && { node }),
      at: instance.process.now,
      endedAt: undefined,
      result: { type: "pending" },
      objects: [],
    };
    calls.push(recorded);
    return { call, write, recorded };
  }

  *#write({ write, recorded }: QueuedWrite, { calls, instance: { process } }: Reconcile): Task<Reply> {
    const { faults, log } = this.#deps;
    const complete = (changes: Partial<RecordedCall>): void => {
      calls[calls.indexOf(recorded)] = { ...recorded, endedAt: process.now, ...changes };
    };
    if (write.method === "create") this.#checkCreateLimits(recorded);
    const cache = this.#deps.caches.get(write.kind);
    const cached = cache?.get(joinKey(recorded.namespace, write.name));
    const isRefused = faults.shouldRefuse(write, cache !== undefined, cached);
    const response = isRefused ? err(internalError("injected fault")) : yield* this.#send(write);
    if (!response.ok) {
      const { code, reason = "", message = "" } = response.error;
      const error = { code, reason, message: printable(message) };
      complete({ result: { type: "failed", ...error }, ...(isRefused && { fault: "refused" }) });
      return { error };
    }
    const { stored, value } = response.value;
    if (write.method === "create") this.#createTimes.push(process.now);
    const crashes = faults.shouldCrash(cached, stored);
    complete({
      result: { type: "written" },
      ...(stored && { objects: [stored], name: stored.metadata.name ?? "" }),
      ...(crashes && { fault: "crash" }),
    });
    if (!crashes) return { value };
    log(`Injected fault: crash after k8s.${write.method} was stored`);
    return process.exit(1, "Error");
  }

  *#send(write: Write): Task<Result<{ readonly stored?: ApiObject; readonly value?: object }, Status>> {
    const def = yield* this.#deps.mapper.resolve(write.kind, write.apiVersion);
    if (!def.ok) return def;
    const response = yield* write.send(this.#deps.client, def.value);
    if (!response.ok) return response;
    const stored = response.value;
    return ok(!isStatus(stored) && isApiObject(stored) ? { stored, value: forGuest(def.value, stored) } : {});
  }

  /** Stops a controller whose creates each trigger another reconcile, before it fills the cluster. */
  #checkCreateLimits({ kind, namespace, line, at: now }: RecordedCall): void {
    this.#createTimes = this.#createTimes.filter((time) => time > now - MINUTE);
    if (this.#createTimes.length >= LIMITS.createsPerMinute) throw limitExceeded("createsPerMinute", line);
    const cached = this.#deps.caches.get(kind)?.list() ?? [];
    if (
      cached.filter(({ metadata }) => (metadata.namespace ?? "") === namespace).length >=
      LIMITS.objectsPerNamespace
    )
      throw limitExceeded("objectsPerNamespace", line);
  }
}
