/** sudo, visudo and su. Root can become any user; others need a password or a `sudoers` entry. */
import { resolvePath } from "../../../shared/text/path";
import { shellLine } from "../../../shared/text/shell-word";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import {
  accountOf,
  isPasswordOf,
  refusalOf,
  systemFor,
  type Account,
} from "../../../machine/userland/process/accounts";
import { sh } from "../../../machine/userland/shell/sh";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import type { Screen } from "../../../machine/userland/system";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options, type Options } from "../../../machine/userland/tools/options";
import { allowing, faultIn, filesOfSudo, grantsOf, grantText, SUDOERS } from "./sudoers";

const SHELL = ["bash", "-l"];
const TRIES = 3;
/** sudo does not prompt again on the same terminal within this time. */
const PASSWORD_CACHE_TTL: Micros = 15 * 60 * SECOND;
const trusted = new WeakMap<Screen, { readonly user: string; readonly until: Micros }>();

/** Runs a shell as another user. `fresh` resets the environment, as for a login shell. */
function* as(io: ShellIo, account: Account, args: readonly string[], fresh: boolean): Task<number> {
  const { name, home } = account;
  const kept = [...io.env].filter(([key]) => !fresh || /^(?:PATH|TERM|SHELL|COLUMNS)$/.test(key));
  const env = new Map([...kept, ["HOME", home], ["USER", name]] as const);
  const system = systemFor(io.place.system, account);
  const cwd = fresh && io.files.isFolder(home) ? home : io.cwd;
  return yield* sh({ ...io, name: "bash", args, env, cwd, place: { ...io.place, system } });
}

/** Prompts for the caller's password. On failure, prints an error and returns false. */
function* authenticate(io: ShellIo, opts: Options): Task<boolean> {
  const { screen, system } = io.place;
  const user = system.user.name;
  const before = trusted.get(screen);
  if (before?.user === user && io.process.now < before.until) return true;
  if (!opts.has("n") && !opts.has("S") && !screen.tty)
    reportToolError(
      io,
      "a terminal is required to read the password; " +
        "either use the -S option to read from standard input or configure an askpass helper",
    );
  let wrong = 0;
  for (; !opts.has("n") && (opts.has("S") || screen.tty) && wrong < TRIES; wrong++) {
    const prompt = `${wrong > 0 ? "Sorry, try again.\n" : ""}${opts.value("p") ?? `[sudo] password for ${user}: `}`;
    (opts.has("S") ? io : screen).err(prompt);
    const password = yield* (opts.has("S") ? io.input : screen.keyboard).line();
    if (password === undefined) break;
    if (!isPasswordOf(io.files, user, password)) continue;
    trusted.set(screen, { user, until: io.process.now + PASSWORD_CACHE_TTL });
    return true;
  }
  reportToolError(
    io,
    wrong === 0 ? "a password is required" : `${wrong} incorrect password attempt${wrong > 1 ? "s" : ""}`,
  );
  return false;
}

/** `sudo -l`, `sudo -l -U will` */
function* list(io: ShellIo, opts: Options): Task<number> {
  const { system } = io.place;
  const { hostname, user: caller } = system;
  const name = opts.value("U") ?? caller.name;
  const user = accountOf(io.files, name);
  if (user === undefined) return reportToolError(io, `unknown user ${name}`);
  const own = grantsOf(system, caller).flatMap(({ commands }) => commands);
  if (caller.uid !== 0 && own.every((one) => one.needsPassword) && !(yield* authenticate(io, opts))) return 1;
  if (caller.uid !== 0 && own.length === 0)
    return io.printError(`Sorry, user ${caller.name} may not run sudo on ${hostname}.`);
  const grants = grantsOf(system, user);
  if (opts.rest.length > 0) {
    const target = accountOf(io.files, opts.value("u") ?? "root");
    if (target === undefined || allowing(io.files, grants, target, opts.rest) === undefined) return 1;
    io.out(`${withPath(io, opts.rest)}\n`);
  } else if (grants.length === 0) io.out(`User ${name} is not allowed to run sudo on ${hostname}.\n`);
  else {
    io.out(`User ${name} may run the following commands on ${hostname}:\n`);
    for (const grant of grants) io.out(`    ${grantText(grant)}\n`);
  }
  return 0;
}

const withPath = ({ cwd }: ShellIo, [name = "", ...args]: readonly string[]): string =>
  [resolvePath(name.includes("/") ? cwd : "/usr/bin", name), ...args].join(" ");

/** Prints an error and returns false if the caller may not run the command as `target`. */
function* isAllowed(io: ShellIo, opts: Options, target: Account, words: readonly string[]): Task<boolean> {
  const { system } = io.place;
  const { name, uid } = system.user;
  if (uid === 0) return true;
  const grants = grantsOf(system, system.user);
  const found = allowing(io.files, grants, target, words);
  if (found?.needsPassword !== false && !(yield* authenticate(io, opts))) return false;
  if (grants.length === 0) io.err(`${name} is not in the sudoers file.\n`);
  else if (found === undefined)
    io.err(
      `Sorry, user ${name} is not allowed to execute '${withPath(io, words)}' ` +
        `as ${target.name} on ${system.hostname}.\n`,
    );
  return found !== undefined;
}

export function* sudo(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "EHSPbiklnsv", values: "ugpU", strict: true });
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  const { system, screen } = io.place;
  if (opts.has("k")) trusted.delete(screen);
  if (opts.has("l")) return yield* list(io, opts);
  const isShell = opts.has("i") || opts.has("s");
  if (opts.has("v")) return yield* list({ ...io, out() {} }, opts);
  if (opts.rest.length === 0 && !isShell)
    return opts.has("k") ? 0 : reportToolError(io, "a command is missing");
  // `sudo NAME=value COMMAND`
  const words = /^\w+=/.test(opts.rest[0] ?? "") ? ["env", ...opts.rest] : opts.rest;
  const user = opts.value("u") ?? "root";
  if (user === system.user.name) return yield* io.run(words.length === 0 ? SHELL : words);
  const account = accountOf(io.files, user);
  if (account === undefined) return reportToolError(io, `unknown user ${user}`);
  const requested = isShell ? ["/bin/bash", ...(words.length === 0 ? [] : ["-c", ...words])] : words;
  if (!(yield* isAllowed(io, opts, account, requested))) return 1;
  const refusal = opts.has("i") ? refusalOf(account.shell) : undefined;
  if (refusal !== undefined) return (io.out(refusal), 1);
  return yield* as(io, account, words.length === 0 ? ["-l"] : ["-c", shellLine(words)], opts.has("i"));
}

/** `visudo [-c] [-f FILE]`: edits or checks a sudoers file. Edits with syntax errors are not saved. */
export function* visudo(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "cqs", values: "f", long: { check: "c", file: "f" } });
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  const named = opts.value("f") ?? opts.rest[0];
  const path = resolvePath(io.cwd, named ?? SUDOERS);
  const isRight = (file: string, text: string): boolean => {
    if (faultIn(text) > 0) io.err(`${file}:${faultIn(text)}: syntax error\n`);
    return faultIn(text) === 0;
  };
  if (opts.has("c")) {
    for (const file of named === undefined ? filesOfSudo(io.files) : [path]) {
      const text = io.files.read(file);
      if (text === undefined) return reportToolError(io, `unable to open ${file}: No such file or directory`);
      if (!isRight(file, text)) return 1;
      if (!opts.has("q")) io.out(`${file}: parsed OK\n`);
    }
    return 0;
  }
  if (io.place.system.user.uid !== 0) return reportToolError(io, `${path}: Permission denied`);
  const text = yield* io.edit(path, io.files.read(path) ?? "");
  if (text === undefined) return 0;
  if (!isRight(path, text)) return 1;
  io.files.write(path, text);
  return 0;
}

/** `su -`, `su - root -c COMMAND`, `su will` */
export function* su(io: ShellIo): Task<number> {
  const opts = options(io.args, {
    flags: "lmp",
    values: "cs",
    long: { login: "l", command: "c", shell: "s" },
  });
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  const user = opts.rest.find((word) => word !== "-") ?? "root";
  const command = opts.value("c");
  const { name, uid } = io.place.system.user;
  // Container accounts have no passwords.
  if (uid !== 0 && io.known("sudo") === undefined)
    return reportToolError(
      io,
      io.known("ash") === undefined ? "Authentication failure" : "must be suid to work properly",
    );
  const shell = io.known("bash") === undefined ? "sh" : "bash";
  if (user === name) return yield* io.run([shell, ...(command === undefined ? ["-l"] : ["-c", command])]);
  const account = accountOf(io.files, user);
  if (account === undefined)
    return reportToolError(
      io,
      `user ${user} does not exist or the user entry does not contain all the required fields`,
    );
  if (uid !== 0) {
    io.err("Password: ");
    if (!isPasswordOf(io.files, user, (yield* io.input.line()) ?? ""))
      return reportToolError(io, "Authentication failure");
  }
  // Only root can override the shell.
  const refusal = refusalOf((uid === 0 ? opts.value("s") : undefined) ?? account.shell);
  if (refusal !== undefined) return (io.out(refusal), 1);
  const isLogin = opts.has("l") || io.args.includes("-");
  return yield* as(io, account, command === undefined ? ["-l"] : ["-c", command], isLogin);
}
