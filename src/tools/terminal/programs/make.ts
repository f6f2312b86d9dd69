/**
 * make: runs makefile recipes. Disks have no timestamps, so an existing target is up to date unless a prerequisite
 * was rebuilt.
 */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { options } from "../../../machine/userland/tools/options";

const NAMES = ["GNUmakefile", "makefile", "Makefile"];
/** The depth limit for recursive variable expansion. */
const MAX_DEPTH = 20;

interface Rule {
  needs: readonly string[];
  readonly recipe: { readonly text: string; readonly line: number }[];
}

class Makefile {
  readonly rules = new Map<string, Rule>();
  readonly variables = new Map<string, string>();
  readonly phony = new Set<string>();
  first: string | undefined;

  *read(io: ShellIo, text: string): Task {
    let targets: readonly string[] = [];
    const lines = text.replaceAll(/\\\n\s*/g, " ").split("\n");
    for (const [i, line] of lines.entries()) {
      if (line.startsWith("\t")) {
        for (const target of targets)
          this.rules.get(target)?.recipe.push({ text: line.slice(1), line: i + 1 });
        continue;
      }
      const plain = line.replace(/(^|\s)#.*$/, "").trimEnd();
      const [, name = "", how = "", value = ""] =
        /^(?:export\s+)?([\w.-]+)\s*([:?+]?)=\s*(.*)$/.exec(plain) ?? [];
      if (name !== "") {
        const before = this.variables.get(name);
        if (how === "?" && (before ?? io.env.get(name)) !== undefined) continue;
        const assigned = how === ":" ? yield* this.expand(io, value) : value;
        this.variables.set(name, how === "+" && before !== undefined ? `${before} ${assigned}` : assigned);
        continue;
      }
      const [, names, needs = "", inline] = /^([^:=\s][^:=]*):(?!=)([^;]*)(?:;(.*))?$/.exec(plain) ?? [];
      if (names === undefined) continue;
      targets = (yield* this.expand(io, names)).trim().split(/\s+/);
      const wanted = (yield* this.expand(io, needs))
        .split(/\s+/)
        .filter((word) => word !== "" && word !== "|");
      for (const target of targets) this.#add(target, wanted, inline, i + 1);
    }
  }

  #add(target: string, needs: readonly string[], inline: string | undefined, line: number): void {
    if (target === ".PHONY") for (const name of needs) this.phony.add(name);
    if (!target.startsWith(".")) this.first ??= target;
    const known = this.rules.get(target) ?? { needs: [], recipe: [] };
    known.needs = [...known.needs, ...needs];
    if (inline !== undefined) known.recipe.push({ text: inline.trim(), line });
    this.rules.set(target, known);
  }

  *expand(io: ShellIo, text: string, own: Readonly<Record<string, string>> = {}, depth = 0): Task<string> {
    let done = "";
    let rest = text;
    for (let at = rest.indexOf("$"); at >= 0 && depth < MAX_DEPTH; at = rest.indexOf("$")) {
      done += rest.slice(0, at);
      const [whole = "$", round, curly, sign] =
        /^\$(?:\(((?:[^()]|\([^()]*\))*)\)|\{([^}]*)\}|(.))/.exec(rest.slice(at)) ?? [];
      rest = rest.slice(at + whole.length);
      const name = round ?? curly ?? sign ?? "";
      if (name === "$") done += "$";
      else if (name.startsWith("shell "))
        done += (yield* io.output(yield* this.expand(io, name.slice(6), own, depth + 1)))
          .trimEnd()
          .replaceAll("\n", " ");
      else {
        const value = own[name] ?? this.variables.get(name) ?? io.env.get(name) ?? "";
        done += yield* this.expand(io, value, own, depth + 1);
      }
    }
    return done + rest;
  }
}

export function* make(io: ShellIo): Task<number> {
  const long = { file: "f", directory: "C", "dry-run": "n", silent: "s", "just-print": "n" };
  const opts = options(io.args, { flags: "nsikB", values: "fCj", long });
  const stop = (why: string): number => io.printError(`make: *** ${why}  Stop.`, 2);
  const folder = resolvePath(io.cwd, opts.value("C") ?? ".");
  const file = opts.value("f") ?? NAMES.find((name) => io.files.isFile(`${folder}/${name}`));
  const text = file === undefined ? undefined : io.files.read(resolvePath(folder, file));
  if (file !== undefined && text === undefined) return stop(`No rule to make target '${file}'.`);
  if (text === undefined) return stop("No targets specified and no makefile found.");
  const all = new Makefile();
  yield* all.read(io, text);
  for (const word of opts.rest.filter((one) => one.includes("="))) {
    const at = word.indexOf("=");
    all.variables.set(word.slice(0, at), word.slice(at + 1));
  }
  const made = new Map<string, "new" | "old">();

  const build = function* (target: string, isGoal: boolean): Task<number> {
    if (made.has(target)) return 0;
    const rule = all.rules.get(target);
    const isThere =
      io.files.isFile(resolvePath(folder, target)) || io.files.isFolder(resolvePath(folder, target));
    if (rule === undefined) {
      made.set(target, "old");
      return isThere ? 0 : stop(`No rule to make target '${target}'.`);
    }
    made.set(target, "old");
    for (const need of rule.needs) {
      const code = yield* build(need, false);
      if (code !== 0) return code;
    }
    const isFresh = isThere && !all.phony.has(target) && rule.needs.every((need) => made.get(need) === "old");
    if (isFresh && !opts.has("B")) {
      if (isGoal) io.out(`make: '${target}' is up to date.\n`);
      return 0;
    }
    made.set(target, "new");
    if (rule.recipe.length === 0 && isGoal && rule.needs.length === 0)
      io.out(`make: Nothing to be done for '${target}'.\n`);
    const own = { "@": target, "<": rule.needs[0] ?? "", "^": rule.needs.join(" ") };
    for (const { text: recipe, line } of rule.recipe) {
      const [, marks = "", command = ""] =
        /^([@+-]*)(.*)$/s.exec((yield* all.expand(io, recipe, own)).trim()) ?? [];
      if (command === "") continue;
      if ((!marks.includes("@") && !opts.has("s")) || opts.has("n")) io.out(`${command}\n`);
      if (opts.has("n")) continue;
      const code = yield* io.run(["sh", "-c", `cd "$0" || exit; ${command}`, folder]);
      if (code === 0) continue;
      const where = `[${file}:${line}: ${target}] Error ${code}`;
      if (!marks.includes("-")) return io.printError(`make: *** ${where}`, 2);
      io.err(`make: ${where} (ignored)\n`);
    }
    return 0;
  };

  const targets = opts.rest.filter((word) => !word.includes("="));
  const first = all.variables.get(".DEFAULT_GOAL") ?? all.first;
  if (targets.length === 0 && first === undefined) return stop("No targets.");
  for (const target of targets.length === 0 ? [first ?? ""] : targets) {
    const code = yield* build(target, true);
    if (code !== 0) return code;
  }
  return 0;
}
