/**
 * sshd, for logging in to machines from the workstation. Each session is one bash process. Output is streamed, and
 * input is requested only when a program reads it, so the client's terminal knows when input is awaited.
 */
import { Lazy } from "../../shared/lazy";
import { PORTS } from "../../shared/kubernetes/ports";
import type { Destination } from "../../kubernetes/api/requests/socks";
import type { Exchange } from "../../machine/kernel/connection";
import { Future } from "../../machine/kernel/future";
import type { Host } from "../../machine/kernel/host";
import type { Process, Program } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import type { ObjectRef } from "../../machine/userland/io";
import type { Machine } from "./machine-system";

/** A login request with its credentials. */
export interface SshLogin {
  readonly method: "login";
  readonly user: string;
  /** The client's public keys. */
  readonly keys: readonly string[];
  /** Whether the client has the implicit key that lets root log in as root on other machines. */
  readonly isOperator: boolean;
  readonly password: string | undefined;
}

export interface SshLoginResult {
  readonly isIn: boolean;
  /** The accepted authentication methods: `publickey`, `password`. */
  readonly methods: readonly string[];
}

/** A client request. As in `scp`, paths are relative to the home folder. */
export type SshRequest =
  | SshLogin
  | {
      readonly method: "session";
      /** The authenticated user, or undefined for root entering from a container. */
      readonly user: string | undefined;
      /** The command to run, or undefined for an interactive shell. */
      readonly command: string | undefined;
      /** Whether the client has a TTY, which enables prompts and Ctrl+C. */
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
  /** Forwards all further traffic on this connection to the destination. */
  | { readonly method: "forward"; readonly destination: Destination };

/** Session messages from server to client. */
export type SshOutput =
  | { readonly t: "text"; readonly stream: "out" | "err"; readonly text: string; readonly ref?: ObjectRef }
  /** Requests a line of input. */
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
  /** The entries, if the path is a directory. */
  readonly names?: readonly string[];
  /** scp's error message, without the file name. */
  readonly problem?: string;
}

/** The request handler. */
export const sshServer = new Lazy<(machine: Machine, sshd: Process, exchange: Exchange) => void>(
  "the server of ssh",
);

/** The contents of `/etc/ssh` when sshd last loaded its configuration, keyed by path. */
export const sshdFiles = new WeakMap<Host, ReadonlyMap<string, unknown>>();

export function readSshdFiles(host: Host): void {
  sshdFiles.set(host, new Map(host.disk.list("/etc/ssh/").map((path) => [path, host.disk.read(path)])));
}

/** Creates the sshd service program. */
export function sshdProgram(machine: Machine): Program {
  return function* sshd(process): Task {
    readSshdFiles(machine.host);
    process.listen(PORTS.ssh.port, (exchange) => sshServer.get()(machine, process, exchange));
    yield* new Future<void>(process.kernel);
  };
}
