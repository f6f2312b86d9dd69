/** A command's streams and redirections. */
import { resolvePath } from "../../../shared/text/path";
import type { Kernel } from "../../kernel/kernel";
import type { Task } from "../../kernel/task";
import type { Redirect } from "../../shell/script";
import type { ShellErrorKind } from "../text/dialect";
import { largeFile, NO_SPACE, statedSize, usedBy } from "../../kernel/disk-space";
import { endless } from "../filesystem/endless";
import { expandText, type Surroundings } from "./values";
import { FileError, type Folders } from "../filesystem/files";
import type { ObjectRef } from "../io";
import { filled, type Pipe } from "./pipe";

export const MAX_FILE_CHARS = 4_000_000;

export const KERNEL_LOG = "/dev/kmsg";

/** Writes text, and returns false if the reader has closed the stream. */
export type Write = ((text: string, ref?: ObjectRef) => boolean) & { readonly file?: string };

export interface Streams {
  readonly input: Pipe;
  readonly out: Write;
  readonly err: Write;
  /** Standard output is the terminal. */
  readonly terminal: boolean;
  /** Set if stdout is a pipe. Waits for buffer space. */
  readonly waitForSpace?: (() => Task) | undefined;
  /** Redirections of descriptors above 2, which override the shell's persistent descriptors. */
  readonly others?: Descriptors | undefined;
}

export type Descriptors = ReadonlyMap<number, Opened | undefined>;

/** The streams of an open file descriptor. */
export interface Opened {
  readonly write?: Write;
  readonly input?: Pipe;
}

/** A redirection error. */
export interface Refusal {
  readonly errorKind: ShellErrorKind;
  readonly what: string;
  readonly why: string;
}

/** Special files and descriptors that can be redirection targets. */
export interface Devices {
  readonly kernel: Kernel;
  readonly console: ((text: string) => void) | undefined;
  /** Opens `/dev/kmsg`. Returns a writer, an error message, or undefined if the device does not exist. */
  readonly kernelLog: () => Write | string | undefined;
  /** Descriptors opened by `exec`. */
  readonly kept: Descriptors | undefined;
  /** Opens a `/dev/tcp` path. Returns the socket, an error message, or undefined for other paths. */
  readonly socket: (path: string) => Task<Opened | string | undefined>;
}

/** Applies redirections and returns the resulting streams or an error. */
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
            : { ...own, out: own.err, terminal: false, waitForSpace: undefined };
      continue;
    }
    if (one.kind === "text") {
      own = { ...own, input: filled(devices.kernel, yield* expandText(one.text, at)) };
      continue;
    }
    if (one.kind === "copy") {
      const destination = one.to === undefined ? undefined : behind(own, devices, one.to);
      if (one.to !== undefined && destination === undefined)
        return { errorKind: "other", what: `${one.to}: Bad file descriptor`, why: "" };
      own = withDescriptor(own, one.fd, destination);
      continue;
    }
    const what = yield* expandText(one.target, at);
    const path = resolvePath(at.cwd, what);
    const sign = one.kind === "open" ? one.sign : SIGNS[one.kind];
    const found =
      what === "" ? NO_FILE : ((yield* devices.socket(path)) ?? opened(path, sign, own, at.files, devices));
    if (typeof found === "string") return { errorKind: sign === "<" ? "read" : "write", what, why: found };
    if (one.kind === "read" || one.kind === "open") {
      own = withDescriptor(own, one.kind === "open" ? one.fd : 0, found);
      continue;
    }
    const terminal = own.terminal && path === "/dev/stdout";
    if (one.fd !== 2) own = { ...withDescriptor(own, 1, found), terminal };
    if (one.fd !== 1) own = withDescriptor(own, 2, found);
  }
  return own;
}

const SIGNS = { read: "<", write: ">", append: ">>" } as const;
const NO_FILE = "No such file or directory";

export const behind = (
  { input, out, err, others }: Streams,
  { kept }: Devices,
  fd: number,
): Opened | undefined =>
  [{ input }, { write: out }, { write: err }][fd] ?? (others?.has(fd) === true ? others : kept)?.get(fd);

/** @param destination the new target; undefined closes the descriptor and discards writes */
function withDescriptor(streams: Streams, fd: number, destination: Opened | undefined): Streams {
  const { input = streams.input, write = () => true } = destination ?? {};
  if (fd === 0) return { ...streams, input };
  if (fd === 1) return { ...streams, out: write, terminal: false, waitForSpace: undefined };
  if (fd === 2) return { ...streams, err: write };
  return { ...streams, others: new Map(streams.others).set(fd, destination) };
}

/** Opens a file or device for reading, writing or both. Returns an error message on failure. */
function opened(
  path: string,
  sign: string,
  streams: Streams,
  files: Folders,
  devices: Devices,
): Opened | string {
  if (files.isFolder(path)) return "Is a directory";
  const [, fd] = /^\/(?:dev|proc\/self)\/fd\/([3-9])$/.exec(path) ?? [];
  if (fd !== undefined) return behind(streams, devices, Number(fd)) ?? NO_FILE;
  const write =
    sign === "<" ? undefined : (device(path, streams, devices) ?? fileWriter(files, path, sign !== ">"));
  if (typeof write === "string") return write;
  if (write !== undefined && sign !== "<>") return { write };
  const text = path === "/dev/null" ? "" : files.read(path);
  const { kernel } = devices;
  const input =
    path === "/dev/stdin"
      ? streams.input
      : (endless(kernel, path, "shell") ?? (text === undefined ? text : filled(kernel, text)));
  return input === undefined ? NO_FILE : { input, ...(write && { write }) };
}

/** Returns the error message for a path that cannot be read as a file. */
export const absence = (files: Folders, path: string): string =>
  files.isFolder(path) ? "Is a directory" : NO_FILE;

function device(path: string, streams: Streams, { console, kernelLog }: Devices): Write | string | undefined {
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
    case KERNEL_LOG:
      return kernelLog();
    case "/proc/1/fd/1":
    case "/proc/1/fd/2":
      return console && ((text) => (console(text), true));
    default:
      return undefined;
  }
}

/** Returns a writer for a file, or an error message. */
function fileWriter(files: Folders, path: string, append: boolean): Write | string {
  if (files.lacksFolderOf?.(path) === true) return NO_FILE;
  try {
    // Report write errors before the program runs.
    if (append) appendTo(files, path, "");
    else files.write(path, "");
  } catch (e) {
    if (e instanceof FileError) return e.message;
    throw e;
  }
  const write: Write = (text) => {
    try {
      appendTo(files, path, text);
    } catch (e) {
      throw e instanceof FileError && e.message === NO_SPACE ? new FileError("write error", NO_SPACE) : e;
    }
    return true;
  };
  return Object.assign(write, { file: path });
}

/** Appends to a file. For a large file, only the size is updated. */
export function appendTo(files: Folders, path: string, text: string): void {
  const content = files.content(path);
  const size = statedSize(content) ?? 0;
  if (size > MAX_FILE_CHARS)
    return files.put(path, largeFile(size + text.length, usedBy(content) + text.length));
  const whole = (files.read(path) ?? "") + text;
  if (whole.length > MAX_FILE_CHARS) throw new FileError(path, NO_SPACE);
  files.write(path, whole);
}
