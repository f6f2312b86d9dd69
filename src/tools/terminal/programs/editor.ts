import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";

/** `vi`, `vim`, `nano`: opens the editor on a file. */
export function* editor(io: ShellIo): Task<number> {
  const name = io.args.findLast((arg) => !arg.startsWith("-") && !arg.startsWith("+"));
  if (name === undefined) return reportToolError(io, "name a file: this editor opens one at a time");
  const path = resolvePath(io.cwd, name);
  if (io.files.isFolder(path)) return reportToolError(io, `${name} is a directory`);
  const text = io.files.read(path);
  const saved = yield* io.edit(name, text ?? "");
  if (saved !== undefined && saved !== text) io.files.write(path, saved);
  return 0;
}
