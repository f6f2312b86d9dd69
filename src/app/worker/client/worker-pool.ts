/** The page's pool of simulation workers. A used worker is several times faster, since its code is optimized. */
import type { Ack, FromWorker, Ping, Reset, ToWorker, Visibility } from "../protocol/protocol";
import type { ConsentResponse } from "../protocol/sandbox";

type Message = ToWorker | Ack | Ping | Visibility | ConsentResponse;

/** The exclusive use of a worker. After `release` or `terminate`, it sends and receives nothing. */
export interface WorkerLease {
  onMessage: (message: FromWorker) => void;
  onError: (message: string) => void;
  readonly postMessage: (message: Message) => void;
  /** Discards the worker's session, and returns the worker to the pool. */
  readonly release: () => void;
  /** Ends a worker that is blocked or has failed. */
  readonly terminate: () => void;
}

const MAX_IDLE_WORKERS = 3;
const IDLE_TIMEOUT_MS = 60_000;
/** A worker that takes longer to confirm its reset counts as hung. */
const RESET_TIMEOUT_MS = 2000;

/** The most recently released last. */
const idle = new Set<PooledWorker>();

/** A worker can be leased again before it confirms its reset. If it never does, a new one takes its place. */
class PooledWorker {
  #worker = this.#start();
  #lease: WorkerLease | undefined;
  #unconfirmedResets = 0;
  /** The messages that the lease has sent while a reset is unconfirmed. */
  #sinceReset: Message[] = [];
  #hasFailed = false;
  #resetTimer: ReturnType<typeof setTimeout> | undefined;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;

  get isReset(): boolean {
    return this.#unconfirmedResets === 0;
  }

  lease(): WorkerLease {
    idle.delete(this);
    clearTimeout(this.#idleTimer);
    const ifCurrent = (action: () => void): void => {
      if (this.#lease === lease) action();
    };
    const lease: WorkerLease = {
      onMessage: () => undefined,
      onError: () => undefined,
      postMessage: (message) => ifCurrent(() => this.#send(message)),
      release: () => ifCurrent(() => this.#release()),
      terminate: () => ifCurrent(() => this.#terminate()),
    };
    return (this.#lease = lease);
  }

  #start(): Worker {
    const worker = new Worker(new URL("../host/worker.ts", import.meta.url), {
      type: "module",
      name: "cluster",
    });
    worker.onmessage = ({ data }: MessageEvent<FromWorker>) => this.#receive(data);
    worker.onerror = ({ message }) => {
      if (!this.isReset || !this.#lease) return this.#replace();
      this.#hasFailed = true;
      this.#lease.onError(message || "the worker could not start");
    };
    return worker;
  }

  #send(message: Message): void {
    if (!this.isReset) this.#sinceReset.push(message);
    this.#worker.postMessage(message);
  }

  #receive(message: FromWorker): void {
    if (message.t === "reset") this.#confirmReset(message.isReusable);
    // Earlier messages belong to the previous lease.
    else if (this.isReset) this.#lease?.onMessage(message);
  }

  #confirmReset(isReusable: boolean): void {
    if (!isReusable) return this.#replace();
    if (--this.#unconfirmedResets > 0) return;
    clearTimeout(this.#resetTimer);
    this.#sinceReset = [];
  }

  #release(): void {
    if (this.#hasFailed || idle.size >= MAX_IDLE_WORKERS) return this.#terminate();
    [this.#lease, this.#sinceReset] = [undefined, []];
    this.#unconfirmedResets++;
    this.#worker.postMessage({ reset: true } satisfies Reset);
    clearTimeout(this.#resetTimer);
    this.#resetTimer = setTimeout(() => this.#replace(), RESET_TIMEOUT_MS);
    this.renew();
    idle.add(this);
  }

  renew(): void {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => this.#terminate(), IDLE_TIMEOUT_MS);
  }

  #terminate(): void {
    idle.delete(this);
    clearTimeout(this.#resetTimer);
    clearTimeout(this.#idleTimer);
    this.#lease = undefined;
    // Messages may still be in flight.
    this.#worker.onmessage = this.#worker.onerror = null;
    this.#worker.terminate();
  }

  /** Ends a worker that could not be reset. Its lease continues in a new one. */
  #replace(): void {
    const lease = this.#lease;
    this.#terminate();
    if (!lease) return;
    [this.#worker, this.#lease, this.#unconfirmedResets] = [this.#start(), lease, 0];
    for (const message of this.#sinceReset.splice(0)) this.#send(message);
  }
}

function acquireOwnWorker(): WorkerLease {
  const candidates = [...idle];
  return (candidates.findLast(({ isReset }) => isReset) ?? candidates.at(-1) ?? new PooledWorker()).lease();
}

/** Restarts the time after which each idle worker ends. */
export function renewIdleWorkers(): void {
  for (const worker of idle) worker.renew();
}

let source = acquireOwnWorker;

/** Leases an idle worker, or else a new one. */
export const acquireWorker = (): WorkerLease => source();

/** Makes a frame take its workers from the pool of its page. */
export function acquireWorkersFrom(acquire: () => WorkerLease): void {
  source = acquire;
}
