/** `kubectl exec` (kubectl `pkg/cmd/exec/exec.go`), and helpers shared with `attach`. */
import { editorMark, textsOfMark } from "../../../shared/programs/editor-mark";
import { CHANNEL, type StreamOutput } from "../../../shared/http/http";
import type { Status } from "../../../kubernetes/api/types";
import type { Task } from "../../../machine/kernel/task";
import type { Thread } from "../../../machine/kernel/thread";
import type { Command } from "../cli/command";
import { bare, fail, Failure, silent } from "../cli/failure";
import { completeContainers, completePods } from "../complete/objects";
import type { Context } from "../context";
import { mustFindObjects } from "../resource/builder";
import { fileFlags, fileOptions, hasFiles } from "../resource/files";
import { pathOf, type Info } from "../resource/info";
import { byActivity, containerOf, firstPodOf, type PodObject } from "../resource/pods-of";
import type { Stream } from "../rest/client";

export const SESSION_FLAGS = [
  {
    name: "container",
    short: "c",
    type: "string",
    help: "Name of the container.",
    complete: completeContainers,
  },
  { name: "pod-running-timeout", type: "duration", default: "1m0s", help: "How long to wait for a pod." },
  { name: "quiet", short: "q", type: "bool", help: "Print only the session's output." },
  { name: "stdin", short: "i", type: "bool", help: "Forward stdin to the container." },
  { name: "tty", short: "t", type: "bool", help: "Allocate a TTY." },
] as const;

export const exec: Command = {
  name: "exec",
  group: "debug",
  summary: "Runs a command in a container",
  usage: "exec (POD | TYPE/NAME) [-c CONTAINER] -- COMMAND [args...]",
  examples: ["kubectl exec web-1 -- hostname", "kubectl exec -it deploy/web -- sh"],
  flags: [...SESSION_FLAGS, ...fileFlags("the target pod or workload").filter((f) => f.name === "filename")],
  complete: completePods,
  *run(context) {
    const { args, argsBeforeDash } = context;
    const named = hasFiles(fileOptions(context.flags, false)) ? 0 : 1;
    if (argsBeforeDash === undefined && args.length > named) {
      throw context.usage(
        "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead",
      );
    }
    const before = argsBeforeDash ?? args.length;
    if (before < named) throw fail("pod, type/name or --filename must be specified");
    const command = args.slice(before);
    if (command.length === 0) throw fail("you must specify at least one command for the container");
    return yield* runSession(context, command);
  },
};

function* runSession(context: Context, command: readonly string[]): Task<number> {
  const { flags } = context;
  const { pod, container } = yield* sessionTarget(context, "exec");
  const stdin = flags.bool("stdin");
  const tty = flags.bool("tty") && stdin && !context.io.input.piped;
  if (flags.bool("tty") && stdin && !tty) {
    context.err("Unable to use a TTY - input is not a terminal or the right kind of file\n");
  }
  return yield* runRemoteSession(context, "exec", pod, { container, command, stdin, tty });
}

export interface Session {
  readonly container: string;
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly tty: boolean;
}

/** Runs an exec or attach session and returns the exit code. @throws Failure if the request is rejected */
export function* runRemoteSession(
  context: Context,
  what: "exec" | "attach",
  pod: PodObject,
  { container, command, stdin, tty }: Session,
): Task<number> {
  const mapping = yield* context.resource("pods");
  const { name = "", namespace = "" } = pod.metadata ?? {};
  const query: Record<string, string> = { container, stdout: "true" };
  if (stdin) query["stdin"] = "true";
  if (tty) query["tty"] = "true";
  else query["stderr"] = "true";
  if (command.length > 0) query["command"] = command.at(-1) as string;
  const repeated = command.length > 1 ? { repeated: { command } } : {};
  const stream = yield* context.rest.converse(pathOf(mapping, namespace, name, what), { query, ...repeated });
  return yield* relayStream(context, stream, { stdin, tty });
}

type SessionIo = Pick<Context, "io" | "out" | "err">;

/**
 * Relays input and output until the stream ends, and returns the exit code. @throws Failure that carries the exit
 * code
 */
export function* relayStream(
  context: SessionIo,
  stream: Stream,
  { stdin, tty }: Pick<Session, "stdin" | "tty">,
): Task<number> {
  const echo = new Echo();
  const { process, child } = context.io;
  const listen = (): Thread<void> =>
    process.spawn("stdin", passInput(context, stream, tty ? echo : undefined));
  let typing = stdin ? listen() : undefined;
  if (tty && stdin && child !== undefined)
    child.onKey = () => {
      if (!passInterrupt(stream, echo)) return false;
      // Restart the reader for further input.
      typing?.cancel();
      typing = listen();
      return true;
    };
  function* print(data: string): Task {
    const [name, text = ""] = (tty && stdin && textsOfMark(data)) || [];
    if (name === undefined) return context.out(echo.without(data));
    typing?.cancel();
    const saved = yield* context.io.edit(name, text);
    stream.exchange.send({ channel: CHANNEL.stdin, data: editorMark(saved === undefined ? [] : [saved]) });
    typing = listen();
  }
  try {
    return yield* passOutput(context, stream, print);
  } finally {
    if (child !== undefined) child.onKey = undefined;
    // Stop reading stdin, so that further input reaches the next command.
    typing?.cancel();
  }
}

/** The number of consecutive Ctrl+C presses that ends the session, since there is no terminal window to close. */
const MAX_INTERRUPTS = 3;

/** Forwards Ctrl+C to the remote TTY. @returns whether it was forwarded */
function passInterrupt(stream: Stream, echo: Echo): boolean {
  if (++echo.interrupts >= MAX_INTERRUPTS) return false;
  echo.expect("^C\n");
  stream.exchange.send({ channel: CHANNEL.stdin, data: "\u0003" });
  return true;
}

/**
 * Filters out the container terminal's echo of typed input. The page's terminal is line-buffered and has already
 * shown it, whereas real kubectl forwards single keys without local echo.
 */
class Echo {
  #awaited = "";
  /** The number of Ctrl+C presses since the last input line. */
  interrupts = 0;

  expect(typed: string): void {
    this.#awaited += typed.replaceAll("\n", "\r\n");
  }

  /** Strips the expected echo from the output. */
  without(output: string): string {
    const awaited = this.#awaited;
    const same = Math.min(awaited.length, output.length);
    if (awaited.slice(0, same) !== output.slice(0, same)) return output;
    this.#awaited = awaited.slice(same);
    return output.slice(same);
  }
}

/** Resolves the target pod and container. @throws Failure if the pod has terminated */
export function* sessionTarget(
  context: Context,
  what: "exec" | "attach",
): Task<{ readonly pod: PodObject; readonly container: string }> {
  const pod = yield* podOf(context, what);
  const phase = pod.status?.phase ?? "";
  if (phase === "Succeeded" || phase === "Failed") {
    const verb = what === "exec" ? "exec into" : "attach";
    throw fail(`cannot ${verb} a container in a completed pod; current phase is ${phase}`);
  }
  const speaker = context.flags.bool("quiet") ? { err: () => {} } : context;
  try {
    return { pod, container: containerOf(speaker, pod, context.flags.string("container")) };
  } catch (e) {
    if (!(e instanceof Failure) || what === "exec") throw e;
    throw fail(`cannot attach to the container: ${e.message}`);
  }
}

function* podOf(context: Context, what: "exec" | "attach"): Task<PodObject> {
  const { args, flags } = context;
  const files = fileOptions(flags, false);
  const name = args[0] ?? "";
  const named =
    what === "attach" && args.length === 2 ? [...args] : name.includes("/") ? [name] : ["pods", name];
  const selection = hasFiles(files) ? { files, latest: true } : { args: named };
  const { infos } = yield* mustFindObjects(context, { ...selection, namespace: context.namespace });
  const info = infos[0] as Info;
  if (info.mapping.kind === "Pod" && info.mapping.group === "") return info.object as PodObject;
  const verb = `cannot attach to *${info.mapping.version}.${info.mapping.kind}: `;
  const { pod } = yield* firstPodOf(context, info, byActivity, flags.duration("pod-running-timeout"), verb);
  return pod;
}

/** Forwards typed or piped input, then signals its end. */
function* passInput(context: SessionIo, stream: Stream, echo: Echo | undefined): Task {
  const { input } = context.io;
  for (let line = yield* input.line(); line !== undefined; line = yield* input.line()) {
    const data = `${line}\n`;
    echo?.expect(data);
    if (echo !== undefined) echo.interrupts = 0;
    stream.exchange.send({ channel: CHANNEL.stdin, data });
  }
  // On a TTY, send Ctrl+D as a character, so that it also reaches containers that keep stdin open after a detach.
  if (echo !== undefined) stream.exchange.send({ channel: CHANNEL.stdin, data: "\u0004" });
  stream.exchange.send({ channel: CHANNEL.close, data: String(CHANNEL.stdin) });
}

/** Prints the remote output and returns the exit code from the final status. */
function* passOutput(context: SessionIo, stream: Stream, print: (data: string) => Task): Task<number> {
  for (;;) {
    const item = (yield* stream.next()) as StreamOutput | undefined;
    if (item === undefined) {
      if (stream.error === undefined || stream.error === "closed") return 0;
      throw fail("unexpected EOF");
    }
    if (item.channel === CHANNEL.stdout) yield* print(item.data);
    else if (item.channel === CHANNEL.stderr) context.err(item.data);
    else return outcome(JSON.parse(item.data) as Status);
  }
}

/** Converts the final status to an exit code. @throws Failure if the remote command failed */
export function outcome(status: Status): number {
  if (status.status === "Success") return 0;
  const code = status.details?.causes?.find((c) => c.reason === "ExitCode")?.message;
  if (status.reason !== "NonZeroExitCode" || code === undefined) throw bare(`error: ${status.message ?? ""}`);
  if (code === "0") throw silent(0);
  throw bare(`command terminated with exit code ${code}`, Number(code));
}
