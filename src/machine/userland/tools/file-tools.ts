/** File management tools, such as ls, cp, mv, rm and mkdir. */
import { baseName, resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { dateText, timeOfFile } from "../text/dates";
import { FileError, nameOf, statOf, type FileStat } from "../filesystem/files";
import { humanSize } from "../filesystem/large-files";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { kernelLogOf } from "../filesystem/devices";
import { KERNEL_LOG, appendTo } from "../shell/streams";
import { missingFile, reportToolError, unsupported } from "./inputs";
import { touch } from "./touch";
import { options, type OptionRules, type Options } from "./options";

/** The maximum number of directories that `ls -R` visits. */
const MAX_FOLDERS = 10_000;

const LISTED = { flags: "la1RhFdtrSAinspLo", long: { all: "a", color: "p", directory: "d", recursive: "R" } };

function* ls(io: ShellIo): Task<number> {
  const opts = options(
    io.args.filter((arg) => !arg.startsWith("--color")),
    LISTED,
  );
  if (opts.problem !== undefined) return unsupported(io, opts.problem, 2);
  let code = 0;
  const names = opts.rest.length === 0 ? ["."] : opts.rest;
  const folders: string[] = [];
  const files: string[] = [];
  for (const name of names) {
    const stat = io.files.stat(resolvePath(io.cwd, name));
    if (stat === undefined)
      code = missingFile(
        io,
        name,
        `cannot access '${name}': No such file or directory`,
        io.place.system.dialect.busybox ? 1 : 2,
      );
    else if (stat.kind === "folder" && !opts.has("d")) folders.push(name);
    else files.push(name);
  }
  if (files.length > 0) listNames(io, io.cwd, files, opts, false);
  for (let i = 0; i < folders.length; i++) {
    const name = folders[i] as string;
    const path = resolvePath(io.cwd, name);
    const found = (io.files.list(path) ?? []).filter(
      (entry) => /[aA]/.test(all(opts)) || !entry.startsWith("."),
    );
    if (names.length > 1 || opts.has("R")) io.out(`${i > 0 || files.length > 0 ? "\n" : ""}${name}:\n`);
    listNames(io, path, opts.has("a") ? [".", "..", ...found] : found, opts, true);
    if (!opts.has("R") || folders.length > MAX_FOLDERS) continue;
    const inner = found
      .filter((entry) => entry.endsWith("/"))
      .map((entry) => `${name}/${entry.slice(0, -1)}`);
    folders.splice(i + 1, 0, ...inner);
  }
  return code;
}

const all = (opts: Options): string => `${opts.has("a") ? "a" : ""}${opts.has("A") ? "A" : ""}`;

/** Formats a file mode, such as `drwxr-xr-x`. */
export function modeText({ kind, mode }: FileStat): string {
  const letters = Array.from("rwxrwxrwx", (c, i) => ((mode & (0o400 >> i)) === 0 ? "-" : c));
  if ((mode & 0o1000) !== 0) letters[8] = letters[8] === "x" ? "t" : "T";
  if ((mode & 0o2000) !== 0) letters[5] = letters[5] === "x" ? "s" : "S";
  return `${{ file: "-", folder: "d", link: "l", device: "c" }[kind]}${letters.join("")}`;
}

/** Returns a user or group name, falling back to the numeric ID. */
export const owner = (io: ShellIo, id: number, table?: string): string =>
  nameOf(io.files, id, table) || String(id);

const isFolderName = (name: string): boolean => name.endsWith("/");

function listNames(
  io: ShellIo,
  folder: string,
  names: readonly string[],
  opts: Options,
  isWhole: boolean,
): void {
  const plain = names.map((entry) => entry.replace(/(.)\/$/, "$1"));
  if (opts.has("t") || opts.has("S")) {
    const by = opts.has("S") ? "size" : "changed";
    const keys = new Map(plain.map((name) => [name, io.files.stat(resolvePath(folder, name))?.[by] ?? 0]));
    plain.sort((a, b) => (keys.get(b) ?? 0) - (keys.get(a) ?? 0));
  }
  if (opts.has("r")) plain.reverse();
  if (!opts.has("l") && !opts.has("o")) {
    if (!io.isTerminal || opts.has("1")) for (const name of plain) io.out(`${name}\n`);
    else if (plain.length > 0) io.out(`${plain.join("  ")}\n`);
    return;
  }
  const wide = io.place.system.dialect.busybox;
  if (isWhole) io.out(`total ${plain.length * 4}\n`);
  for (const name of plain) {
    const path = resolvePath(folder, name);
    const stat = opts.has("L") ? io.files.stat(path) : statOf(io.files, path);
    if (stat === undefined) continue;
    const time = dateText(timeOfFile(io, stat), "%b %e %H:%M");
    const leads = stat.kind === "link" ? ` -> ${io.files.linkAt?.(path) ?? ""}` : "";
    const user = owner(io, stat.uid);
    const group = opts.has("o") ? "" : owner(io, stat.gid, "/etc/group");
    const links = stat.kind === "folder" ? 2 + (io.files.list(path) ?? []).filter(isFolderName).length : 1;
    const who = wide
      ? `    ${links} ${user.padEnd(8)} ${group.padEnd(8)}`
      : ` ${links} ${user} ${group}`.trimEnd();
    const size = opts.has("h") ? humanSize(stat.size) : String(stat.size);
    io.out(`${modeText(stat)}${who} ${size.padStart(wide ? 9 : 7)} ${time} ${name}${leads}\n`);
  }
}

function* remove(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "rRfv", long: { force: "f", recursive: "r", verbose: "v" } });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const force = opts.has("f");
  if (opts.rest.length === 0) return force ? 0 : reportToolError(io, "missing operand");
  let code = 0;
  for (const name of opts.rest) {
    const path = resolvePath(io.cwd, name);
    if (io.files.remove(path)) continue;
    if (io.files.isFolder(path) && path !== "/") {
      if (opts.has("r") || opts.has("R")) io.files.rmdir(path);
      else code = reportToolError(io, `cannot remove '${name}': Is a directory`);
    } else if (!force) code = missingFile(io, name, `cannot remove '${name}': No such file or directory`);
  }
  return code;
}

const MOVED: OptionRules = {
  flags: "finuvT",
  values: "t",
  long: { "no-clobber": "n", force: "f", verbose: "v" },
};
const COPIED: OptionRules = {
  flags: "rRafipvnudLPHlsxT",
  values: "t",
  long: {
    ...MOVED.long,
    recursive: "r",
    archive: "a",
    preserve: "p",
    dereference: "L",
    update: "U",
    "no-preserve": "N",
    "remove-destination": "f",
  },
  optional: "UN",
};

/** Implements `cp` and `mv`. The last argument may be a target directory. */
const transfer = (program: "cp" | "mv"): ShellProgram =>
  function* run(io): Task<number> {
    const opts = options(io.args, program === "cp" ? COPIED : MOVED);
    if (opts.problem !== undefined) return unsupported(io, opts.problem);
    const names = [...opts.rest];
    const target = opts.value("t") ?? names.pop();
    if (target === undefined) return reportToolError(io, "missing file operand");
    if (names.length === 0) return reportToolError(io, `missing destination file operand after '${target}'`);
    const to = resolvePath(io.cwd, target);
    const intoFolder = io.files.isFolder(to);
    if (!intoFolder && (names.length > 1 || target.endsWith("/"))) {
      const what = io.files.isFile(to) ? "Not a directory" : "No such file or directory";
      return missingFile(io, to, `target '${target}': ${what}`);
    }
    const folders = program === "mv" || ["r", "R", "a"].some((flag) => opts.has(flag));
    let code = 0;
    for (const name of names) {
      const from = resolvePath(io.cwd, name);
      // `cp -a folder/. other` copies the folder's contents.
      const isContents = opts.has("T") || (program === "cp" && /(?:^|\/)\.\/?$/.test(name));
      const end = intoFolder && !isContents ? resolvePath(to, baseName(from)) : to;
      if (io.files.stat(from) === undefined && supposed(io, from, folders)) continue;
      // `-n` and `--update=none` skip existing files.
      if (io.files.isFile(end) && (opts.has("n") || opts.value("U")?.startsWith("none") === true)) continue;
      const problem = transferProblem(io, program, { name, from, target, end }, folders);
      if (io.files.stat(from) === undefined) io.reportGap("file", from);
      if (problem !== undefined) code = reportToolError(io, problem);
      else if (program === "mv") io.files.move(from, end);
      else io.files.copy(from, end);
    }
    return code;
  };

/**
 * Assumes that a missing source exists, where supported. Returns true for a wildcard, which leaves nothing to copy.
 */
function supposed({ files }: ShellIo, path: string, folders: boolean): boolean {
  const kind = folders && !/\.\w+$/.test(path) ? "folder" : "file";
  return files.suppose?.(path, kind) === true && path.includes("*");
}

function transferProblem(
  { files }: ShellIo,
  program: string,
  { name, from, target, end }: Readonly<Record<"name" | "from" | "target" | "end", string>>,
  folders: boolean,
): string | undefined {
  if (end === from) return `'${name}' and '${target}' are the same file`;
  if (files.isFile(from))
    return files.isFolder(end) ? `cannot overwrite directory '${end}' with non-directory` : undefined;
  if (!files.isFolder(from) || from === "/") return `cannot stat '${name}': No such file or directory`;
  if (!folders) return `-r not specified; omitting directory '${name}'`;
  if (end.startsWith(`${from}/`))
    return program === "mv"
      ? `cannot move '${name}' to a subdirectory of itself, '${end}'`
      : `cannot copy a directory, '${name}', into itself, '${end}'`;
  if (files.isFile(end)) return `cannot overwrite non-directory '${end}' with directory '${name}'`;
  if (program === "mv" && (files.list(end) ?? []).length > 0)
    return `cannot overwrite '${end}': Directory not empty`;
  return undefined;
}

function* mkdir(io: ShellIo): Task<number> {
  const long = { parents: "p", verbose: "v", mode: "m" };
  const opts = options(io.args, { flags: "pv", values: "m", long });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  if (opts.rest.length === 0) return reportToolError(io, "missing operand");
  const made: string[] = [];
  let code = 0;
  for (const name of opts.rest) {
    const path = resolvePath(io.cwd, name);
    const there = io.files.isFolder(path) || io.files.isFile(path);
    if (there && !opts.has("p")) code = reportToolError(io, `cannot create directory '${name}': File exists`);
    else if (!there) {
      io.files.mkdir(path);
      made.push(path);
    }
  }
  const mode = opts.value("m");
  if (mode !== undefined && made.length > 0) return (yield* io.run(["chmod", mode, ...made])) || code;
  return code;
}

function* rmdir(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "pv" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  if (opts.rest.length === 0) return reportToolError(io, "missing operand");
  let code = 0;
  for (const name of opts.rest) {
    const path = resolvePath(io.cwd, name);
    const inside = io.files.list(path);
    const why =
      inside === undefined
        ? io.files.isFile(path)
          ? "Not a directory"
          : "No such file or directory"
        : inside.length > 0
          ? "Directory not empty"
          : undefined;
    if (why === undefined) io.files.rmdir(path);
    else code = reportToolError(io, `failed to remove '${name}': ${why}`);
  }
  return code;
}

/** `install -m 0755 kubectl /usr/local/bin/kubectl`: copies a file and sets its mode and owner. */
function* install(io: ShellIo): Task<number> {
  const opts = options(io.args, {
    flags: "Ddv",
    values: "mogt",
    long: { directory: "d", mode: "m", owner: "o", group: "g" },
  });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const names = [...opts.rest];
  const mode = parseInt(opts.value("m") ?? "755", 8);
  if (Number.isNaN(mode)) return reportToolError(io, `invalid mode '${opts.value("m")}'`);
  if (opts.has("d") && names.length > 0) {
    for (const name of names) {
      const path = resolvePath(io.cwd, name);
      if (io.files.isFile(path)) return reportToolError(io, `cannot create directory '${name}': File exists`);
      if (!io.files.isFolder(path)) io.files.mkdir(path);
      io.files.chmod?.(path, mode);
    }
    return 0;
  }
  const target = opts.value("t") ?? names.pop();
  if (target === undefined || names.length === 0) return reportToolError(io, "missing file operand");
  const to = resolvePath(io.cwd, target);
  let code = 0;
  for (const name of names) {
    const from = resolvePath(io.cwd, name);
    if (!io.files.isFile(from)) {
      code = missingFile(io, name, `cannot stat '${name}': No such file or directory`);
      continue;
    }
    const path = io.files.isFolder(to) ? `${to}/${baseName(from)}` : to;
    io.files.copy(from, path);
    io.files.chmod?.(path, mode);
  }
  return code;
}

function* tee(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "ai" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const paths = opts.rest.map((name) => resolvePath(io.cwd, name));
  const log = paths.includes(KERNEL_LOG) ? kernelLogOf(io.place) : undefined;
  if (typeof log === "string") throw new FileError(KERNEL_LOG, log);
  const files = paths.filter((path) => !path.startsWith("/dev/"));
  for (const path of files)
    if (opts.has("a")) appendTo(io.files, path, "");
    else io.files.write(path, "");
  for (;;) {
    const piece = yield* io.input.some();
    if (piece === undefined) return 0;
    for (const path of files) appendTo(io.files, path, piece.text);
    log?.(piece.text);
    io.out(piece.text, piece.ref);
  }
}

export const fileTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["ls", ls],
  ["rm", remove],
  ["cp", transfer("cp")],
  ["mv", transfer("mv")],
  ["mkdir", mkdir],
  ["rmdir", rmdir],
  ["install", install],
  ["touch", touch],
  ["tee", tee],
]);
