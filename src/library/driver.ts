import { toPublicScene } from "../i18n/public-scene";
import type { Cluster } from "../lazy/whole";
import { SceneBuilder } from "../scene/scene-builder";
import type { Command } from "../sim/cluster/commands";
import { commandError } from "../sim/cluster/history/history";
import type { StreamCall, StreamSink } from "../sim/cluster/machines/workstation";
import { MS, SECOND, type Micros } from "../sim/kernel/time";
import type { ApiRequest, ApiResponse, Scene, ShellResult } from "./api";

const TERMINAL_COLUMNS = 400;
const INTERRUPT_TIMEOUT = 5 * SECOND;

/** Drives a booted cluster through recorded commands. All waiting is synchronous, so calls cannot interleave. */
export class Driver {
  readonly #cluster: Cluster;
  readonly #scenes: SceneBuilder;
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
      this.#scenes.poll();
    }
    return true;
  }

  shell(line: string, limit: Micros): ShellResult {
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
    this.waitFor(() => code !== undefined || isEditing, limit);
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

  /** Forwards a real client's request. */
  stream(request: ApiRequest, sink: StreamSink, onCrash: (error: unknown) => void): StreamCall {
    const id = this.#nextId();
    let isOpen = true;
    // The HTTP layer may call from inside a kernel event, where no command can be applied.
    const enqueue = (command: Command): void => {
      Promise.resolve()
        .then(() => {
          const error = commandError(command);
          if (error === undefined) return void this.#cluster.apply(command);
          return command.type === "http"
            ? sink.onResponse({ status: 0, headers: {}, body: undefined, error }, false)
            : undefined;
        })
        .catch(onCrash);
    };
    this.#cluster.calls.subscribe(id, {
      onResponse: (response, more) => void (isOpen && sink.onResponse(response, more)),
      onItem: (item) => void (isOpen && sink.onItem(item)),
      onEnd: (error) => void (isOpen && sink.onEnd(error)),
    });
    enqueue({ type: "http", id, request, stream: true });
    return {
      send: (input) => enqueue({ type: "http-input", id, input }),
      cancel() {
        isOpen = false;
        enqueue({ type: "http-cancel", id });
      },
    };
  }

  #nextId(): string {
    return `library-${++this.#lastId}`;
  }
}
