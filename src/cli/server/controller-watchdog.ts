/**
 * Limits the real time of users' controllers, whose work inside QuickJS's built-ins cannot be counted. Real time must
 * not influence a run, so a timeout does not crash the container: it stops the cluster's clock for good.
 */
import { createContext, Script, type Context } from "node:vm";
import { controllerWatchdog } from "../../engine/lazy/whole";
import { ControllerTimeout, type TimeGuard } from "../../shared/controller-timeout";
import { at } from "../../shared/data/record";
import type { Kernel } from "../../machine/kernel/kernel";

const LIMIT_SECONDS = 10;

const CALL_ACTION = new Script("action()");
let context: Context | undefined;

/** Calls `action` in this thread. On timeout, V8 unwinds it without running `catch` or `finally` blocks. */
function callWithTimeout<T>(action: () => T, ms: number): T {
  context ??= createContext();
  context["action"] = action;
  try {
    // The script returns the action's result.
    return CALL_ACTION.runInContext(context, {
      timeout: Math.max(1, Math.ceil(ms)),
      displayErrors: false,
    }) as T;
  } finally {
    context["action"] = undefined;
  }
}

type WatchedKernel = Pick<Kernel, "now" | "advanceChecks">;

/**
 * One cluster's budget of real time. Calls use it up, and each virtual second restores one second. This also ends
 * code that returns in time but is called again at once.
 */
export class Watchdog {
  readonly #kernel: WatchedKernel;
  readonly #seconds: number;
  /** Milliseconds by pod, since the budget was last full. */
  readonly #usage = new Map<string, number>();
  #usedMs = 0;
  #restoredAt = 0;
  #timeout: ControllerTimeout | undefined;

  constructor(kernel: WatchedKernel, seconds: number) {
    this.#kernel = kernel;
    this.#seconds = seconds;
  }

  get timeout(): ControllerTimeout | undefined {
    return this.#timeout;
  }

  /** See `TimeGuard`. */
  run<T>(pod: string, action: () => T): T {
    if (this.#timeout) throw this.#timeout;
    this.#restoreBudget();
    // Measured inside the call, since starting the timer's thread can take long on a busy machine.
    let start = performance.now();
    const measured = (): T => {
      start = performance.now();
      try {
        return action();
      } finally {
        this.#charge(pod, performance.now() - start);
      }
    };
    try {
      return callWithTimeout(measured, this.#seconds * 1000 - this.#usedMs);
    } catch (error) {
      if (at(error, "code") !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
      this.#charge(pod, performance.now() - start);
      throw this.#stop(pod);
    }
  }

  #charge(pod: string, ms: number): void {
    this.#usedMs += ms;
    this.#usage.set(pod, (this.#usage.get(pod) ?? 0) + ms);
  }

  #restoreBudget(): void {
    const { now } = this.#kernel;
    this.#usedMs = Math.max(0, this.#usedMs - (now - this.#restoredAt) / 1000);
    this.#restoredAt = now;
    if (this.#usedMs === 0) this.#usage.clear();
  }

  /** Names the pod that used the most time, since the terminated one may merely have run last. */
  #stop(terminated: string): ControllerTimeout {
    const [pod = terminated] = [...this.#usage].toSorted(([, a], [, b]) => b - a).map(([name]) => name);
    const timeout = new ControllerTimeout(pod, this.#seconds);
    this.#timeout = timeout;
    this.#kernel.advanceChecks.push(() => {
      throw timeout;
    });
    return timeout;
  }
}

const watchdogs = new WeakMap<Kernel, Watchdog>();

function guardFor(kernel: Kernel, pod: string): TimeGuard {
  const watchdog = watchdogs.get(kernel) ?? new Watchdog(kernel, LIMIT_SECONDS);
  watchdogs.set(kernel, watchdog);
  return (action) => watchdog.run(pod, action);
}

/** Applies the limit to all clusters in this thread. After a timeout, `kernel.runUntil` throws it. */
export const enableControllerWatchdog = (): void => controllerWatchdog.provide(guardFor);

/** The timeout that stopped this kernel, if any. */
export const controllerTimeoutOf = (kernel: Kernel): ControllerTimeout | undefined =>
  watchdogs.get(kernel)?.timeout;
