/**
 * sshd: whoever operates the cluster logs into its machines from the workstation. A session is one bash on this
 * machine; what it prints goes to the client as it is printed, and a line is asked for when something reads the
 * keyboard, so that the client's terminal knows whether anybody waits for it.
 */
import { Late } from "../../shared/late";
import { resolvePath } from "../../shared/path";
import { PORTS } from "../api/ports";
import type { Destination } from "../api/requests/socks";
import { STREAM_END, type Exchange } from "../kernel/connection";
import { Future } from "../kernel/future";
import type { Process, Program } from "../kernel/process";
import { Signal, type Task } from "../kernel/task";
import { diskFiles } from "../userland/disk-files";
import { programs } from "../userland/programs";
import type { ObjectRef } from "../userland/io";
import { Pipe } from "../userland/pipe";
import type { Names } from "../userland/resolver";
import { newState } from "../userland/shell-state";
import { Group } from "../userland/signals";
import type { Screen } from "../userland/system";
import { machineSystem, type Machine } from "./machine-system";
import { environment, streamsOf } from "./shell";

const HOME = "/root";

/** What a client asks for. Files are named as `scp` names them: relative to the home folder. */
export type SshRequest =
  | {
      readonly method: "session";
      /** undefined: whatever is typed, until `exit`. */
      readonly command: string | undefined;
      /** Is there a terminal at the other end? Then there are prompts, and Ctrl+C. */
      readonly tty: boolean;
      readonly width: number;
    }
  | { readonly method: "put"; readonly path: string; readonly name: string; readonly content: unknown }
  | { readonly method: "get"; readonly path: string }
  /** Nothing runs (`ssh -N`): the answer lasts as long as the way does. */
  | { readonly method: "stay" }
  /** All that follows on this connection goes there. */
  | { readonly method: "forward"; readonly destination: Destination };

/** What sshd does for tunnels. */
export interface Forwarding {
  forward(process: Process, names: Names, exchange: Exchange, to: Destination): Task;
  /** Passes a request on. @returns false: its connection leads nowhere */
  isPassedOn(process: Process, exchange: Exchange): boolean;
}

export const tunnels = new Late<Forwarding>("the tunnels of ssh");

/** What a session says. */
export type SshNews =
  | { readonly t: "text"; readonly stream: "out" | "err"; readonly text: string; readonly ref?: ObjectRef }
  /** Something reads: a line is wanted. */
  | { readonly t: "read" }
  | { readonly t: "edit"; readonly name: string; readonly text: string }
  | { readonly t: "exit"; readonly code: number };

/** What the client says in a session. */
export type SshInput =
  | { readonly t: "line"; readonly text: string }
  | { readonly t: "end" }
  | { readonly t: "interrupt" }
  | { readonly t: "edited"; readonly text: string | undefined };

/** The answer to `put` and `get`. */
export interface SshFile {
  readonly content?: unknown;
  /** Of a folder: what lies in it. */
  readonly names?: readonly string[];
  /** As scp says it, without the file's name. */
  readonly problem?: string;
}

/** The program of the service. */
export function sshdProgram(machine: Machine): Program {
  return function* sshd(process): Task {
    let forwarding: Forwarding | undefined;
    process.listen(PORTS.ssh.port, (exchange) => {
      if (forwarding?.isPassedOn(process, exchange) === true) return;
      const request = exchange.request as SshRequest;
      switch (request.method) {
        case "stay":
          exchange.begin({ ok: true });
          break;
        case "forward":
          forwarding = tunnels.get();
          process.spawn(
            "tunnel",
            forwarding.forward(process, machineSystem(machine).names, exchange, request.destination),
          );
          break;
        case "session":
          new Session(machine, process, exchange, request).begin();
          break;
        case "put":
        case "get":
          exchange.respond(transferred(machine, request));
          break;
        default:
          // Somebody who does not speak SSH, curl say.
          exchange.connection.abort();
      }
    });
    yield* new Future<void>(process.kernel);
  };
}

function transferred(machine: Machine, request: Extract<SshRequest, { path: string }>): SshFile {
  const files = diskFiles(machine.host.disk);
  const path = resolvePath(HOME, request.path === "" ? "." : request.path);
  if (request.method === "get") {
    const content = files.content(path);
    if (content !== undefined) return { content };
    const names = files.list(path);
    return names === undefined
      ? { problem: "No such file or directory" }
      : { problem: "not a regular file", names };
  }
  const { content, name } = request;
  const end = files.isFolder(path) ? resolvePath(path, name) : path;
  if (files.isFolder(end)) return { problem: "Is a directory" };
  if (request.path.endsWith("/") && end === path) return { problem: "No such file or directory" };
  if (typeof content === "string") files.write(end, content);
  else files.put(end, content as object);
  return {};
}

class Session {
  readonly #machine: Machine;
  readonly #sshd: Process;
  readonly #exchange: Exchange;
  readonly #request: Extract<SshRequest, { method: "session" }>;
  readonly #keyboard: Pipe;
  readonly #group: Group;
  #editor: Future<string | undefined> | undefined;
  /** A line was asked for and has not come yet. */
  #asked = false;

  constructor(
    machine: Machine,
    sshd: Process,
    exchange: Exchange,
    request: Extract<SshRequest, { method: "session" }>,
  ) {
    this.#machine = machine;
    this.#sshd = sshd;
    this.#exchange = exchange;
    this.#request = request;
    this.#group = new Group(sshd.kernel);
    this.#keyboard = new Pipe(sshd.kernel, !request.tty, () => this.#ask());
  }

  /** Starts its bash. */
  begin(): void {
    this.#exchange.begin({ ok: true });
    const hangUp = { settled: () => this.#group.end("HUP") };
    this.#exchange.closed.addWaiter(hangUp);
    this.#sshd.exited.addWaiter(hangUp);
    this.#sshd.spawn("session", this.#main());
    this.#sshd.spawn("input", this.#listen());
  }

  *#main(): Task {
    const { command, tty, width } = this.#request;
    const sshd = this.#sshd;
    const { kernel } = sshd;
    const screen: Screen = {
      width,
      tty,
      keyboard: this.#keyboard,
      out: (text, ref) => this.#write("out", text, ref),
      err: (text) => this.#write("err", text),
      edit: (name, text) => this.#edit(name, text),
    };
    const place = {
      system: machineSystem(this.#machine),
      process: sshd,
      pid: sshd.pid,
      begun: sshd.now,
      group: this.#group,
      screen,
      signals: { pending: [], arrived: new Signal(kernel) },
      typed: false,
    };
    const variables = environment({ ...this.#machine.variables, COLUMNS: String(width) });
    const { Interpreter } = programs.get();
    const shell = new Interpreter(place, newState("", variables, { cwd: HOME }), streamsOf(screen));
    const code = yield* shell.words(command === undefined ? ["bash", "-l"] : ["bash", "-lc", command]);
    this.#say({ t: "exit", code });
    this.#exchange.end();
  }

  *#listen(): Task {
    for (;;) {
      const item = (yield* this.#exchange.input.receive()) as SshInput | typeof STREAM_END;
      if (item === STREAM_END) return;
      switch (item.t) {
        case "line":
          this.#asked = false;
          this.#keyboard.write(`${item.text}\n`);
          break;
        case "end":
          this.#asked = false;
          this.#keyboard.end();
          break;
        case "edited":
          this.#editor?.resolve(item.text);
          break;
        case "interrupt":
          this.#asked = false;
          this.#group.interrupt();
      }
    }
  }

  *#edit(name: string, text: string): Task<string | undefined> {
    const saved = new Future<string | undefined>(this.#sshd.kernel);
    this.#editor = saved;
    this.#say({ t: "edit", name, text });
    return yield* saved;
  }

  #ask(): void {
    if (this.#asked) return;
    this.#asked = true;
    this.#say({ t: "read" });
  }

  #write(stream: "out" | "err", text: string, ref?: ObjectRef): void {
    this.#say({ t: "text", stream, text, ...(ref === undefined ? {} : { ref }) });
  }

  #say(news: SshNews): void {
    this.#exchange.push(news);
  }
}
