/**
 * Exec and attach sessions and their streams (containerd `internal/cri/streamingserver`,
 * `internal/cri/server/container_exec.go`).
 */
import { CHANNEL, type StreamInput, type StreamOutput } from "../../../shared/http/http";
import { internalError } from "../../api/requests/status";
import type { Status } from "../../api/types";
import { STREAM_END, type Exchange } from "../../../machine/kernel/connection";
import type { Future } from "../../../machine/kernel/future";
import type { Process } from "../../../machine/kernel/process";
import { race, type Task } from "../../../machine/kernel/task";
import type { ContainerContext } from "./container-context";
import { emptyPipe, Pipe } from "../../../machine/userland/shell/pipe";
import type { Output } from "./programs/shell/io";
import { runCommand, type Streams } from "./programs/shell/session";
import { Terminal } from "./programs/shell/terminal";

export interface SessionOptions {
  readonly stdin: boolean;
  readonly tty: boolean;
}

/** Connects client input to the program's streams. */
interface Wiring {
  readonly streams: Streams;
  type(data: string): void;
  closeInput(): void;
}

/** Opens the stream, runs a command in a container, and sends its exit status. */
export function* runSession(
  runtime: Process,
  exchange: Exchange,
  process: Process,
  context: ContainerContext,
  command: readonly string[],
  options: SessionOptions,
): Task {
  exchange.begin({ ok: true, value: null });
  const { kernel } = process;
  const wiring = wire(exchange, process, options);
  const thread = process.spawn("exec", runCommand(process, context, command, wiring.streams));
  const reader = runtime.spawn("exec input", readInput(exchange, wiring));
  const which = yield* race(kernel, [
    thread.done as Future<unknown>,
    process.exited as Future<unknown>,
    exchange.closed as Future<unknown>,
  ]);
  reader.cancel();
  if (which === 0) finish(exchange, thread.done.value as number);
  else {
    thread.cancel();
    finish(exchange, 137);
  }
}

/** Forwards a container's output and the client's input until the container exits. */
export function* attachSession(
  runtime: Process,
  exchange: Exchange,
  process: Process,
  terminal: Attachable,
): Task {
  exchange.begin({ ok: true, value: null });
  const send: Output = (data) => exchange.push({ channel: CHANNEL.stdout, data } satisfies StreamOutput);
  terminal.viewers.add(send);
  const wiring: Wiring = {
    streams: { input: emptyPipe(process.kernel), out: send, err: send },
    type: (data) => terminal.type(data),
    closeInput: () => terminal.closeInput(),
  };
  const reader = runtime.spawn("attach input", readInput(exchange, wiring));
  yield* race(process.kernel, [process.exited as Future<unknown>, exchange.closed as Future<unknown>]);
  reader.cancel();
  terminal.viewers.delete(send);
  finish(exchange, 0);
}

/** A main process that clients can attach to. */
export interface Attachable {
  readonly viewers: Set<Output>;
  type(data: string): void;
  closeInput(): void;
}

/** Sends the error status of a session that failed to start. */
export function failSession(exchange: Exchange, why: string): void {
  exchange.begin({ ok: true, value: null });
  endWith(exchange, internalError(`error executing command in container: ${why}`));
}

function wire(exchange: Exchange, { kernel }: Process, { stdin, tty }: SessionOptions): Wiring {
  const writerFor =
    (channel: 1 | 2): Output =>
    (data) =>
      exchange.push({ channel, data } satisfies StreamOutput);
  if (tty) {
    const terminal = new Terminal(kernel, writerFor(CHANNEL.stdout));
    const write: Output = (text) => terminal.write(text);
    const { input } = terminal;
    const streams: Streams = { input: stdin ? input : emptyPipe(kernel), out: write, err: write, terminal };
    return { streams, type: (data) => terminal.type(data), closeInput: () => input.end() };
  }
  const input = new Pipe(kernel, true);
  const streams: Streams = {
    input: stdin ? input : emptyPipe(kernel),
    out: writerFor(CHANNEL.stdout),
    err: writerFor(CHANNEL.stderr),
  };
  return { streams, type: (data) => input.write(data), closeInput: () => input.end() };
}

function* readInput(exchange: Exchange, wiring: Wiring): Task {
  for (;;) {
    const item = yield* exchange.input.receive();
    if (item === STREAM_END) return;
    const { channel, data } = item as StreamInput;
    if (channel === CHANNEL.stdin) wiring.type(data);
    else if (channel === CHANNEL.close && data === String(CHANNEL.stdin)) wiring.closeInput();
  }
}

/** Sends the command's exit status (read by client-go `tools/remotecommand/v4.go`). */
function finish(exchange: Exchange, code: number): void {
  if (code === 0) {
    endWith(exchange, { kind: "Status", apiVersion: "v1", metadata: {}, status: "Success" } as Status);
    return;
  }
  const status = {
    kind: "Status",
    apiVersion: "v1",
    metadata: {},
    status: "Failure",
    message: `command terminated with non-zero exit code: exit status ${code}`,
    reason: "NonZeroExitCode",
    details: { causes: [{ reason: "ExitCode", message: String(code) }] },
  };
  endWith(exchange, status as Status);
}

function endWith(exchange: Exchange, status: Status): void {
  exchange.push({ channel: CHANNEL.error, data: JSON.stringify(status) } satisfies StreamOutput);
  exchange.end();
}
