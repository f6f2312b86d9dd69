/** `kubectl cp` (kubectl `pkg/cmd/cp/cp.go`): copies files by running `tar` in the container. */
import { baseName } from "../../../shared/text/path";
import { readTar, writeTar, type TarEntry } from "../../../shared/encoding/tar";
import { CHANNEL, type StreamOutput } from "../../../shared/http/http";
import type { Status } from "../../../kubernetes/api/types";
import type { Task } from "../../../machine/kernel/task";
import type { Command } from "../cli/command";
import { fail, Failure } from "../cli/failure";
import { goQuote } from "../cli/quote";
import { completeContainers } from "../complete/objects";
import { resolvePath } from "../config/paths";
import type { Context } from "../context";
import { pathOf } from "../resource/info";
import { containerOf, type PodObject } from "../resource/pods-of";
import { outcome } from "./exec";

/** The chunk size in characters. */
const PIECE = 64 * 1024;

export const cp: Command = {
  name: "cp",
  group: "debug",
  summary: "Copies files and directories to and from containers",
  usage: "cp <file-spec-src> <file-spec-dest>",
  examples: ["kubectl cp notes.txt web-1:/tmp/notes.txt", "kubectl cp web-1:/etc/nginx nginx -c web"],
  flags: [
    { name: "container", short: "c", type: "string", help: "The container.", complete: completeContainers },
    { name: "no-preserve", type: "bool", help: "Do not keep owners and permissions." },
    { name: "retries", type: "int", default: "0", help: "Number of retries." },
  ],
  *run(context) {
    const { args } = context;
    if (args.length !== 2) throw fail("source and destination are required");
    const [from, to] = args.map(placeOf) as [Place, Place];
    if (from.pod !== "" && to.pod !== "") throw fail("one of src or dest must be a local file specification");
    if (from.file === "" || to.file === "") throw fail("filepath can not be empty");
    if (from.pod !== "") yield* copyFrom(context, from, to.file);
    else if (to.pod !== "") yield* copyTo(context, from.file, to);
    else throw fail("one of src or dest must be a remote file specification");
    return 0;
  },
};

/** A path in a pod, or a local path if `pod` is empty. */
interface Place {
  readonly namespace: string;
  readonly pod: string;
  readonly file: string;
}

function placeOf(text: string): Place {
  const colon = text.indexOf(":");
  if (colon < 0) return { namespace: "", pod: "", file: text };
  const parts = text.slice(0, colon).split("/");
  if (colon === 0 || parts.length > 2)
    throw fail("filespec must match the canonical format: [[namespace/]pod:]file/path");
  const namespace = parts.length === 2 ? (parts[0] ?? "") : "";
  return { namespace, pod: parts.at(-1) ?? "", file: text.slice(colon + 1) };
}

const folderOf = (path: string): string =>
  path.slice(0, path.lastIndexOf("/")) || (path.startsWith("/") ? "/" : ".");
/** Normalizes a path like Go's `path.Clean`. */
function clean(path: string): string {
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === ".." && parts.length > 0 && parts.at(-1) !== "..") parts.pop();
    else if (part !== "" && part !== "." && !(part === ".." && path.startsWith("/"))) parts.push(part);
  }
  return `${path.startsWith("/") ? "/" : ""}${parts.join("/")}` || ".";
}

function* copyTo(context: Context, source: string, to: Place): Task {
  const here = resolvePath(context.io, source);
  const { files } = context.io;
  if (files.read(here) === undefined && files.list(here) === undefined)
    throw fail(`${source} doesn't exist in local filesystem`);
  const container = yield* Container.find(context, to);
  const isFolder = yield* container.succeeds(["test", "-d", to.file]);
  const target = clean(isFolder ? `${to.file}/${baseName(here)}` : to.file);
  const entries = [...localEntries(context, here, baseName(target))];
  const kept = context.flags.bool("no-preserve") ? ["--no-same-permissions", "--no-same-owner"] : [];
  yield* container.run(["tar", ...kept, "-xmf", "-", "-C", folderOf(target)], writeTar(entries));
}

function* localEntries({ io }: Context, path: string, name: string): Generator<TarEntry> {
  const common = { name, uid: 0, gid: 0, time: 1_767_225_600 + Math.floor(io.process.now / 1_000_000) };
  const text = io.files.read(path);
  if (text !== undefined) {
    yield { ...common, kind: "file", mode: 0o644, text };
    return;
  }
  const names = io.files.list(path) ?? [];
  // Only empty directories need an entry. The others are created with their files.
  if (names.length === 0) yield { ...common, kind: "folder", mode: 0o755, text: "" };
  for (const entry of names.map((one) => one.replace(/(.)\/$/, "$1")))
    yield* localEntries({ io } as Context, `${path}/${entry}`, `${name}/${entry}`);
}

function* copyFrom(context: Context, from: Place, target: string): Task {
  const { files } = context.io;
  const container = yield* Container.find(context, from);
  // tar's stderr is written to kubectl's stdout.
  const archive = yield* container.run(["tar", "cf", "-", from.file], undefined, (text) => context.out(text));
  const prefix = clean(from.file.replace(/^\/+/, "")).replace(/^(\.\.\/)+|^\.{1,2}$/, "");
  for (const { name, kind, text } of readTar(archive) ?? []) {
    if (!name.startsWith(prefix)) throw fail("tar contents corrupted");
    const shown = clean(`${target}/${name.slice(prefix.length)}`);
    const path = resolvePath(context.io, shown);
    if (kind === "link") {
      context.err(`warning: skipping symlink: ${goQuote(shown)} -> ${goQuote(text)}\n`);
      continue;
    }
    if (kind === "folder") continue;
    if (files.read(path) === undefined && files.list(path) !== undefined)
      throw fail(`open ${shown}: is a directory`);
    files.write(path, text);
  }
}

/** Runs commands in the target container. */
class Container {
  readonly #context: Context;
  readonly #path: string;
  readonly #name: string;

  private constructor(context: Context, path: string, name: string) {
    this.#context = context;
    this.#path = path;
    this.#name = name;
  }

  /** @throws Failure if the pod does not exist or has terminated */
  static *find(context: Context, { namespace, pod: name }: Place): Task<Container> {
    const mapping = yield* context.resource("pods");
    const place = namespace || context.namespace;
    const pod = yield* context.rest.get<PodObject>(pathOf(mapping, place, name));
    const phase = pod.status?.phase ?? "";
    if (phase === "Succeeded" || phase === "Failed")
      throw fail(`cannot exec into a container in a completed pod; current phase is ${phase}`);
    const container = containerOf(context, pod, context.flags.string("container"));
    return new Container(context, pathOf(mapping, place, name, "exec"), container);
  }

  *succeeds(command: readonly string[]): Task<boolean> {
    try {
      yield* this.run(command, undefined, () => {});
      return true;
    } catch (e) {
      if (!(e instanceof Failure)) throw e;
      return false;
    }
  }

  /** Runs a command and returns its stdout. @throws Failure with the exit code if it fails */
  *run(
    command: readonly string[],
    input?: string,
    onStderr = (text: string): void => this.#context.err(text),
  ): Task<string> {
    const query: Record<string, string> = { container: this.#name, stdout: "true", stderr: "true" };
    if (input !== undefined) query["stdin"] = "true";
    query["command"] = command.at(-1) as string;
    const stream = yield* this.#context.rest.converse(this.#path, { query, repeated: { command } });
    const { exchange } = stream;
    for (let at = 0; at < (input?.length ?? 0); at += PIECE)
      exchange.send({ channel: CHANNEL.stdin, data: input?.slice(at, at + PIECE) });
    if (input !== undefined) exchange.send({ channel: CHANNEL.close, data: String(CHANNEL.stdin) });
    let printed = "";
    for (;;) {
      const item = (yield* stream.next()) as StreamOutput | undefined;
      if (item === undefined) throw fail("unexpected EOF");
      if (item.channel === CHANNEL.stdout) printed += item.data;
      else if (item.channel === CHANNEL.stderr) onStderr(item.data);
      else {
        outcome(JSON.parse(item.data) as Status);
        return printed;
      }
    }
  }
}
