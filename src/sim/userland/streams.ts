/** Where a command reads and writes, and how redirections change that. */
import { resolvePath } from "../../shared/path";
import type { Kernel } from "../kernel/kernel";
import type { Task } from "../kernel/task";
import type { Redirect } from "../shell/script";
import type { Trouble } from "./dialect";
import { endless } from "./endless";
import { expandText, type Surroundings } from "./values";
import { FileError, type Folders } from "./files";
import type { ObjectRef } from "./io";
import { filled, type Pipe } from "./pipe";

/** Most characters of one file. */
export const LONGEST_FILE = 4_000_000;

/** Where text goes. False: nobody reads it any more. */
export type Write = (text: string, ref?: ObjectRef) => boolean;

export interface Streams {
  readonly input: Pipe;
  readonly out: Write;
  readonly err: Write;
  /** Standard output is the terminal. */
  readonly terminal: boolean;
  /** Standard output is a pipe: waits until there is room in it. */
  readonly room?: (() => Task) | undefined;
}

/** Why a redirection cannot be done. */
export interface Refusal {
  readonly trouble: Trouble;
  readonly what: string;
  readonly why: string;
}

/** What the shell's own output is, for what names it as a file. */
export interface Devices {
  readonly kernel: Kernel;
  readonly console: ((text: string) => void) | undefined;
}

/** The streams behind some redirections, or what is wrong with one of them. */
export function* redirect(
  redirects: readonly Redirect[],
  streams: Streams,
  at: Surroundings,
  devices: Devices,
): Task<Streams | Refusal> {
  let own = streams;
  for (const one of redirects) {
    if (one.kind === "join") {
      if (one.from !== one.to)
        own =
          one.from === 2
            ? { ...own, err: own.out }
            : { ...own, out: own.err, terminal: false, room: undefined };
      continue;
    }
    if (one.kind === "text") {
      own = { ...own, input: filled(devices.kernel, yield* expandText(one.text, at)) };
      continue;
    }
    const what = yield* expandText(one.target, at);
    const path = resolvePath(at.cwd, what);
    if (one.kind === "read") {
      if (path === "/dev/stdin") continue;
      const text = path === "/dev/null" ? "" : at.files.read(path);
      const input =
        endless(devices.kernel, path, "shell") ?? (text === undefined ? text : filled(devices.kernel, text));
      if (input === undefined) return { trouble: "read", what, why: absence(at.files, path) };
      own = { ...own, input };
      continue;
    }
    if (what === "" || at.files.isFolder(path))
      return { trouble: "write", what, why: what === "" ? "No such file or directory" : "Is a directory" };
    const write = device(path, own, devices) ?? fileWriter(at.files, path, one.kind === "append");
    if (typeof write === "string") return { trouble: "write", what, why: write };
    const terminal = own.terminal && path === "/dev/stdout";
    if (one.fd !== 2) own = { ...own, out: write, terminal, room: undefined };
    if (one.fd !== 1) own = { ...own, err: write };
  }
  return own;
}

/** Why there is no text to be read under a name. */
export const absence = (files: Folders, path: string): string =>
  files.isFolder(path) ? "Is a directory" : "No such file or directory";

function device(path: string, streams: Streams, { console }: Devices): Write | undefined {
  switch (path) {
    case "/dev/null":
      return () => true;
    case "/dev/stdout":
    case "/dev/fd/1":
    case "/proc/self/fd/1":
      return streams.out;
    case "/dev/stderr":
    case "/dev/fd/2":
    case "/proc/self/fd/2":
      return streams.err;
    case "/proc/1/fd/1":
    case "/proc/1/fd/2":
      return console && ((text) => (console(text), true));
    default:
      return undefined;
  }
}

/** What appends to a file; a text: why it cannot be written. */
function fileWriter(files: Folders, path: string, append: boolean): Write | string {
  if (files.lacksFolderOf?.(path) === true) return "No such file or directory";
  try {
    // Whoever may not write is told so before the program runs.
    files.write(path, append ? (files.read(path) ?? "") : "");
  } catch (e) {
    if (e instanceof FileError) return e.message;
    throw e;
  }
  return (text) => {
    const whole = (files.read(path) ?? "") + text;
    if (whole.length > LONGEST_FILE) throw new FileError("write error", "No space left on device");
    files.write(path, whole);
    return true;
  };
}
