/** scp: copies files to and from cluster machines. */
import { baseName, resolvePath } from "../../../shared/text/path";
import { isRecord } from "../../../shared/data/record";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options, type Options } from "../../../machine/userland/tools/options";
import type { SshFile } from "../sshd";
import { unreachable, connectSsh, type SshConnection } from "./ssh-connection";

/** Options and open logins, which are reused to avoid a second password prompt. */
interface ScpOptions extends Options {
  readonly ways: Map<string, SshConnection | number>;
}

/** A local or remote source or destination. */
interface Place {
  readonly host: string | undefined;
  readonly path: string;
}

function placeOf(name: string): Place {
  const colon = name.indexOf(":");
  const slash = name.indexOf("/");
  return colon < 0 || (slash >= 0 && slash < colon)
    ? { host: undefined, path: name }
    : { host: name.slice(0, colon), path: name.slice(colon + 1) };
}

export function* scp(io: ShellIo): Task<number> {
  const opts: ScpOptions = { ...options(io.args, { flags: "qvCBp346r", values: "PioF" }), ways: new Map() };
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  const target = opts.rest.at(-1);
  const sources = opts.rest.slice(0, -1);
  if (target === undefined || sources.length === 0) {
    io.err("usage: scp [-q] [-o ssh_option] [-P port] source ... target\n");
    return 1;
  }
  let code = 0;
  for (const source of sources) {
    const failed = yield* transferFile(io, opts, placeOf(source), placeOf(target));
    if (failed) code = 1;
  }
  return code;
}

/** Copies a folder into an existing one or to a new name. Returns true on any failure. */
function* transferFolder(
  io: ShellIo,
  opts: ScpOptions,
  from: Place,
  to: Place,
  names: readonly string[],
): Task<boolean> {
  const isThere =
    to.host === undefined
      ? io.files.isFolder(resolvePath(io.cwd, to.path))
      : (yield* requestFile(io, opts, to.host, { method: "get", path: to.path }))?.names !== undefined;
  const folder = isThere ? `${to.path || "."}/${baseName(from.path.replace(/\/+$/, ""))}` : to.path;
  let failed = false;
  for (const entry of names) {
    const name = entry.replace(/\/$/, "");
    const inner = { ...from, path: `${from.path}/${name}` };
    if (yield* transferFile(io, opts, inner, { ...to, path: `${folder}/${name}` })) failed = true;
  }
  return failed;
}

/** Copies one file. Returns true on failure. */
function* transferFile(io: ShellIo, opts: ScpOptions, from: Place, to: Place): Task<boolean> {
  let content: unknown;
  const name = baseName(from.path);
  const problem = (text: string): true => {
    io.err(`scp: ${text}\n`);
    return true;
  };
  if (from.host === undefined) {
    const path = resolvePath(io.cwd, from.path);
    content = io.files.content(path);
    const names = io.files.list(path);
    if (names !== undefined && opts.has("r")) return yield* transferFolder(io, opts, from, to, names);
    if (content === undefined)
      return problem(
        io.files.isFolder(path)
          ? `local "${from.path}" is not a regular file`
          : `stat local "${from.path}": No such file or directory`,
      );
  } else {
    const response = yield* requestFile(io, opts, from.host, { method: "get", path: from.path });
    if (response === undefined) return true;
    if (response.names !== undefined && opts.has("r"))
      return yield* transferFolder(io, opts, from, to, response.names);
    if (response.problem !== undefined) return problem(`${from.path}: ${response.problem}`);
    ({ content } = response);
  }
  if (to.host !== undefined) {
    const request = { method: "put", path: to.path, name, content } as const;
    const response = yield* requestFile(io, opts, to.host, request);
    if (response === undefined) return true;
    if (response.problem !== undefined) return problem(`dest open "${to.path}": ${response.problem}`);
  } else {
    const path = resolvePath(io.cwd, to.path);
    const end = io.files.isFolder(path) ? resolvePath(path, name) : path;
    if (typeof content === "string") io.files.write(end, content);
    else io.files.put(end, content as object);
  }
  if (io.isTerminal && !opts.has("q")) io.out(`${name.padEnd(Math.max(20, io.width - 30))} 100%\n`);
  return false;
}

const isSshFile = (response: unknown): response is SshFile =>
  isRecord(response) && Object.keys(response).every((key) => /^(?:content|names|problem)$/.test(key));

/** Sends a file request to sshd. Without a response, prints an error and returns undefined. */
function* requestFile(
  io: ShellIo,
  opts: ScpOptions,
  destination: string,
  request: { readonly method: "get" | "put"; readonly path: string },
): Task<SshFile | undefined> {
  const way = opts.ways.get(destination) ?? (yield* connectSsh(io, destination, opts, "P"));
  opts.ways.set(destination, way);
  if (typeof way !== "number") {
    const result = yield* way.connection.call({ ...request, user: way.user }, { timeout: 0, quiet: false });
    if (result.ok && isSshFile(result.value)) return result.value;
    unreachable(io, way, result.ok ? "reset" : result.error);
  }
  io.err("scp: Connection closed\n");
  return undefined;
}
