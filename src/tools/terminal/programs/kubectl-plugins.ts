/** Discovers and runs `kubectl-*` plugin executables. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import { commandPath, findCommand } from "../../kubectl/cli/parse";
import { ROOT } from "../../kubectl/commands/table";
import { kubectl } from "../../kubectl/kubectl";
import { withNames } from "../../../machine/userland/network/with-names";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { labHint } from "./lab-names";

const PREFIX = "kubectl-";

/** Returns the directories in PATH. */
const folders = ({ env }: ShellIo): readonly string[] => (env.get("PATH") ?? "").split(":");

/** Matches a NotFound error for a node or one of its static pods. */
const NOT_FOUND =
  /(?:nodes "|pods "(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)-)([^"]+)" not found/g;

/** Suggests the equivalent machine when kubectl cannot find a node name used in courses. */
function* withLabHints(io: ShellIo): Task<number> {
  const missed = new Set<string>();
  const err = (text: string): void => {
    for (const [, name = ""] of text.matchAll(NOT_FOUND)) missed.add(name);
    io.err(text);
  };
  const { onRequestFailed, onKubectlEvent } = io.place.screen;
  const code = yield* kubectl({ ...io, err, onRequestFailed, onKubectlEvent });
  for (const name of missed) io.err(labHint(io, name));
  return code;
}

export function* kubectlWithPlugins(baseIo: ShellIo): Task<number> {
  const io = withNames(baseIo);
  const { args } = io;
  if (args[0] === "plugin") return list(io);
  const end = args.findIndex((word) => word.startsWith("-"));
  const words = end < 0 ? args : args.slice(0, end);
  // Built-in commands take precedence over plugins.
  if (findCommand(ROOT, args).path.length > 1) return yield* withLabHints(io);
  for (let n = words.length; n > 0; n--) {
    const name =
      PREFIX +
      words
        .slice(0, n)
        .map((word) => word.replaceAll("-", "_"))
        .join("-");
    const path = folders(io)
      .map((folder) => resolvePath(folder, name))
      .find((one) => io.files.isFile(one));
    if (path !== undefined) return yield* io.run([path, ...args.slice(n)]);
  }
  const [first = ""] = words;
  if (io.known(PREFIX + first) === "program") return yield* io.run([PREFIX + first, ...args.slice(1)]);
  return yield* withLabHints(io);
}

function list(io: ShellIo): number {
  const found = [...new Set(folders(io))].flatMap((folder) =>
    (io.files.list(folder) ?? [])
      .filter((name) => name.startsWith(PREFIX) && !name.endsWith("/"))
      .map((name) => ({ name, path: resolvePath(folder, name) })),
  );
  if (found.length === 0) return reportToolError(io, "unable to find any kubectl plugins in your PATH");
  io.out("The following compatible plugins are available:\n\n");
  const first = new Map<string, string>();
  let count = 0;
  for (const { name, path } of found) {
    io.out(`${io.args.includes("--name-only") ? name : path}\n`);
    const warnings = warningsOf(io, name, path, first.get(name));
    for (const warning of warnings) io.err(`  - warning: ${warning}\n`);
    count += warnings.length;
    if (!first.has(name)) first.set(name, path);
  }
  if (count === 0) return 0;
  io.err(`error: ${count === 1 ? "one plugin warning was" : `${count} plugin warnings were`} found\n`);
  return 1;
}

/** Returns warnings for a plugin that is shadowed or not executable. */
function warningsOf(io: ShellIo, name: string, path: string, earlier: string | undefined): readonly string[] {
  const warnings: string[] = [];
  if (((io.files.stat(path)?.mode ?? 0) & 0o111) === 0)
    warnings.push(`${path} identified as a kubectl plugin, but it is not executable`);
  if (earlier !== undefined) warnings.push(`${path} is overshadowed by a similarly named plugin: ${earlier}`);
  const known = findCommand(ROOT, name.split("-").slice(1)).path;
  if (known.length > 1) warnings.push(`${name} overwrites existing command: "${commandPath(known)}"`);
  return warnings;
}
