/** du: disk usage of files and folders. */
import { isBelow, resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { BLOCK, diskSpaceOf, RUNTIME_FOLDER, usedBy } from "../../kernel/disk-space";
import { mayDo } from "../filesystem/files";
import { humanSize } from "../filesystem/large-files";
import type { ShellIo } from "../shell/shell-io";
import { missingFile, reportToolError, unsupported } from "./inputs";
import { options } from "./options";

const RULES = {
  flags: "shackmxbA",
  values: "d",
  long: {
    summarize: "s",
    "human-readable": "h",
    all: "a",
    total: "c",
    "max-depth": "d",
    "one-file-system": "x",
    "apparent-size": "A",
  },
};

/** Returns the size of a file, or of a directory excluding its contents. */
function ownBytes({ files, place, process }: ShellIo, path: string, isApparent: boolean): number {
  const stat = files.stat(path);
  if (stat === undefined || isApparent) return stat?.kind === "file" ? stat.size : 0;
  const { machine, user } = place.system;
  if (path === RUNTIME_FOLDER && machine === undefined) return diskSpaceOf.get()(process.host).runtimeBytes();
  const content = stat.kind === "file" && mayDo(user, stat, 4) ? files.content(path) : undefined;
  const knows = typeof content === "object" && content !== null && "used" in content;
  return Math.ceil((knows ? usedBy(content) : stat.size) / BLOCK) * BLOCK;
}

export function* du(io: ShellIo): Task<number> {
  const opts = options(io.args, RULES);
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const deepest = opts.has("s") ? 0 : Number(opts.value("d") ?? Infinity);
  if (!(deepest >= 0)) return reportToolError(io, `invalid maximum depth '${opts.value("d")}'`);
  const unit = opts.has("b") ? 1 : opts.has("m") ? 1024 * 1024 : 1024;
  const show = (bytes: number, name: string): void =>
    io.out(`${opts.has("h") ? humanSize(bytes) : Math.ceil(bytes / unit)}\t${name}\n`);
  function* walk(name: string, depth: number): Task<number> {
    const path = resolvePath(io.cwd, name);
    const isLink = io.files.linkAt?.(path) !== undefined && !name.endsWith("/");
    const takesNone = isLink || isBelow(path, "/proc") || isBelow(path, "/sys");
    const inner = takesNone ? undefined : io.files.list(path);
    let bytes = takesNone ? 0 : ownBytes(io, path, opts.has("b") || opts.has("A"));
    for (const entry of inner ?? [])
      bytes += yield* walk(`${name.replace(/\/$/, "")}/${entry.replace(/\/$/, "")}`, depth + 1);
    if (depth === 0 || (depth <= deepest && (inner !== undefined || opts.has("a")))) show(bytes, name);
    yield* io.work(32);
    return bytes;
  }
  let [total, code] = [0, 0];
  for (const name of opts.rest.length === 0 ? ["."] : opts.rest)
    if (io.files.stat(resolvePath(io.cwd, name)) === undefined)
      code = missingFile(io, name, `cannot access '${name}': No such file or directory`);
    else total += yield* walk(name, 0);
  if (opts.has("c")) show(total, "total");
  return code;
}
