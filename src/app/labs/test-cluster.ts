/** A cluster in this thread, on which moves run. It acts only through commands, so its history replays. */
import type { Cluster } from "../../cluster/cluster";
import type { Command, HistoryEntry } from "../../cluster/commands";
import { sessionOf, writeSession } from "../../cluster/history/saved-session";
import type { ApiObject } from "../../kubernetes/api/types";
import type { Scene } from "../../scene/model/scene";
import { storedAt } from "../../scene/objects/stored";
import type { RequestTrace } from "../../shared/contracts/request-trace";
import { LESSON_SESSION } from "../../shared/contracts/shell-sessions";
import { SECOND, type LineResult, type MoveMode, type MoveSession } from "../lessons/judge/run-moves";
import { SceneCache } from "./scene-cache";

/** Terminal columns. Wide, so that no program cuts or wraps its lines. */
const WIDTH = 160;
const LINE_TIMEOUT = 5 * 60 * SECOND;
/** A condition's command must not use up a deadline. */
const READ_TIMEOUT = 10 * SECOND;
const INTERRUPT_TIMEOUT = 5 * SECOND;
const MAX_OUTPUT_CHARS = 1_000_000;
/** Conditions are evaluated at this interval of virtual time. */
export const POLL_INTERVAL = SECOND / 2;
/** A condition's command is repeated after this long. */
const OUTPUT_TTL = 2 * SECOND;

export type LineOptions = Pick<Extract<Command, { type: "shell" }>, "setup" | "hidden" | "folders">;

/** An instant of the history. */
export interface Instant {
  readonly time: number;
  readonly done: number;
}

export class TestCluster implements MoveSession {
  readonly cluster: Cluster;
  /** Called at each poll while time passes. Returning false ends the current wait or command. */
  onPoll: (() => boolean) | undefined;
  begin: Scene | undefined;
  readonly #scenes: SceneCache;
  /** The command during which each traced request has ended, if it was the command's last. */
  readonly #senders = new WeakMap<RequestTrace, Readonly<{ line: string; options: LineOptions }>>();
  readonly #outputs = new Map<string, { readonly result: LineResult; readonly at: number }>();
  #nextPoll = 0;

  /** @param cluster a booted one */
  constructor(cluster: Cluster, onSnapshot?: () => void) {
    this.cluster = cluster;
    this.#scenes = new SceneCache(cluster, onSnapshot);
  }

  get now(): Instant {
    return { time: this.cluster.kernel.now, done: this.history().length };
  }

  readonly history = (): readonly HistoryEntry[] => this.cluster.history.entries;

  readonly scene = (): Scene => this.#scenes.current();

  readonly storedObjects = (): readonly ApiObject[] => [...(storedAt(this.cluster)?.values() ?? [])];

  /** Call regularly while something else advances the cluster. */
  poll(): void {
    this.#scenes.poll();
  }

  /** Runs until `isDone`, which is called after each instant and so must be cheap. */
  advance(duration: number, isDone?: () => boolean): void {
    const { kernel } = this.cluster;
    const end = kernel.now + Math.round(duration);
    while (kernel.now < end && !isDone?.()) {
      if (kernel.now >= this.#nextPoll) this.#nextPoll = kernel.now + POLL_INTERVAL;
      const stop = Math.min(end, this.#nextPoll);
      kernel.runUntil(isDone ? Math.min(kernel.nextTime() ?? stop, stop) : stop);
      if (kernel.now < this.#nextPoll) continue;
      this.#scenes.poll();
      if (this.onPoll?.() === false) return;
    }
  }

  /** @returns whether the condition was reached */
  advanceUntil(timeout: number, reached: () => boolean): boolean {
    const end = this.now.time + timeout;
    while (!reached()) {
      if (this.now.time >= end || this.onPoll?.() === false) return false;
      this.advance(Math.min(POLL_INTERVAL, end - this.now.time));
    }
    return true;
  }

  /** `onPoll` is still called during the action, but ends none of its waits and commands. */
  withoutInterruption<T>(action: () => T): T {
    const { onPoll } = this;
    this.onPoll = () => {
      onPoll?.();
      return true;
    };
    const result = action();
    this.onPoll = onPoll;
    return result;
  }

  /** An `always` runs its command while a move's is running, and a program may ignore an interrupt. */
  #freeTerminal(): string {
    for (let number = 1; ; number++) {
      const name = number === 1 ? LESSON_SESSION : `${LESSON_SESSION}-${number}`;
      if (this.cluster.machines.terminals.session(name).busy === undefined) return name;
    }
  }

  /** Advances time until the command exits, and interrupts it after the timeout. */
  runLine(line: string, options: LineOptions = {}, timeout = LINE_TIMEOUT): LineResult {
    const { traces } = this.cluster;
    const earlier = traces.at(-1);
    const result = this.#runLine(line, options, timeout);
    const trace = traces.at(-1);
    if (trace && trace !== earlier && !this.#senders.has(trace)) this.#senders.set(trace, { line, options });
    return result;
  }

  /**
   * Sends a request again in the same way, since a command's options may set its headers, method and body.
   * @returns the failure, if nothing was sent
   */
  repeatRequest(trace: RequestTrace): Readonly<{ move: string; said: string }> | undefined {
    const { cluster } = this;
    const { from, url, origin } = trace;
    const sender = origin === "command" ? undefined : this.#senders.get(trace);
    if (sender) {
      const earlier = cluster.traces.at(-1);
      const { printed } = this.runLine(sender.line, sender.options);
      return cluster.traces.at(-1) === earlier ? { move: sender.line, said: printed } : undefined;
    }
    const sent = cluster.apply({ type: "trace-request", from, url });
    if (!sent.ok) return { move: `send a request from ${from} to ${url}`, said: sent.error };
    cluster.tracer.finishCommand();
    return undefined;
  }

  #runLine(line: string, options: LineOptions, timeout: number): LineResult {
    const { cluster } = this;
    const id = `test-${this.history().length}`;
    const session = this.#freeTerminal();
    const result: { code?: number; printed: string; stdout: string } = { printed: "", stdout: "" };
    cluster.machines.terminals.listen(id, {
      output(stream, text) {
        if (result.printed.length >= MAX_OUTPUT_CHARS) return;
        result.printed += text;
        if (stream === "out") result.stdout += text;
      },
      edit: () => undefined,
      exit: (code) => void (result.code = code),
    });
    const hasExited = (): boolean => result.code !== undefined;
    const begun = cluster.apply({
      type: "shell",
      id,
      session,
      line,
      width: WIDTH,
      ...options,
    });
    if (!begun.ok) return { code: 1, printed: begun.error, stdout: "" };
    this.advance(timeout, hasExited);
    if (result.code !== undefined)
      return {
        ...result,
        code: result.code,
        pipeCodes: cluster.machines.terminals.session(session).pipeCodes,
      };
    cluster.apply({ type: "shell-input", id, input: { kind: "interrupt" } });
    this.advance(INTERRUPT_TIMEOUT, hasExited);
    return { ...result, code: 130 };
  }

  readonly typeLine = (line: string, mode: MoveMode): Promise<LineResult> => {
    this.#outputs.clear();
    return Promise.resolve(this.runLine(line, mode === "setup" ? { setup: true } : {}));
  };

  /** Not `async`, so that only a refusal rejects, and an error of the simulation ends the run. */
  readonly apply = (command: Command): Promise<void> => {
    this.#outputs.clear();
    const applied = this.cluster.apply(command);
    if (!applied.ok) return Promise.reject(new Error(applied.error));
    if (command.type === "trace-request") this.cluster.tracer.finishCommand();
    return Promise.resolve();
  };

  readonly outputOf = (line: string): LineResult => {
    const known = this.#outputs.get(line);
    if (known && this.now.time < known.at + OUTPUT_TTL) return known.result;
    // The listener may read a command itself.
    const { onPoll } = this;
    this.onPoll = undefined;
    const result = this.runLine(line, { hidden: true }, READ_TIMEOUT);
    this.onPoll = onPoll;
    this.#outputs.set(line, { result, at: this.now.time });
    return result;
  };

  readonly wait = (duration: number): Promise<void> => Promise.resolve(this.advance(duration));

  readonly waitUntil = (timeout: number, reached: () => boolean): Promise<boolean> =>
    Promise.resolve(this.advanceUntil(timeout, reached));

  /** A session file that ends at this instant. */
  sessionUntil({ time, done }: Instant): string {
    const { history } = this.cluster;
    const checkpoints = history.checkpoints.filter(({ at }) => at < time);
    return writeSession(
      sessionOf({ ...history, entries: history.entries.slice(0, done), checkpoints }, time),
    );
  }
}
