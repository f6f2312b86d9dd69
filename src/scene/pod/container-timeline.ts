/** Turns a container's recorded events into spans and exits. */
import { isPullError } from "../../shared/kubernetes/image-errors";
import type { Timed } from "../../cluster/pod-records/pod-record";
import type { Micros } from "../../machine/kernel/time";
import type { ContainerEvent } from "../../kubernetes/node/runtime/cri/pod-observer";
import type { ActualState, ContainerActivity, ContainerExit, ContainerSpan, StopCause } from "./types";

/** Waiting reasons that are either recorded as an exit or are not errors. */
const NOT_BLOCKING = new Set(["ContainerCreating", "RunContainerError", "PostStartHookError"]);

interface Run {
  readonly startedAt: Micros;
  isHung: boolean;
  isLeaking?: true;
  cause: StopCause | undefined;
}

export class ContainerTimeline {
  readonly exits: ContainerExit[] = [];
  /** The restart count, or undefined if no start was recorded. */
  restarts: number | undefined;
  /** Undefined unless the container's process is alive. */
  run: Run | undefined;
  readonly #closed: ContainerSpan[] = [];
  #activity: ContainerActivity | undefined;
  #since: Micros = 0;

  constructor(events: readonly Timed<ContainerEvent>[]) {
    for (const event of events) this.#apply(event);
  }

  get spans(): ContainerSpan[] {
    return this.#activity
      ? [...this.#closed, { ...this.#activity, from: this.#since, to: undefined }]
      : this.#closed;
  }

  get actual(): ActualState {
    const exit = this.exits.at(-1);
    return this.#activity ?? (exit ? { kind: "exited", exit } : { kind: "not-started" });
  }

  #apply(event: Timed<ContainerEvent>): void {
    const { at } = event;
    if (event.kind === "start") {
      this.restarts = event.attempt;
      this.run = { startedAt: at, isHung: false, cause: undefined };
      this.#begin(at, { kind: "running" });
    } else if (event.kind === "start-error") {
      this.restarts = event.attempt;
      this.#exit({ at, code: 128, reason: "StartError", cause: "start-error" });
    } else if (event.kind === "hung" || event.kind === "resumed") {
      // The run's start may have been dropped from the record.
      this.run ??= { startedAt: at, isHung: false, cause: undefined };
      this.run.isHung = event.kind === "hung";
      if (this.#stopCause() === undefined) this.#continueRun(at);
    } else if (this.run) this.#applyWhileRunning(event, this.run);
    else this.#applyWhileWaiting(event);
  }

  #applyWhileWaiting(event: Timed<ContainerEvent>): void {
    const { at } = event;
    if (event.kind === "idle") this.#begin(at, undefined);
    else if (event.kind === "pull") this.#begin(at, { kind: "pull", failed: false });
    else if (event.kind === "back-off")
      this.#begin(at, { kind: "back-off", of: event.of, until: event.until });
    else if (event.kind === "blocked" && !NOT_BLOCKING.has(event.reason)) {
      if (this.#activity?.kind === "pull") this.#activity = { kind: "pull", failed: true };
      this.#begin(at, { kind: "blocked", reason: event.reason, hasPullFailed: isPullError(event.reason) });
    }
  }

  #applyWhileRunning(event: Timed<ContainerEvent>, run: Run): void {
    const { at } = event;
    const cause = run.cause ?? "kubelet";
    const stopping = this.#activity?.kind === "stopping" ? this.#activity : undefined;
    if (event.kind === "stop-cause") run.cause ??= event.cause;
    else if (event.kind === "leak") run.isLeaking = true;
    else if (event.kind === "pre-stop" && !stopping) this.#begin(at, { kind: "pre-stop", cause });
    else if (event.kind === "pre-stop-ended" && !stopping) this.#continueRun(at);
    else if (event.kind === "sigterm") {
      // A second deletion can shorten the grace period.
      if (stopping) this.#activity = { ...stopping, killAt: Math.min(stopping.killAt, event.killAt) };
      else this.#begin(at, { kind: "stopping", cause, killAt: event.killAt, killed: false });
    } else if (event.kind === "exit") {
      if (stopping) this.#activity = { ...stopping, killed: at >= stopping.killAt && event.code === 137 };
      this.#exit(exitOf(at, event.code, event.reason, this.#stopCause()));
    }
  }

  #stopCause(): StopCause | undefined {
    return this.#activity && "cause" in this.#activity ? this.#activity.cause : undefined;
  }

  #continueRun(at: Micros): void {
    this.#begin(at, { kind: this.run?.isHung ? "hung" : "running" });
  }

  #exit(exit: ContainerExit): void {
    this.exits.push(exit);
    this.run = undefined;
    this.#begin(exit.at, undefined);
  }

  #begin(at: Micros, activity: ContainerActivity | undefined): void {
    if (this.#activity) this.#closed.push({ ...this.#activity, from: this.#since, to: at });
    this.#activity = activity;
    this.#since = at;
  }
}

function exitOf(at: Micros, code: number, reason: string, stopCause: StopCause | undefined): ContainerExit {
  // The runtime reports this code and reason after the next boot.
  if (reason === "PowerLoss") return { at, code: 255, reason: "Unknown", cause: "power-loss" };
  if (reason === "OOMKilled") return { at, code, reason, cause: "oom" };
  return code === 0
    ? { at, code, reason: "Completed", cause: stopCause ?? "completed" }
    : { at, code, reason: "Error", cause: stopCause ?? "crash" };
}
