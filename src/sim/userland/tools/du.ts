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

/** Of a file, or of a folder without what is in it. */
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
  const given = options(io.args, RULES);
  if (given.problem !== undefined) return unsupported(io, given.problem);
  const deepest = given.has("s") ? 0 : Number(given.value("d") ?? Infinity);
  if (!(deepest >= 0)) return reportToolError(io, `invalid maximum depth '${given.value("d")}'`);
  const unit = given.has("b") ? 1 : given.has("m") ? 1024 * 1024 : 1024;
  const show = (bytes: number, name: string): void =>
    io.out(`${given.has("h") ? humanSize(bytes) : Math.ceil(bytes / unit)}\t${name}\n`);
  function* walk(name: string, depth: number): Task<number> {
    const path = resolvePath(io.cwd, name);
    const isLink = io.files.linkAt?.(path) !== undefined && !name.endsWith("/");
    const takesNone = isLink || isBelow(path, "/proc") || isBelow(path, "/sys");
    const inner = takesNone ? undefined : io.files.list(path);
    let bytes = takesNone ? 0 : ownBytes(io, path, given.has("b") || given.has("A"));
    for (const entry of inner ?? [])
      bytes += yield* walk(`${name.replace(/\/$/, "")}/${entry.replace(/\/$/, "")}`, depth + 1);
    if (depth === 0 || (depth <= deepest && (inner !== undefined || given.has("a")))) show(bytes, name);
    yield* io.work(32);
    return bytes;
  }
  let [total, code] = [0, 0];
  for (const name of given.rest.length === 0 ? ["."] : given.rest)
    if (io.files.stat(resolvePath(io.cwd, name)) === undefined)
      code = missingFile(io, name, `cannot access '${name}': No such file or directory`);
    else total += yield* walk(name, 0);
  if (given.has("c")) show(total, "total");
  return code;
}
