import { STREAM_END } from "../../../machine/kernel/connection";
import type { KernelEvent } from "../../../machine/kernel/event-queue";
import type { Process } from "../../../machine/kernel/process";
import { Signal, type Task } from "../../../machine/kernel/task";
import { MS, type Micros } from "../../../machine/kernel/time";
import type { CriClient } from "../runtime/cri/client";
import type { ContainerEvent, PodStatus } from "../runtime/cri/types";
import { RELIST_PERIOD, RUNTIME_RETRY_INITIAL, RUNTIME_RETRY_MAX } from "./defaults";
import type { Extras } from "./extras";
import { newest } from "./status/container-statuses";

/** Longer than the runtime's latency, so that requests stay in order. */
const EVENT_DELAY: Micros = 20 * MS;

/** Called for each change that a relist finds. `now` is undefined if the pod is gone from the runtime. */
export type PodChanged = (uid: string, before: PodStatus | undefined, now: PodStatus | undefined) => void;

/** Called when the runtime becomes reachable or unreachable. */
export type RuntimeReached = (up: boolean) => void;

/**
 * The pod lifecycle event generator. Caches each pod's runtime status as of the last relist.
 *
 * Upstream polls the runtime every second (`pkg/kubelet/pleg/generic.go`). Here the runtime's event stream marks
 * changed pods, which are relisted at the next full second since kubelet start. Observable behavior is the same, and
 * an idle node costs nothing. With `EventedPLEG` they are relisted immediately.
 */
export class Pleg {
  readonly #process: Process;
  readonly #cri: CriClient;
  readonly #changed: PodChanged;
  readonly #reached: RuntimeReached;
  readonly #evented: Extras["evented"];
  readonly #cache = new Map<string, PodStatus>();
  /** Pods that changed since the last relist, with the causing event. */
  #dirty = new Map<string, KernelEvent>();
  /** Pods covered by the relist in flight. */
  #relisting = new Map<string, KernelEvent>();
  readonly #start: Micros;
  readonly #relisted: Signal;
  #armed = false;
  #up = false;
  #listed = false;

  constructor(
    process: Process,
    cri: CriClient,
    changed: PodChanged,
    reached: RuntimeReached,
    evented?: Extras["evented"],
  ) {
    this.#evented = evented;
    this.#process = process;
    this.#cri = cri;
    this.#changed = changed;
    this.#reached = reached;
    this.#start = process.now;
    this.#relisted = new Signal(process.kernel);
  }

  /** Whether the initial relist has completed. */
  get listed(): boolean {
    return this.#listed;
  }

  get up(): boolean {
    return this.#up;
  }

  /** A pod's runtime status as of the last relist. */
  get(uid: string): PodStatus | undefined {
    return this.#cache.get(uid);
  }

  /** All pods known to the runtime. */
  pods(): IterableIterator<PodStatus> {
    return this.#cache.values();
  }

  /** Waits until the cache reflects all of a pod's changes so far. */
  *fresh(uid: string): Task {
    while (this.#up && (this.#dirty.has(uid) || this.#relisting.has(uid))) yield* this.#relisted.wait();
  }

  /** Watches runtime events until the kubelet exits. */
  *run(): Task {
    let wait = RUNTIME_RETRY_INITIAL;
    for (;;) {
      const exchange = this.#cri.events();
      const opened = yield* exchange.response;
      if (opened.ok && (yield* this.#relistAll())) {
        wait = RUNTIME_RETRY_INITIAL;
        this.#setUp(true);
        for (;;) {
          const item: unknown = yield* exchange.inbox.receive();
          if (item === STREAM_END) break;
          this.#mark((item as ContainerEvent).podUid);
        }
        this.#setUp(false);
      } else exchange.cancel();
      yield wait;
      wait = Math.min(wait * 2, RUNTIME_RETRY_MAX);
    }
  }

  #setUp(up: boolean): void {
    if (up === this.#up) return;
    this.#up = up;
    this.#relisted.notify();
    this.#reached(up);
  }

  #mark(uid: string): void {
    if (!this.#dirty.has(uid)) this.#dirty.set(uid, this.#process.kernel.context);
    this.#evented?.(uid);
    if (this.#armed) return;
    this.#armed = true;
    const sinceTick = (this.#process.now - this.#start) % RELIST_PERIOD;
    this.#process.after(
      this.#evented === undefined ? RELIST_PERIOD - sinceTick : EVENT_DELAY,
      tick,
      this as Pleg,
    );
  }

  /** The relist timer's callback. */
  tick(): void {
    this.#armed = false;
    if (this.#dirty.size === 0) return;
    this.#process.spawn("pleg", this.#relist());
  }

  *#relist(): Task {
    const batch = this.#dirty;
    this.#dirty = new Map();
    this.#relisting = batch;
    const result = yield* this.#cri.call("ListPodSandbox", { podUids: [...batch.keys()] });
    this.#relisting = new Map();
    if (!result.ok) {
      for (const [uid, context] of batch) if (!this.#dirty.has(uid)) this.#dirty.set(uid, context);
      // A hung runtime keeps its stream open, so nothing else would trigger a retry.
      if (result.error.code === "DeadlineExceeded") for (const uid of batch.keys()) this.#mark(uid);
      this.#relisted.notify();
      return;
    }
    const found = new Map<string, PodStatus>();
    for (const status of result.value) found.set(status.uid, status);
    const updates: (() => void)[] = [];
    for (const [uid, context] of batch) {
      const update = this.#store(uid, found.get(uid));
      if (update === undefined) continue;
      updates.push(() => {
        this.#process.kernel.adopt(context);
        update();
      });
    }
    this.#relisted.notify();
    for (const update of updates) update();
  }

  /** Relists all pods, at startup and after reconnecting to the runtime. */
  *#relistAll(): Task<boolean> {
    const result = yield* this.#cri.call("ListPodSandbox", { podUids: undefined });
    if (!result.ok) return false;
    this.#dirty = new Map();
    this.#listed = true;
    const found = new Map<string, PodStatus>();
    for (const status of result.value) found.set(status.uid, status);
    const updates: (() => void)[] = [];
    const note = (update: (() => void) | undefined): void => {
      if (update !== undefined) updates.push(update);
    };
    for (const uid of [...this.#cache.keys()]) if (!found.has(uid)) note(this.#store(uid, undefined));
    for (const [uid, status] of found) note(this.#store(uid, status));
    for (const update of updates) update();
    return true;
  }

  /** Caches a status. Returns a callback that reports the change, if any. */
  #store(uid: string, status: PodStatus | undefined): (() => void) | undefined {
    const before = this.#cache.get(uid);
    if (before === status) return undefined;
    if (status === undefined) this.#cache.delete(uid);
    else this.#cache.set(uid, status);
    if (before && status && isOnlyGarbageCollected(before, status)) return undefined;
    return () => this.#changed(uid, before, status);
  }
}

/** Removing a replaced container or sandbox triggers no sync (`pkg/kubelet/kubelet.go` isSyncPodWorthy). */
function isOnlyGarbageCollected(before: PodStatus, now: PodStatus): boolean {
  return (
    before.sandboxes[0] === now.sandboxes[0] &&
    now.containers.every((container) => before.containers.includes(container)) &&
    before.containers.every(({ name }) => newest(before, name) === newest(now, name))
  );
}

function tick(pleg: Pleg): void {
  pleg.tick();
}
