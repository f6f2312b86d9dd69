/**
 * sshd, for logging in to machines from the workstation. Each session is one bash process. Output is streamed, and
 * input is requested only when a program reads it, so the client's terminal knows when input is awaited.
 */
import { Lazy } from "../../shared/lazy";
import { PORTS } from "../api/ports";
import type { Destination } from "../api/requests/socks";
import type { Exchange } from "../kernel/connection";
import { Future } from "../kernel/future";
import type { Host } from "../kernel/host";
import type { Process, Program } from "../kernel/process";
import type { Task } from "../kernel/task";
import type { ObjectRef } from "../userland/io";
import type { Machine } from "./machine-system";

/** Who somebody wants to be, and what speaks for that. */
export interface SshLogin {
  readonly method: "login";
  readonly user: string;
  /** The public halves of the keys that the client has. */
  readonly keys: readonly string[];
  /** Root of each machine has a key for root of the others, which lies in no file. */
  readonly isOperator: boolean;
  readonly password: string | undefined;
}

export interface SshLoginResult {
  readonly isIn: boolean;
  /** What sshd takes: `publickey`, `password`. */
  readonly methods: readonly string[];
}

/** A client request. As in `scp`, paths are relative to the home folder. */
export type SshRequest =
  | SshLogin
  | {
      readonly method: "session";
      /** Who has logged in; undefined: root, who comes out of a container. */
      readonly user: string | undefined;
      /** undefined: whatever is typed, until `exit`. */
      readonly command: string | undefined;
      /** Is there a terminal at the other end? Then there are prompts, and Ctrl+C. */
      readonly tty: boolean;
      readonly width: number;
    }
  | {
      readonly method: "put";
      readonly user: string;
      readonly path: string;
      readonly name: string;
      readonly content: unknown;
    }
  | { readonly method: "get"; readonly user: string; readonly path: string }
  /** `ssh -N`: runs nothing, and stays open as long as the connection. */
  | { readonly method: "stay" }
  /** All that follows on this connection goes there. */
  | { readonly method: "forward"; readonly destination: Destination };

/** Session messages from server to client. */
export type SshOutput =
  | { readonly t: "text"; readonly stream: "out" | "err"; readonly text: string; readonly ref?: ObjectRef }
  /** Something reads: a line is wanted. */
  | { readonly t: "read" }
  | { readonly t: "edit"; readonly name: string; readonly text: string }
  | { readonly t: "exit"; readonly code: number };

/** Session messages from client to server. */
export type SshInput =
  | { readonly t: "line"; readonly text: string }
  | { readonly t: "end" }
  | { readonly t: "interrupt" }
  | { readonly t: "edited"; readonly text: string | undefined };

/** The response to `put` and `get`. */
export interface SshFile {
  readonly content?: unknown;
  /** Of a folder: what lies in it. */
  readonly names?: readonly string[];
  /** scp's error message, without the file name. */
  readonly problem?: string;
}

/** The request handler. */
export const sshServer = new Lazy<(machine: Machine, sshd: Process, exchange: Exchange) => void>(
  "the server of ssh",
);

/** What lay in `/etc/ssh` of a machine when its sshd last looked, by path. */
export const sshdFiles = new WeakMap<Host, ReadonlyMap<string, unknown>>();

export function readSshdFiles(host: Host): void {
  sshdFiles.set(host, new Map(host.disk.list("/etc/ssh/").map((path) => [path, host.disk.read(path)])));
}

/** The program of the service. */
export function sshdProgram(machine: Machine): Program {
  return function* sshd(process): Task {
    readSshdFiles(machine.host);
    process.listen(PORTS.ssh.port, (exchange) => sshServer.get()(machine, process, exchange));
    yield* new Future<void>(process.kernel);
  };
}
