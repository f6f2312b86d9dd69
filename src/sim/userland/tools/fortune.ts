import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import type { ShellIo } from "../shell/shell-io";
import { reportToolError } from "./inputs";

const SAYINGS = [
  "Fortune favours the prepared.\n",
  "A watched pod never starts.\n",
  "He who labels finds.\n",
];

/** `fortune`, `fortune quotes.txt`: one of the sayings in a file, which lines of `%` part. */
export function* fortune(io: ShellIo): Task<number> {
  const file = io.args.find((arg) => !arg.startsWith("-"));
  const text = file === undefined ? undefined : io.files.read(resolvePath(io.cwd, file));
  if (file !== undefined && text === undefined)
    return reportToolError(io, `${file}: No such file or directory`);
  const sayings = text?.split(/^%\n/m).filter((one) => one.trim() !== "") ?? SAYINGS;
  io.out(sayings[io.process.kernel.rng("fortune").below(Math.max(1, sayings.length))] ?? "");
  return 0;
}
