/** htpasswd: writes password files for HTTP basic authentication. */
import { resolvePath } from "../../../shared/text/path";
import { apr1, bySha, SALT_LETTERS } from "../../../shared/pki/passwords";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options } from "../../../machine/userland/tools/options";

/** @returns undefined if the confirmation does not match */
function* promptPassword(io: ShellIo): Task<string | undefined> {
  io.err("New password: ");
  const first = yield* io.input.line();
  io.err("Re-type new password: ");
  return first === (yield* io.input.line()) ? first : undefined;
}

export function* htpasswd(io: ShellIo): Task<number> {
  const { has, rest, problem } = options(io.args, { flags: "bcinmsBD", values: "C" });
  const [file = "", user, passwordArg] = has("n") ? ["", ...rest] : rest;
  if (problem !== undefined || user === undefined || has("b") !== (passwordArg !== undefined))
    return reportToolError(
      io,
      "Usage: htpasswd [-cimsD] FILE USER; -b: with the password after it; -n: without a file",
      2,
    );
  const path = resolvePath(io.cwd, file);
  const old = has("c") || has("n") ? "" : io.files.read(path);
  if (old === undefined) return reportToolError(io, `cannot modify file ${file}; use '-c' to create it`);
  const lines = old.split("\n").filter((line) => line !== "");
  const kept = lines.filter((line) => !line.startsWith(`${user}:`));
  const verb = has("D") ? "Deleting" : kept.length < lines.length ? "Updating" : "Adding";
  if (!has("D")) {
    const password = passwordArg ?? (yield* has("i") ? io.input.line() : promptPassword(io));
    if (password === undefined) return reportToolError(io, "password verification error", 3);
    if (has("B")) io.err("htpasswd: bcrypt is not simulated; using MD5\n");
    const rng = io.process.kernel.rng("salts");
    const salt = Array.from({ length: 8 }, () => SALT_LETTERS[rng.below(SALT_LETTERS.length)]).join("");
    kept.push(`${user}:${has("s") ? bySha(password) : apr1(password, salt)}`);
  }
  const text = kept.map((line) => `${line}\n`).join("");
  if (has("n")) io.out(`${text}\n`);
  else {
    io.files.write(path, text);
    io.err(`${verb} password for user ${user}\n`);
  }
  return 0;
}
