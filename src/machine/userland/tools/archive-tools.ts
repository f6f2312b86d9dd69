/** tar, checksums, and gpg for package repository keys. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError, readNamed, unsupported } from "./inputs";
import { options } from "./options";
import { sums } from "./sums";
import { tar } from "./tar";

/** `curl … | gpg --dearmor -o FILE`: strips the ASCII armor from a key. */
function* gpg(io: ShellIo): Task<number> {
  const long = { dearmor: "d", yes: "y", batch: "b", output: "o", "no-tty": "b" };
  const opts = options(io.args, { flags: "dyb", values: "o", long });
  if (opts.problem !== undefined) return unsupported(io, opts.problem, 2);
  if (!opts.has("d")) return reportToolError(io, "Kubarium supports only --dearmor", 2);
  const [name] = opts.rest;
  const text = name === undefined ? yield* io.input.rest() : readNamed(io, name);
  const key = /^-----BEGIN PGP [^\n]*\n(?:[^\n]+\n)*\n?([^-]+)/.exec(text ?? "")?.[1];
  if (key === undefined) return reportToolError(io, "no valid OpenPGP data found.", 2);
  const file = opts.value("o");
  if (file === undefined) io.out(key);
  else io.files.write(resolvePath(io.cwd, file), key);
  return 0;
}

export const archiveTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["tar", tar],
  ...sums,
  ["gpg", gpg],
]);
