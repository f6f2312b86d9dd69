import { toPublicScene } from "../../app/i18n/public-scene";
import type { Cluster } from "../../engine/lazy/whole";
import { SceneBuilder } from "../../scene/scene-builder";
import { controllerTimeoutOf } from "../server/serve";
import type { Command } from "../../cluster/commands";
import { commandError } from "../../cluster/history/history";
import type { StreamCall, StreamSink } from "../../cluster/machines/workstation";
import { MS, SECOND, type Micros } from "../../machine/kernel/time";
import type { ApiRequest, ApiResponse, RequestTrace, Scene, ShellResult, TraceRequest } from "./api";
import { ClientActivity } from "./client-activity";

const TERMINAL_COLUMNS = 400;
const INTERRUPT_TIMEOUT = 5 * SECOND;
/** Polling interval, in real time, while a shell command waits for clients. */
const POLL_MS = 2;

/**
 * Drives a booted cluster through recorded commands. Waiting is synchronous, so calls cannot interleave. Only a shell
 * line on a served cluster yields to the event loop.
 */
export class Driver {
  /** The number of open servers. */
  serverCount = 0;
  readonly #cluster: Cluster;
  readonly #scenes: SceneBuilder;
  readonly #clients = new ClientActivity();
  /** Settles when all started and queued shell lines have ended. Undefined if there are none. */
  #lastLine: Promise<unknown> | undefined;
  #lastId = 0;
  #terminal = 1;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#scenes = new SceneBuilder(cluster);
  }

  scene(): Scene {
    return toPublicScene(this.#scenes.snapshot());
  }

  run(command: Command): void {
    this.#throwIfTimedOut();
    const error = commandError(command);
    if (error !== undefined) throw new TypeError(error);
    // The history keeps the command, so copy it in the form that a session file restores.
    const copy: Command = JSON.parse(JSON.stringify(command));
    const applied = this.#cluster.apply(copy);
    if (!applied.ok) throw new Error(applied.error);
  }

  /** Advances time by at most `limit`, in steps that grow with the wait. Returns whether the condition holds. */
  waitFor(condition: () => boolean, limit: Micros): boolean {
    const { kernel } = this.#cluster;
    const start = kernel.now;
    const end = start + Math.round(limit);
    while (!condition()) {
      if (kernel.now >= end) return false;
      const step = Math.min(SECOND, MS + Math.floor((kernel.now - start) / 10));
      kernel.runUntil(Math.min(end, kernel.now + step));
      this.#throwIfTimedOut();
      this.#scenes.poll();
    }
    return true;
  }

  /** Lines share one terminal, so each waits for the previous one. */
  shell(line: string, limit: Micros): Promise<ShellResult> {
    if (this.serverCount === 0 && this.#lastLine === undefined) return this.#runLine(line, limit);
    const start = (): Promise<ShellResult> => this.#runLine(line, limit);
    const result = this.#lastLine?.then(start) ?? start();
    const release = (): void => {
      if (this.#lastLine === ended) this.#lastLine = undefined;
    };
    const ended: Promise<void> = result.then(release, release);
    this.#lastLine = ended;
    return result;
  }

  /**
   * Like `waitFor`, but lets the servers advance the clock while a client may react. Meanwhile, this method only keeps
   * the clock from running slower than real time.
   */
  async #waitWithClients(condition: () => boolean, limit: Micros): Promise<void> {
    const { kernel } = this.#cluster;
    const [start, startMs] = [kernel.now, performance.now()];
    const end = start + Math.round(limit);
    this.#clients.touch();
    while (!condition() && kernel.now < end) {
      const lag = start + (performance.now() - startMs) * MS - kernel.now;
      const step = this.serverCount === 0 || this.#clients.isIdle ? SECOND : Math.min(lag, SECOND);
      if (this.waitFor(condition, Math.min(step, end - kernel.now))) return;
      await new Promise((resolve) => void setTimeout(resolve, POLL_MS));
      this.#throwIfTimedOut();
    }
  }

  /** The kernel reports a timeout only when its clock is to advance again. */
  #throwIfTimedOut(): void {
    const timeout = controllerTimeoutOf(this.#cluster.kernel);
    if (timeout) throw timeout;
  }

  async #runLine(line: string, limit: Micros): Promise<ShellResult> {
    const id = this.#nextId();
    const output = { stdout: "", stderr: "" };
    let code: number | undefined;
    let isEditing = false;
    this.#cluster.machines.terminals.listen(id, {
      output: (stream, text) => void (output[`std${stream}`] += text),
      edit: () => void (isEditing = true),
      exit: (status) => void (code = status),
    });
    this.run({ type: "shell", id, session: `library-${this.#terminal}`, line, width: TERMINAL_COLUMNS });
    // Rejected, harmlessly, if the line has already exited.
    this.#cluster.apply({ type: "shell-input", id, input: { kind: "end" } });
    const hasStopped = (): boolean => code !== undefined || isEditing;
    if (this.serverCount > 0) await this.#waitWithClients(hasStopped, limit);
    else this.waitFor(hasStopped, limit);
    if (code !== undefined) return { code, ...output };

    const reason = isEditing ? "needs an editor" : `did not end within ${limit / SECOND} virtual seconds`;
    this.#cluster.apply({ type: "shell-input", id, input: { kind: "interrupt" } });
    if (isEditing) this.#cluster.apply({ type: "shell-input", id, input: { kind: "edited", text: null } });
    // A program that ignores the signal keeps its terminal.
    if (!this.waitFor(() => code !== undefined, INTERRUPT_TIMEOUT)) this.#terminal++;
    throw Object.assign(new Error(`"${line}" ${reason}, and was interrupted`), output);
  }

  request(request: ApiRequest, limit: Micros): ApiResponse {
    const id = this.#nextId();
    let response: ApiResponse | undefined;
    let isStream = false;
    this.#cluster.calls.subscribe(id, {
      onResponse(received, more) {
        response = received;
        isStream = more;
      },
      onItem: () => undefined,
      onEnd: () => undefined,
    });
    this.run({ type: "http", id, request, stream: true });
    this.waitFor(() => response !== undefined, limit);
    // The body shares objects with the API server's storage.
    if (response !== undefined && !isStream) return structuredClone(response);
    this.#cluster.apply({ type: "http-cancel", id });
    const reason = isStream
      ? "is a stream; use shell() or serve()"
      : `got no response within ${limit / SECOND} virtual seconds`;
    throw new Error(`${request.method} ${request.path} ${reason}`);
  }

  trace({ from, url }: TraceRequest): RequestTrace {
    this.run({ type: "trace-request", from, url });
    return structuredClone(this.#cluster.tracer.finishCommand());
  }

  /** Forwards a real client's request. */
  stream(request: ApiRequest, sink: StreamSink, onCrash: (error: unknown) => void): StreamCall {
    const id = this.#nextId();
    let isOpen = true;
    const onResponse: StreamSink["onResponse"] = (response, more) => {
      if (!more) this.#clients.close(id);
      if (isOpen) sink.onResponse(response, more);
    };
    // The HTTP layer may call from inside a kernel event, where no command can be applied.
    const enqueue = (command: Command): void => {
      Promise.resolve()
        .then(() => {
          const error = commandError(command);
          if (error === undefined) return void this.#cluster.apply(command);
          return command.type === "http"
            ? onResponse({ status: 0, headers: {}, body: undefined, error }, false)
            : undefined;
        })
        .catch(onCrash);
    };
    this.#clients.open(id);
    this.#cluster.calls.subscribe(id, {
      onResponse,
      onItem: (item) => {
        if (isOpen) sink.onItem(item);
      },
      onEnd: (error) => {
        this.#clients.close(id);
        if (isOpen) sink.onEnd(error);
      },
    });
    enqueue({ type: "http", id, request, stream: true });
    return {
      send: (input) => enqueue({ type: "http-input", id, input }),
      cancel: () => {
        this.#clients.close(id);
        isOpen = false;
        enqueue({ type: "http-cancel", id });
      },
    };
  }

  #nextId(): string {
    return `library-${++this.#lastId}`;
  }
}
