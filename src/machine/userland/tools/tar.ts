/** `tar`, with GNU or BusyBox messages. Real tar can read its archives, but `-z` does not reduce their size. */
import { resolvePath } from "../../../shared/text/path";
import { readTar, writeTar, type TarEntry } from "../../../shared/encoding/tar";
import { formatTime } from "../../../shared/time/time";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { FileError } from "../filesystem/files";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { modeText, owner } from "./file-tools";
import { missingFile, reportToolError, unsupported } from "./inputs";
import { options, type Options } from "./options";

const NONE = "No such file or directory";
/** The gzip magic number, in the `bytes-text` encoding. */
const GZIP = "\u001F\uDC8B";
/** The start of simulated time (2026-01-01) in Unix seconds. */
const EPOCH = 1_767_225_600;

const LONG = {
  create: "c",
  extract: "x",
  get: "x",
  list: "t",
  file: "f",
  directory: "C",
  verbose: "v",
  touch: "m",
  "no-same-permissions": "o",
  "no-same-owner": "o",
  "same-permissions": "p",
  "preserve-permissions": "p",
  exclude: "X",
  "strip-components": "S",
  gzip: "z",
};

function* pack(io: ShellIo): Task<number> {
  // Support old-style options without a leading dash.
  const [first = "", ...rest] = io.args;
  const args = /^[a-zA-Z]*[cxt][a-zA-Z]*$/.test(first) ? unbundled(first, rest) : io.args;
  const opts = options(args, { flags: "cxtvmpoPkzjJa", values: "fCXS", long: LONG });
  if (opts.problem !== undefined)
    return unsupported(io, opts.problem, io.place.system.dialect.busybox ? 1 : 64);
  const what = ["c", "x", "t"].filter((flag) => opts.has(flag));
  if (what.length !== 1) {
    const none = "You must specify one of the '-Acdtrux', '--delete' or '--test-label' options";
    return reportToolError(
      io,
      what.length === 0 ? none : "You may not specify more than one '-Acdtrux' option",
      2,
    );
  }
  const folder = resolvePath(io.cwd, opts.value("C") ?? ".");
  if (!io.files.isFolder(folder)) return reportFileError(io, opts.value("C") ?? "", "Cannot open", NONE);
  return opts.has("c") ? create(io, opts, folder) : yield* read(io, opts, folder);
}

/** Expands old-style options such as `czf a.tar x`. Each option that takes a value consumes the next argument. */
function unbundled(letters: string, rest: readonly string[]): readonly string[] {
  const words = [...rest];
  const taken = Array.from(letters, (letter) =>
    "fC".includes(letter) ? [`-${letter}`, words.shift() ?? ""] : [`-${letter}`],
  );
  return [...taken.flat(), ...words];
}

function reportFileError(io: ShellIo, name: string, gnu: string, why: string): number {
  if (io.place.system.dialect.busybox)
    return reportToolError(io, `can't ${gnu.replace("Cannot ", "")} '${name}': ${why}`);
  return reportToolError(io, `${name}: ${gnu}: ${why}`, 2);
}

function create(io: ShellIo, opts: Options, folder: string): number {
  const { busybox } = io.place.system.dialect;
  if (opts.rest.length === 0) {
    const empty = busybox ? "empty archive" : "Cowardly refusing to create an empty archive";
    return reportToolError(io, empty, busybox ? 1 : 2);
  }
  const entries: TarEntry[] = [];
  let code = 0;
  let stripped = false;
  const add = (path: string, name: string): void => {
    const stat = io.files.stat(path);
    if (stat === undefined) return;
    const { kind, mode, uid, gid } = stat;
    const text = kind === "folder" ? "" : (io.files.read(path) ?? "");
    const time = EPOCH + Math.floor(io.process.wallTime / SECOND);
    entries.push({ name, kind: kind === "folder" ? kind : "file", mode, uid, gid, time, text });
    if (opts.has("v")) io.err(`${name}${kind === "folder" ? "/" : ""}\n`);
    if (kind !== "folder") return;
    for (const entry of io.files.list(path) ?? []) {
      const own = entry.replace(/(.)\/$/, "$1");
      if (!opts.all("X").includes(own)) add(resolvePath(path, own), `${name}/${own}`);
    }
  };
  for (const name of opts.rest) {
    const path = resolvePath(folder, name);
    const kept = name.replace(/(.)\/+$/, "$1").replace(/^\/+(?=.)/, "");
    if (name.startsWith("/") && !stripped) {
      stripped = true;
      reportToolError(
        io,
        busybox ? "removing leading '/' from member names" : "Removing leading `/' from member names",
      );
    }
    if (io.files.stat(path) !== undefined) add(path, kept);
    else if (busybox) code = missingFile(io, name, `${name}: No such file or directory`);
    else code = missingFile(io, name, `${name}: Cannot stat: No such file or directory`, 2);
  }
  const archive = writeTar(entries);
  const file = opts.value("f") ?? "-";
  if (file === "-") io.out(archive);
  else io.files.write(resolvePath(io.cwd, file), archive);
  if (code === 0) return 0;
  return reportToolError(
    io,
    busybox
      ? "error exit delayed from previous errors"
      : "Exiting with failure status due to previous errors",
    code,
  );
}

function* read(io: ShellIo, opts: Options, folder: string): Task<number> {
  const file = opts.value("f") ?? "-";
  let text = file === "-" ? yield* io.input.rest() : io.files.read(resolvePath(io.cwd, file));
  if (file !== "-" && text?.startsWith(GZIP) === true) text = yield* io.output(`gunzip -c "${file}"`);
  if (text === undefined) {
    io.reportGap("file", file);
    const code = reportFileError(io, file, "Cannot open", NONE);
    return io.place.system.dialect.busybox
      ? code
      : reportToolError(io, "Error is not recoverable: exiting now", 2);
  }
  const entries = readTar(text);
  if (entries === undefined) return notAnArchive(io, text);
  const wanted = opts.rest.map((name) => name.replace(/\/+$/, ""));
  const isWanted = ({ name }: TarEntry): boolean =>
    wanted.length === 0 || wanted.some((one) => name === one || name.startsWith(`${one}/`));
  const chosen = entries.filter(isWanted);
  for (const entry of chosen) {
    const shown = `${entry.name}${entry.kind === "folder" ? "/" : ""}\n`;
    if (opts.has("t")) io.out(opts.has("v") ? longLine(io, entry) + shown : shown);
    else if (opts.has("v")) io.out(shown);
    if (opts.has("x")) extract(io, opts, folder, entry);
  }
  const missing = wanted.find(
    (one) => !chosen.some(({ name }) => name === one || name.startsWith(`${one}/`)),
  );
  return missing === undefined ? 0 : reportToolError(io, `${missing}: Not found in archive`, 2);
}

function notAnArchive(io: ShellIo, text: string): number {
  if (io.place.system.dialect.busybox)
    return reportToolError(io, text === "" ? "short read" : "invalid tar magic");
  reportToolError(io, "This does not look like a tar archive");
  return reportToolError(io, "Exiting with failure status due to previous errors", 2);
}

function extract(
  io: ShellIo,
  opts: Options,
  folder: string,
  { name, kind, mode, uid, gid, text }: TarEntry,
): void {
  const parts = name.split("/").filter((part) => part !== "" && part !== "." && part !== "..");
  const path = resolvePath(folder, parts.slice(Number(opts.value("S") ?? 0)).join("/"));
  if (path === folder) return;
  const { files } = io;
  if (kind === "folder") {
    if (!files.isFolder(path)) files.mkdir(path);
  } else if (kind === "link") files.link?.(text, path);
  else files.write(path, text);
  if (kind === "link" || opts.has("o")) return;
  files.chmod?.(path, mode);
  // Only root can change file ownership.
  if (io.place.system.user.uid === 0) files.chown?.(path, uid, gid);
}

function longLine(io: ShellIo, { kind, mode, uid, gid, text, time }: TarEntry): string {
  const size = kind === "file" ? text.length : 0;
  const who = `${owner(io, uid)}/${owner(io, gid, "/etc/group")}`;
  const when = formatTime(Math.max(0, time - EPOCH) * SECOND)
    .slice(0, 16)
    .replace("T", " ");
  return `${modeText({ kind, mode, uid, gid, size })} ${who} ${String(size).padStart(9)} ${when} `;
}

/** Reports file errors, such as a full or read-only disk, as fatal tar errors. */
const careful = (program: ShellProgram): ShellProgram =>
  function* run(io): Task<number> {
    try {
      return yield* program(io);
    } catch (e) {
      if (!(e instanceof FileError)) throw e;
      return reportFileError(io, e.path, "Cannot open", e.message);
    }
  };

export const tar: ShellProgram = careful(pack);
