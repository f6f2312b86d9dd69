/** diff and cmp. */
import { diffArrays } from "diff";
import type { Task } from "../../kernel/task";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError, opened, unsupported } from "./inputs";
import { options, type Options } from "./options";

/** The maximum edit distance. Beyond it, everything between the first and last difference is one change. */
const MAX_EDITS = 500;

/** A line range in `a` that is replaced by a line range in `b`. */
interface Change {
  readonly a: readonly [from: number, to: number];
  readonly b: readonly [from: number, to: number];
}

function changesOf(a: readonly string[], b: readonly string[]): readonly Change[] {
  let start = 0;
  while (start < a.length && start < b.length && a[start] === b[start]) start++;
  let end = 0;
  while (end < a.length - start && end < b.length - start && a.at(-1 - end) === b.at(-1 - end)) end++;
  const [inA, inB] = [a.slice(start, a.length - end), b.slice(start, b.length - end)];
  if (inA.length + inB.length === 0) return [];
  const parts = diffArrays(inA, inB, { maxEditLength: MAX_EDITS });
  const changes: Change[] = [];
  let [i, j] = [start, start];
  if (parts === undefined) return [{ a: [start, a.length - end], b: [start, b.length - end] }];
  for (const { added, removed, value } of parts) {
    const [nextI, nextJ] = [i + (added ? 0 : value.length), j + (removed ? 0 : value.length)];
    const last = changes.at(-1);
    if (added || removed) {
      if (last !== undefined && last.a[1] === i && last.b[1] === j)
        changes[changes.length - 1] = { a: [last.a[0], nextI], b: [last.b[0], nextJ] };
      else changes.push({ a: [i, nextI], b: [j, nextJ] });
    }
    [i, j] = [nextI, nextJ];
  }
  return changes;
}

const rows = (sign: string, lines: readonly string[]): string =>
  lines
    .map((line) => `${sign}${line}${line.endsWith("\n") ? "" : "\n\\ No newline at end of file\n"}`)
    .join("");

/** Formats a range: `3,5`, `3` for a single line, or the preceding line if the range is empty. */
const range = ([from, to]: readonly [number, number]): string =>
  to - from <= 1 ? String(to) : `${from + 1},${to}`;

/** Renders the normal diff format: `2c2`, `< old`, `---`, `> new`. */
function plain(a: readonly string[], b: readonly string[], changes: readonly Change[]): string {
  return changes
    .map((change) => {
      const [old, fresh] = [a.slice(...change.a), b.slice(...change.b)];
      const kind = old.length === 0 ? "a" : fresh.length === 0 ? "d" : "c";
      const between = kind === "c" ? "---\n" : "";
      return `${range(change.a)}${kind}${range(change.b)}\n${rows("< ", old)}${between}${rows("> ", fresh)}`;
    })
    .join("");
}

function unified(
  a: readonly string[],
  b: readonly string[],
  changes: readonly Change[],
  context: number,
): string {
  const hunks: Change[][] = [];
  for (const change of changes) {
    const last = hunks.at(-1)?.at(-1);
    if (last !== undefined && change.a[0] - last.a[1] <= 2 * context) hunks.at(-1)?.push(change);
    else hunks.push([change]);
  }
  const size = (from: number, to: number): string => {
    const count = to - from;
    return count === 1 ? String(from + 1) : `${count === 0 ? from : from + 1},${count}`;
  };
  return hunks
    .map((hunk) => {
      const [first, last] = [hunk[0] as Change, hunk.at(-1) as Change];
      const before = Math.min(context, first.a[0]);
      const after = Math.min(context, a.length - last.a[1]);
      const [fromA, toA] = [first.a[0] - before, last.a[1] + after];
      let text = `@@ -${size(fromA, toA)} +${size(first.b[0] - before, last.b[1] + after)} @@\n`;
      let at = fromA;
      for (const change of hunk) {
        text +=
          rows(" ", a.slice(at, change.a[0])) +
          rows("-", a.slice(...change.a)) +
          rows("+", b.slice(...change.b));
        [, at] = change.a;
      }
      return text + rows(" ", a.slice(at, toA));
    })
    .join("");
}

/** Normalizes a line for comparison. */
function markOf(line: string, opts: Options): string {
  let mark = line;
  if (opts.has("w")) mark = mark.replace(/\s+/g, "");
  else if (opts.has("b")) mark = mark.replace(/\s+/g, " ").trimEnd();
  return opts.has("i") ? mark.toLowerCase() : mark;
}

/** Reads both files. Returns undefined if either is unreadable. */
function* pairOf(io: ShellIo, names: readonly string[]): Task<readonly [string, string] | undefined> {
  const texts: string[] = [];
  for (const name of names) {
    const input = opened(io, name);
    if (input !== undefined) texts.push(yield* input.rest());
  }
  const [a, b] = texts;
  return a === undefined || b === undefined ? undefined : [a, b];
}

const LONG = {
  unified: "u",
  brief: "q",
  "ignore-case": "i",
  "ignore-all-space": "w",
  "report-identical-files": "s",
};

function* diff(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "uNrwbiqsa", values: "U", long: LONG });
  if (opts.problem !== undefined) return unsupported(io, opts.problem, 2);
  const { rest: names } = opts;
  const [left = "", right = ""] = names;
  if (names.length < 2) return reportToolError(io, `missing operand after '${names[0] ?? "diff"}'`, 2);
  if (names.length > 2) return reportToolError(io, `extra operand '${names[2]}'`, 2);
  const pair = yield* pairOf(io, names);
  if (pair === undefined) return 2;
  const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  const [a, b] = [linesOf(pair[0]), linesOf(pair[1])];
  yield* io.work(pair[0].length + pair[1].length);
  const marks = (lines: readonly string[]): string[] => lines.map((line) => markOf(line, opts));
  const changes = changesOf(marks(a), marks(b));
  if (changes.length === 0) {
    if (opts.has("s")) io.out(`Files ${left} and ${right} are identical\n`);
    return 0;
  }
  const context = Number(opts.value("U") ?? 3);
  if (opts.has("q")) io.out(`Files ${left} and ${right} differ\n`);
  else if (opts.has("u") || opts.value("U") !== undefined || io.place.system.dialect.busybox)
    io.out(`--- ${left}\n+++ ${right}\n${unified(a, b, changes, context)}`);
  else io.out(plain(a, b, changes));
  return 1;
}

/** Runs diff with deletions in red and additions in green. */
function* colordiff(io: ShellIo): Task<number> {
  const colours: Readonly<Record<string, number>> = { "-": 31, "<": 31, "+": 32, ">": 32, "@": 36 };
  return yield* diff({
    ...io,
    out(text) {
      io.out(
        text.replaceAll(
          /^(?!---$)([-<+>@]).*$/gm,
          (line, sign: string) => `\x1b[${colours[sign]}m${line}\x1b[0m`,
        ),
      );
    },
  });
}

function* cmp(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "sl", long: { silent: "s", quiet: "s" } });
  if (opts.problem !== undefined) return unsupported(io, opts.problem, 2);
  if (opts.rest.length < 2) return reportToolError(io, `missing operand after '${opts.rest[0] ?? "cmp"}'`, 2);
  const pair = yield* pairOf(io, opts.rest.slice(0, 2));
  if (pair === undefined) return 2;
  const [a, b] = pair;
  if (a === b) return 0;
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  yield* io.work(at);
  const line = a.slice(0, at).split("\n").length;
  const [left, right] = opts.rest;
  if (opts.has("s")) return 1;
  if (at === a.length || at === b.length)
    io.err(`cmp: EOF on ${at === a.length ? left : right} after byte ${at}, line ${line}\n`);
  else io.out(`${left} ${right} differ: byte ${at + 1}, line ${line}\n`);
  return 1;
}

export const diffTools: ReadonlyMap<string, ShellProgram> = new Map<string, ShellProgram>([
  ["diff", diff],
  ["cmp", cmp],
  ["colordiff", colordiff],
]);
