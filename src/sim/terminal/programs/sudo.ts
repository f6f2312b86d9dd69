/** sudo and su: who sits here is root, and may be anybody else who has an account. */
import type { Task } from "../../kernel/task";
import { accountOf, type Account } from "../../userland/accounts";
import { sh } from "../../userland/sh";
import type { ShellIo } from "../../userland/shell-io";
import type { System } from "../../userland/system";
import { misused } from "../../userland/tools/inputs";
import { options } from "../../userland/tools/options";

const SHELL = ["bash", "-l"];

/** Runs a shell as somebody else. `fresh`: with the variables of a login alone. */
function* as(io: ShellIo, account: Account, args: readonly string[], fresh: boolean): Task<number> {
  const { name, home } = account;
  const kept = [...io.env].filter(([key]) => !fresh || /^(?:PATH|TERM|SHELL|COLUMNS)$/.test(key));
  const env = new Map([...kept, ["HOME", home], ["USER", name]] as const);
  const system = Object.create(io.place.system, { user: { value: account, enumerable: true } }) as System;
  const cwd = fresh && io.files.isFolder(home) ? home : io.cwd;
  return yield* sh({ ...io, name: "bash", args, env, cwd, place: { ...io.place, system } });
}

const quoted = (words: readonly string[]): string =>
  words.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(" ");

export function* sudo(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "EHSPbiknsv", values: "ugp", strict: true });
  if (given.problem !== undefined) return misused(io, given.problem);
  const isShell = given.has("i") || given.has("s");
  if (given.rest.length === 0 && !isShell)
    return given.has("v") || given.has("k") ? 0 : misused(io, "a command is missing");
  // `sudo NAME=value COMMAND`
  const words = /^\w+=/.test(given.rest[0] ?? "") ? ["env", ...given.rest] : given.rest;
  const user = given.value("u") ?? "root";
  if (user === io.place.system.user.name) return yield* io.run(words.length === 0 ? SHELL : words);
  const account = accountOf(io.files, user);
  if (account === undefined) return misused(io, `unknown user ${user}`);
  return yield* as(io, account, words.length === 0 ? ["-l"] : ["-c", quoted(words)], given.has("i"));
}

/** `su -`, `su - root -c COMMAND`, `su will` */
export function* su(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "lmp", values: "cs", long: { login: "l", command: "c" } });
  if (given.problem !== undefined) return misused(io, given.problem);
  const user = given.rest.find((word) => word !== "-") ?? "root";
  const command = given.value("c");
  const { name, uid } = io.place.system.user;
  // In a container nobody has a password.
  if (uid !== 0 && io.known("sudo") === undefined)
    return misused(
      io,
      io.known("ash") === undefined ? "Authentication failure" : "must be suid to work properly",
    );
  const shell = io.known("bash") === undefined ? "sh" : "bash";
  if (user === name) return yield* io.run([shell, ...(command === undefined ? ["-l"] : ["-c", command])]);
  const account = accountOf(io.files, user);
  if (account === undefined)
    return misused(
      io,
      `user ${user} does not exist or the user entry does not contain all the required fields`,
    );
  const isLogin = given.has("l") || io.args.includes("-");
  return yield* as(io, account, command === undefined ? ["-l"] : ["-c", command], isLogin);
}
