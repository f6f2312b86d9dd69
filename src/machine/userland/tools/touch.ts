import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { readDate, timeOfFile, unixTime } from "../text/dates";
import type { ShellIo } from "../shell/shell-io";
import { reportToolError, unsupported } from "./inputs";
import { options, type Options } from "./options";

/** The requested timestamp in Unix seconds, or undefined if invalid. */
function timeIn(io: ShellIo, opts: Options): number | undefined {
  const now = unixTime(io.process.wallTime);
  const other = opts.value("r");
  const stat = other === undefined ? undefined : io.files.stat(resolvePath(io.cwd, other));
  if (other !== undefined) return stat && timeOfFile(io, stat);
  const digits = opts
    .value("t")
    ?.replace(/^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(?:\.\d\d)?$/, "$1-$2-$3 $4:$5:00");
  const text = opts.value("d") ?? digits;
  return text === undefined ? now : readDate(text, now);
}

/** `touch FILE`, `touch -d "2 hours ago" FILE` */
export function* touch(io: ShellIo): Task<number> {
  const long = { "no-create": "c", date: "d", reference: "r" };
  const opts = options(io.args, { flags: "acfhm", values: "drt", long });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  if (opts.rest.length === 0) return reportToolError(io, "missing file operand");
  const time = timeIn(io, opts);
  if (time === undefined) return reportToolError(io, "invalid date format");
  const { files } = io;
  for (const path of opts.rest.map((name) => resolvePath(io.cwd, name))) {
    if (files.stat(path) === undefined && !opts.has("c")) files.write(path, "");
    if (files.isFile(path)) files.stamp?.(path, Math.round((time - unixTime(0)) * SECOND));
  }
  return 0;
}
