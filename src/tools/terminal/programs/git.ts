/** `git clone` from the simulated GitHub. Other commands are in `git-history`. */
import { baseName, resolvePath } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { options } from "../../../machine/userland/tools/options";
import { begin, inFolder } from "./git-history";

const GITHUB = /^(?:https?:\/\/|git@|ssh:\/\/git@)github\.com[/:]([^/]+\/[^/]+?)(?:\.git)?\/?$/;

export function* git(io: ShellIo): Task<number> {
  const [verb = "", ...args] = io.args;
  if (verb === "--version" || verb === "version") {
    io.out("git version 2.47.3\n");
    return 0;
  }
  if (verb === "clone") return yield* clone(io, args);
  return yield* inFolder(io, verb, args);
}

function* clone(io: ShellIo, args: readonly string[]): Task<number> {
  const long = { branch: "b", depth: "d", quiet: "q", "single-branch": "s", recursive: "s" };
  const opts = options(args, { flags: "qs", values: "bd", long });
  if (opts.problem !== undefined) return io.printError(`error: ${opts.problem}`, 129);
  const [address, folder] = opts.rest;
  if (address === undefined) return io.printError("fatal: You must specify a repository to clone.", 129);
  const name = folder ?? baseName(address.replace(/(?:\.git)?\/?$/, ""));
  const target = resolvePath(io.cwd, name);
  if ((io.files.list(target) ?? []).length > 0 || io.files.isFile(target))
    return io.printError(
      `fatal: destination path '${name}' already exists and is not an empty directory.`,
      128,
    );
  if (!opts.has("q")) io.err(`Cloning into '${name}'...\n`);
  const [, repository] = GITHUB.exec(address) ?? [];
  const raw = `https://raw.githubusercontent.com/${repository}/`;
  const branch = `${raw}${opts.value("b") ?? "HEAD"}/`;
  const listed = repository === undefined ? undefined : yield* io.download(branch);
  if (listed !== undefined && "problem" in listed)
    return io.printError(`fatal: unable to access '${address}': ${listed.problem}`, 128);
  if (listed?.status !== "200 OK")
    return io.printError(
      `fatal: repository '${address}' not found\n` +
        "Kubarium simulates only a few GitHub repositories, such as https://github.com/octocat/Spoon-Knife.\n" +
        "To use this one, clone it on your own computer, or download and unpack its ZIP, and drop the folder\n" +
        "on this page. It then appears in your home directory, where you can `cd` into it.",
      128,
    );
  for (const line of listed.body.split("\n").filter((one) => one.startsWith(raw))) {
    const file = line.slice(raw.length);
    const found = yield* io.download(branch + file);
    if (!("body" in found)) continue;
    io.files.write(`${target}/${file}`, found.body);
    if (found.body.startsWith("#!")) io.files.chmod?.(`${target}/${file}`, 0o755);
  }
  begin(io, target, address);
  return 0;
}
