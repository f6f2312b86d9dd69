import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import type { ShellIo } from "../shell/shell-io";
import { reportToolError } from "./inputs";

const FORTUNES = [
  "Fortune favours the prepared.\n",
  "A watched pod never starts.\n",
  "He who labels finds.\n",
];

/** `fortune [FILE]`: prints a random entry. Entries are separated by `%` lines. */
export function* fortune(io: ShellIo): Task<number> {
  const file = io.args.find((arg) => !arg.startsWith("-"));
  const text = file === undefined ? undefined : io.files.read(resolvePath(io.cwd, file));
  if (file !== undefined && text === undefined)
    return reportToolError(io, `${file}: No such file or directory`);
  const fortunes = text?.split(/^%\n/m).filter((one) => one.trim() !== "") ?? FORTUNES;
  io.out(fortunes[io.process.kernel.rng("fortune").below(Math.max(1, fortunes.length))] ?? "");
  return 0;
}
