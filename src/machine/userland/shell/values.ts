/** Expands word parts: text, `$NAME` and `${NAME…}`, `$(…)`, `$((…))`, `~`. */
import { compileExpression, ExpressionError } from "../../../shared/text/expression";
import { trimEnd } from "../../../shared/text/trim";
import type { Task } from "../../kernel/task";
import type { PlaceOf } from "../../shell/arithmetic";
import type { Change, Part, Script, Variable, Word } from "../../shell/script";
import { itemOf, itemsOf, valuesIn, type ShellArray } from "./arrays";
import type { Folders } from "../filesystem/files";
import { literalIn, literalPattern, patternSource } from "./glob";
import { Search } from "../text/pattern";

/** The context for word expansion. */
export interface Surroundings {
  readonly cwd: string;
  readonly files: Folders;
  /** Returns a variable or special parameter, or undefined if it is unset. */
  variable(name: string): string | undefined;
  /** Returns an array or `@`. A scalar is treated as one element, and an unset variable as empty. */
  array(name: string): ShellArray;
  set(name: string, value: string): void;
  /** Returns this shell's error message for an unset variable. */
  unset(name: string): string;
  /** Evaluates a `$((…))` expression. Returns the value or an error message. */
  value(expression: string): bigint | string;
  /** Output of a script, for `$(…)`. */
  output(script: Script): Task<string>;
  /** Accounts for long work, one step per character examined. */
  work(steps: number): Task;
  /** `set -u`: expanding an unset variable is an error. */
  readonly strict: boolean;
  /** Whether the shell supports brace expansion. */
  readonly braces: boolean;
  /** `set -f`: globbing is disabled. */
  readonly plain: boolean;
  /** `shopt -s nullglob`: patterns without matches expand to nothing. */
  readonly drops?: boolean;
}

/** A failed expansion, which aborts the script. */
export class ExpansionError extends Error {}

/** A fragment of an expanded word. */
export interface Value {
  readonly text: string;
  /** Whether the text is exempt from globbing. */
  readonly quoted: boolean;
  /** Whether the text is subject to word splitting. */
  readonly split: boolean;
  /** Whether the fragment starts a new argument. */
  readonly next: boolean;
}

/** Expands a word without splitting it, as for a redirection target or an assignment. */
export function* expandText(word: Word, at: Surroundings): Task<string> {
  let text = "";
  for (const { text: more, next } of yield* expandParts(word, at)) text += next ? ` ${more}` : more;
  return text;
}

/** Expands a word to a glob pattern, escaping its quoted parts. */
export function* expandPattern(word: Word, at: Surroundings): Task<string> {
  const values = yield* expandParts(word, at);
  return values.map((v) => (v.quoted ? literalPattern(v.text) : v.text)).join("");
}

export function* expandNumber(word: Word, at: Surroundings): Task<bigint> {
  const value = at.value((yield* expandText(word, at)).replaceAll('"', ""));
  if (typeof value === "string") throw new ExpansionError(value);
  return value;
}

/** Expands each part of a word in order. */
export function* expandParts(word: Word, at: Surroundings): Task<Value[]> {
  const values: Value[] = [];
  for (const [i, part] of word.entries())
    for (const value of yield* valuesOf(part, i, at)) values.push(value);
  return values;
}

/** Positions where tilde expansion applies. bash also expands `NAME=~/…` in any argument. */
const HOME = /^(?=~(?:\/|$))/;
const HOME_OR_SET = /^(?:[A-Za-z_]\w*=)?(?=~(?:\/|$))/;

function* valuesOf(part: Part, position: number, at: Surroundings): Task<readonly Value[]> {
  const { quoted } = part;
  switch (part.kind) {
    case "variable":
      return yield* variableValues(part, at);
    case "arithmetic":
      return [one(String(yield* expandNumber(part.expression, at)), quoted)];
    case "command":
      if (part.file !== undefined) {
        at.files.write(part.file, yield* at.output(part.body));
        return [one(part.file, true)];
      }
      return [one(trimEnd(yield* at.output(part.body), "\n"), quoted)];
    default: {
      const { text } = part;
      const home = position === 0 && !quoted ? (at.braces ? HOME_OR_SET : HOME).exec(text)?.[0] : undefined;
      const whole =
        home === undefined ? text : home + (at.variable("HOME") ?? "~") + text.slice(home.length + 1);
      return [{ text: whole, quoted, split: false, next: false }];
    }
  }
}

function* variableValues(written: Variable, at: Surroundings): Task<readonly Value[]> {
  const { change, quoted } = written;
  const [part, index] = resolveIndirect(written, written.index && (yield* expandText(written.index, at)), at);
  const of = index === "@" || index === "*" ? index : part.name;
  const isList = index === undefined ? of === "@" || of === "*" : of === index;
  const found = valuesFound(part, index, isList, at);
  if (change?.kind === "length") {
    const [only = ""] = found;
    return [one(String(isList ? found.length : only.length), quoted)];
  }
  if (change?.kind === "instead") {
    const missing = found.length === 0 || (change.empty && found.every((text) => text === ""));
    if (missing !== (change.sign === "+")) return yield* instead(part, change, at);
    if (change.sign === "+") return quoted && !isList ? [one("", true)] : [];
  } else if (found.length === 0 && !isList && at.strict) throw new ExpansionError(at.unset(part.name));
  // Slices of the positional parameters are indexed from `$0`.
  const counted = change?.kind === "slice" && isList && index === undefined;
  const whole = counted ? [at.variable("0") ?? "", ...found] : found;
  const values =
    change === undefined || change.kind === "instead" ? found : yield* changed(whole, change, isList, at);
  if (of === "*" && quoted) return [one(values.join((at.variable("IFS") ?? " ").slice(0, 1)), true)];
  if (!isList && values.length === 0) return [one("", quoted)];
  return values.map((text, i) => ({ ...one(text, quoted), next: i > 0 }));
}

const one = (text: string, quoted: boolean): Value => ({ text, quoted, split: !quoted, next: false });

/** Returns the variable and index, following `${!NAME}` indirection. */
function resolveIndirect(
  part: Variable,
  index: string | undefined,
  at: Surroundings,
): [Variable, string | undefined] {
  if (part.indirect !== true || index === "@" || index === "*") return [part, index];
  const { indirect: _, ...direct } = part;
  const [value] = valuesFound(direct, index, false, at);
  if (value === undefined) throw new ExpansionError(`${part.name}: invalid indirect expansion`);
  const [, name, inner] = /^(\w+|[?#@*$!-])(?:\[(.+)\])?$/s.exec(value) ?? [];
  if (name === undefined) throw new ExpansionError(`${value}: invalid variable name`);
  return [{ ...direct, name }, inner];
}

/** Returns a variable's values, or an empty list if it is unset. */
function valuesFound(
  { name, indirect }: Variable,
  index: string | undefined,
  isList: boolean,
  at: Surroundings,
): readonly string[] {
  if (!isList && index === undefined) return [at.variable(name) ?? []].flat();
  const array = at.array(name === "*" ? "@" : name);
  if (!isList) return [itemOf(array, index ?? "", placesIn(at)) ?? []].flat();
  return indirect === true ? itemsOf(array).map(([key]) => key) : valuesIn(array);
}

export const placesIn =
  (at: Surroundings): PlaceOf =>
  (index) => {
    const place = at.value(index);
    if (typeof place === "string") throw new ExpansionError(place);
    return Number(place);
  };

function* instead(
  { name, quoted }: Variable,
  { sign, word, empty }: Extract<Change, { kind: "instead" }>,
  at: Surroundings,
): Task<readonly Value[]> {
  if (sign === "?") {
    const why = yield* expandText(word, at);
    throw new ExpansionError(`${name}: ${why === "" ? `parameter ${empty ? "null or " : ""}not set` : why}`);
  }
  if (sign === "=") {
    const text = yield* expandText(word, at);
    at.set(name, text);
    return [one(text, quoted)];
  }
  const values = yield* expandParts(word, at);
  if (values.length === 0) return [one("", quoted)];
  return values.map((value) => ({ ...value, split: !value.quoted && !quoted }));
}

function* changed(
  values: readonly string[],
  change: Exclude<Change, { kind: "instead" | "length" }>,
  isList: boolean,
  at: Surroundings,
): Task<readonly string[]> {
  switch (change.kind) {
    case "slice": {
      const from = Number(yield* expandNumber(change.from, at));
      const length = change.length === undefined ? undefined : Number(yield* expandNumber(change.length, at));
      if (isList) return slice(values, from, length);
      return values.map((text) => slice(Array.from(text), from, length).join(""));
    }
    case "case": {
      const turn = (text: string): string => (change.upper ? text.toUpperCase() : text.toLowerCase());
      return values.map((text) => (change.every ? turn(text) : turn(text.slice(0, 1)) + text.slice(1)));
    }
    case "cut": {
      const pattern = yield* expandPattern(change.pattern, at);
      const literal = literalIn(pattern);
      if (literal !== undefined)
        return values.map((text) => {
          if (change.atEnd)
            return text.endsWith(literal) ? text.slice(0, text.length - literal.length) : text;
          return text.startsWith(literal) ? text.slice(literal.length) : text;
        });
      const source = patternSource(pattern, change.longest || change.atEnd);
      // Match the remainder greedily to remove the shortest match, and lazily to remove the longest.
      const rest = change.longest ? "(.*?)" : "(.*)";
      const search = compiled(change.atEnd ? `^${rest}(?:${source})$` : `^(?:${source})(.*)$`);
      return yield* each(values, search, at, (text) => {
        const [, left] = search.first(text) ?? [];
        return left === undefined ? text : text.slice(...left);
      });
    }
    default: {
      const pattern = yield* expandPattern(change.pattern, at);
      const by = yield* replacement(change.by, at);
      const literal = change.where === "/" ? literalIn(pattern) : undefined;
      if (literal !== undefined && literal !== "") return values.map((text) => text.replaceAll(literal, by));
      const source = patternSource(pattern, true);
      const start = change.where === "#" ? "^" : "";
      const end = change.where === "%" ? "$" : "";
      // An empty pattern matches only if it is anchored, which prepends or appends the replacement.
      if (source === "" && start + end === "") return values;
      const search = compiled(`${start}(?:${source})${end}`);
      return yield* each(values, search, at, (text) =>
        search.replaced(text, ([[from, to] = [0, 0]], count) =>
          count === 1 || change.where === "/" ? by(text.slice(from, to)) : undefined,
        ),
      );
    }
  }
}

/** Builds the replacement function. In bash, an unquoted `&` inserts the matched text. */
function* replacement(word: Word, at: Surroundings): Task<(found: string) => string> {
  const parts = yield* expandParts(word, at);
  return (found) =>
    parts
      .map(({ text, quoted }) => (quoted || !at.braces ? text : text.replaceAll("&", () => found)))
      .join("");
}

function* each(
  values: readonly string[],
  search: Search,
  at: Surroundings,
  change: (text: string) => string,
): Task<readonly string[]> {
  const made: string[] = [];
  for (const text of values) {
    made.push(change(text));
    yield* at.work(search.steps(text));
  }
  return made;
}

function slice<T>(items: readonly T[], from: number, length: number | undefined): readonly T[] {
  const start = from < 0 ? Math.max(0, items.length + from) : from;
  if (length === undefined) return items.slice(start);
  return items.slice(start, length < 0 ? items.length + length : start + length);
}

function compiled(source: string): Search {
  try {
    return new Search(compileExpression(`(?s)${source}`));
  } catch (e) {
    if (e instanceof ExpressionError) throw new ExpansionError(e.message);
    throw e;
  }
}
