import type { Cluster } from "../../../cluster/cluster";
import type { StreamSink } from "../../../cluster/machines/workstation";
import type { HttpRequestSpec } from "../../../cluster/commands";
import type { Backend, Call } from "../../../cli/server/backend";

/** Maximum time that the event loop is blocked, in wall milliseconds. */
const SLICE_MS = 10;
/** Virtual time between checks for open requests. */
const STEP_US = 2000;

/**
 * A backend whose clock advances only during a request, a stream or `runWhile`, so results do not depend on the
 * client's speed.
 */
export class OnDemandBackend implements Backend {
  readonly cluster: Cluster;
  /** Virtual time that passes before each request, to mimic a cluster that runs faster than its client. */
  requestDelaySeconds = 0;
  #waiting = 0;
  #pumping = false;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  stream(request: HttpRequestSpec, sink: StreamSink): Call {
    const { kernel } = this.cluster;
    this.advance(this.requestDelaySeconds);
    this.#waiting++;
    let open = true;
    const close = (): void => {
      if (open) this.#waiting--;
      open = false;
    };
    let call: Call | undefined;
    kernel.external(() => {
      call = this.cluster.stream(request, {
        onResponse: (response, more) => {
          if (!more) close();
          sink.onResponse(response, more);
        },
        onItem: sink.onItem,
        onEnd(error) {
          close();
          sink.onEnd(error);
        },
      });
    });
    this.#pump();
    return {
      cancel: () => {
        close();
        kernel.external(() => call?.cancel());
      },
      send: (input) => kernel.external(() => call?.send?.(input)),
    };
  }

  now(): number {
    return this.cluster.kernel.now;
  }

  /** Advances time until `work` settles, whether or not a request is open. */
  async runWhile<T>(work: Promise<T>): Promise<T> {
    this.#waiting++;
    this.#pump();
    try {
      return await work;
    } finally {
      this.#waiting--;
    }
  }

  /** Advances virtual time synchronously. */
  advance(seconds: number): void {
    const { kernel } = this.cluster;
    kernel.runUntil(kernel.now + Math.round(seconds * 1_000_000));
  }

  #pump(): void {
    if (this.#pumping) return;
    this.#pumping = true;
    const turn = (): void => {
      const { kernel } = this.cluster;
      const deadline = performance.now() + SLICE_MS;
      while (this.#waiting > 0 && performance.now() < deadline) {
        const before = this.#waiting;
        const until = kernel.now + STEP_US;
        // Stop as soon as a request completes, so that no extra time passes.
        while (this.#waiting === before && (kernel.nextTime() ?? until) < until) kernel.step();
        if (this.#waiting === before) kernel.runUntil(until);
      }
      if (this.#waiting > 0) setImmediate(turn);
      else this.#pumping = false;
    };
    setImmediate(turn);
  }
}
