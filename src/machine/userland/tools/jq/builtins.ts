/** Native jq functions. Those written in jq are in `prelude`. */
import { parseJson } from "../../../../shared/data/read-json";
import { lengthOf, spend } from "../../../../shared/programs/work-budget";
import { isRecord } from "../../../../shared/data/record";
import { utf8 } from "../../../../shared/encoding/base64";
import { civilFromDays, daysFromCivil } from "../../../../shared/time/civil";
import { compileExpression, ExpressionError } from "../../../../shared/text/expression";
import { type At, type Native, type Results } from "./evaluate";
import { textOf } from "./formats";
import { deletePaths, getPath, indexes, setPath, type Path } from "./paths";
import {
  calculate,
  compare,
  isTrue,
  JqError,
  keysOf,
  payForFields,
  shown,
  toJson,
  typeOf,
  visit,
} from "./values";

const DAY = 86_400;

const at = (value: unknown): At => ({ value });

/** Defines a built-in without arguments. */
const plain = (make: (value: unknown) => unknown): Native =>
  function* one({ value }): Results {
    yield at(make(value));
  };

/** Defines a built-in that runs once for each value of its argument. */
const withOne = (make: (value: unknown, arg: unknown) => unknown): Native =>
  function* one({ value }, [arg], machine): Results {
    if (arg !== undefined) for (const argValue of machine.values(arg, value)) yield at(make(value, argValue));
  };

function text(value: unknown, what: string): string {
  if (typeof value !== "string") throw new JqError(`${shown(value)} ${what}`);
  spend(2 * value.length);
  return value;
}

function number(value: unknown): number {
  if (typeof value !== "number") throw new JqError(`${shown(value)} number required`);
  return value;
}

function list(value: unknown, what: string): readonly unknown[] {
  if (!Array.isArray(value)) throw new JqError(`${shown(value)} ${what}`);
  spend(2 * value.length);
  return value as unknown[];
}

function length(value: unknown): number {
  if (value === null || value === undefined) return 0;
  if (typeof value === "boolean") throw new JqError(`${shown(value)} has no length`);
  if (typeof value === "number") return Math.abs(value);
  if (typeof value === "string") return Array.from(textOf(value)).length;
  if (isRecord(value)) payForFields(value);
  return Array.isArray(value) ? value.length : Object.keys(value).length;
}

function keys(value: unknown, sorted: boolean): unknown {
  spend(2 * lengthOf(value));
  if (Array.isArray(value)) return value.map((_, i) => i);
  if (!isRecord(value)) throw new JqError(`${shown(value)} has no keys`);
  payForFields(value);
  return sorted ? keysOf(value) : Object.keys(value);
}

function has(value: unknown, key: unknown): boolean {
  if (isRecord(value) && typeof key === "string") return Object.hasOwn(value, key);
  if (Array.isArray(value) && typeof key === "number") return key >= 0 && key < value.length;
  throw new JqError(`Cannot check whether ${typeOf(value)} has a ${typeOf(key)} key`);
}

function contains(a: unknown, b: unknown, depth = 0): boolean {
  visit(depth, 4 + (lengthOf(a) >> 3));
  if (typeof a === "string" && typeof b === "string") return a.includes(b);
  if (Array.isArray(a) && Array.isArray(b))
    return b.every((wanted) => a.some((item) => contains(item, wanted, depth + 1)));
  if (isRecord(a) && isRecord(b))
    return keysOf(b).every((key) => Object.hasOwn(a, key) && contains(a[key], b[key], depth + 1));
  if (depth === 0 && typeOf(a) !== typeOf(b))
    throw new JqError(`${shown(a)} and ${shown(b)} cannot have their containment checked`);
  return compare(a, b) === 0;
}

/** Pairs items with their sort keys and sorts them. */
function ordered(value: unknown, by: unknown): (readonly [unknown, unknown])[] {
  const marks = by as unknown[];
  return list(value, "cannot be sorted, as it is not an array")
    .map((item, i) => [marks[i], item] as const)
    .sort((a, b) => compare(a[0], b[0]));
}

function grouped(value: unknown, by: unknown): unknown[] {
  const groups: unknown[][] = [];
  let last: unknown;
  for (const [mark, item] of ordered(value, by)) {
    if (groups.length > 0 && compare(last, mark) === 0) groups.at(-1)?.push(item);
    else groups.push([item]);
    last = mark;
  }
  return groups;
}

function toNumber(value: unknown): unknown {
  if (typeof value === "number") return value;
  const source = text(value, "cannot be parsed as a number");
  if (!/^\s*-?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?\s*$/.test(source))
    throw new JqError(`${shown(value)} cannot be parsed as a number`);
  return Number(source);
}

function character(value: unknown): string {
  const code = Math.trunc(number(value));
  return String.fromCodePoint(code >= 0 && code <= 0x10_ffff ? code : 0xfffd);
}

function fromJson(value: unknown): unknown {
  try {
    return parseJson(text(value, "only strings can be parsed"));
  } catch (e) {
    if (e instanceof JqError) throw e;
    throw new JqError(`${textOf(value)} (while parsing '${textOf(value)}')`);
  }
}

function flat(value: unknown, levels: number, into: unknown[] = [], depth = 0): unknown[] {
  for (const item of list(value, "cannot be flattened")) {
    visit(depth);
    if (Array.isArray(item) && depth < levels) flat(item, levels, into, depth + 1);
    else into.push(item);
  }
  return into;
}

function found(value: unknown, part: unknown): number[] | null {
  if (value === null) return null;
  if (typeof value === "string") {
    spend(2 * value.length);
    const places: number[] = [];
    const wanted = text(part, "cannot be searched for");
    for (let i = value.indexOf(wanted); i >= 0 && wanted !== ""; i = value.indexOf(wanted, i + 1))
      places.push(i);
    return places;
  }
  return indexes(list(value, "cannot be searched"), Array.isArray(part) ? part : [part]);
}

function match(value: unknown, regex: unknown, flags: unknown): unknown[] {
  const [pattern, marks] = Array.isArray(regex)
    ? [regex[0], `${textOf(regex[1] ?? "")}${textOf(flags ?? "")}`]
    : [regex, textOf(flags ?? "")];
  const input = text(value, "cannot be matched, as it is not a string");
  try {
    const source = text(pattern, "cannot be matched, as it is not a string");
    const names = groupNames(source);
    const found: unknown[] = [];
    for (const [whole, ...groups] of compileExpression(source, marks.includes("i")).all(input)) {
      spend(100 * (1 + groups.length));
      const part = ([start, end]: readonly [number, number]): object => {
        const string = start < 0 ? null : input.slice(start, end);
        return { offset: start, length: string?.length ?? 0, string };
      };
      found.push({
        ...part(whole),
        captures: groups.map((span, i) => ({ ...part(span), name: names[i] ?? null })),
      });
      if (!marks.includes("g")) break;
    }
    return found;
  } catch (e) {
    if (e instanceof ExpressionError)
      throw new JqError(`${textOf(pattern)} (at offset 0) is not a valid regex: ${e.message}`);
    throw e;
  }
}

/** The names of an expression's groups, in order. */
function groupNames(source: string): (string | null)[] {
  const pieces = source.matchAll(/\\.|\[(?:\\.|[^\]\\])*\]|\((?:\?P?<(?<name>\w+)>|(?<plain>\?))?/gsu);
  return [...pieces]
    .filter(({ 0: piece, groups }) => piece.startsWith("(") && groups?.["plain"] === undefined)
    .map(({ groups }) => groups?.["name"] ?? null);
}

function formatTime(value: unknown, format: unknown): string {
  const seconds = Math.floor(number(value));
  const { year, month, day } = civilFromDays(Math.floor(seconds / DAY));
  const rest = ((seconds % DAY) + DAY) % DAY;
  const two = (n: number): string => String(Math.floor(n)).padStart(2, "0");
  const parts: Readonly<Record<string, string>> = {
    Y: String(year),
    m: two(month),
    d: two(day),
    H: two(rest / 3600),
    M: two((rest / 60) % 60),
    S: two(rest % 60),
    Z: "UTC",
    s: String(seconds),
    "%": "%",
  };
  const long = text(format, "is no format").replaceAll("%F", "%Y-%m-%d").replaceAll("%T", "%H:%M:%S");
  return long.replace(/%(.)/g, (sign, letter: string) => parts[letter] ?? sign);
}

function parseTime(value: unknown): number {
  const source = text(value, "cannot be parsed as a date");
  const found = /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)Z$/.exec(source);
  if (found === null) throw new JqError(`date "${source}" does not match format "%Y-%m-%dT%H:%M:%SZ"`);
  const [, year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = found.map(Number);
  return daysFromCivil(year, month, day) * DAY + hour * 3600 + minute * 60 + second;
}

const trimmed = (value: unknown, part: unknown, start: boolean): unknown => {
  if (typeof value !== "string" || typeof part !== "string") return value;
  if (start) return value.startsWith(part) ? value.slice(part.length) : value;
  return part !== "" && value.endsWith(part) ? value.slice(0, -part.length) : value;
};

export const NATIVES: ReadonlyMap<string, Native> = new Map<string, Native>([
  ["empty/0", function* empty(): Results {}],
  ["not/0", plain((value) => !isTrue(value))],
  ["length/0", plain(length)],
  ["utf8bytelength/0", plain((value) => utf8(text(value, "only strings have UTF-8 byte length")).length)],
  ["keys/0", plain((value) => keys(value, true))],
  ["keys_unsorted/0", plain((value) => keys(value, false))],
  ["type/0", plain(typeOf)],
  ["tojson/0", plain((value) => toJson(value))],
  ["fromjson/0", plain(fromJson)],
  ["tostring/0", plain(textOf)],
  ["tonumber/0", plain(toNumber)],
  [
    "reverse/0",
    plain((value) =>
      typeof value === "string"
        ? Array.from(textOf(value)).toReversed().join("")
        : [...list(value ?? [], "cannot be reversed, as it is not an array")].reverse(),
    ),
  ],
  ["sort/0", plain((value) => [...list(value, "cannot be sorted, as it is not an array")].sort(compare))],
  ["_sorted/1", withOne((value, by) => ordered(value, by).map(([, item]) => item))],
  ["_grouped/1", withOne(grouped)],
  [
    "_negate/1",
    withOne((_, value) => {
      if (typeof value === "number") return -value;
      throw new JqError(`${shown(value)} cannot be negated`);
    }),
  ],
  ["floor/0", plain((value) => Math.floor(number(value)))],
  ["ceil/0", plain((value) => Math.ceil(number(value)))],
  ["round/0", plain((value) => Math.sign(number(value)) * Math.round(Math.abs(number(value))))],
  ["sqrt/0", plain((value) => Math.sqrt(number(value)))],
  ["infinite/0", plain(() => Number.POSITIVE_INFINITY)],
  ["nan/0", plain(() => Number.NaN)],
  ["isinfinite/0", plain((value) => Math.abs(number(value)) === Number.POSITIVE_INFINITY)],
  ["isnan/0", plain((value) => Number.isNaN(number(value)))],
  [
    "ascii_downcase/0",
    plain((value) => text(value, "explode input must be a string").replace(/[A-Z]/g, (c) => c.toLowerCase())),
  ],
  [
    "ascii_upcase/0",
    plain((value) => text(value, "explode input must be a string").replace(/[a-z]/g, (c) => c.toUpperCase())),
  ],
  ["explode/0", plain((value) => Array.from(text(value, "cannot be exploded")).map((c) => c.codePointAt(0)))],
  ["implode/0", plain((value) => list(value, "cannot be imploded").map(character).join(""))],
  ["trim/0", plain((value) => text(value, "cannot be trimmed").trim())],
  ["ltrim/0", plain((value) => text(value, "cannot be trimmed").trimStart())],
  ["rtrim/0", plain((value) => text(value, "cannot be trimmed").trimEnd())],
  ["flatten/0", plain((value) => flat(value, 1000))],
  ["flatten/1", withOne((value, depth) => flat(value, number(depth)))],
  [
    "now/0",
    function* now(_, __, machine): Results {
      yield at(machine.now);
    },
  ],
  ["fromdateiso8601/0", plain(parseTime)],
  ["todateiso8601/0", plain((value) => formatTime(value, "%Y-%m-%dT%H:%M:%SZ"))],
  ["strftime/1", withOne(formatTime)],
  ["has/1", withOne(has)],
  ["contains/1", withOne(contains)],
  [
    "startswith/1",
    withOne((value, part) =>
      text(value, "startswith() requires string inputs").startsWith(
        text(part, "startswith() requires string inputs"),
      ),
    ),
  ],
  [
    "endswith/1",
    withOne((value, part) =>
      text(value, "endswith() requires string inputs").endsWith(
        text(part, "endswith() requires string inputs"),
      ),
    ),
  ],
  ["ltrimstr/1", withOne((value, part) => trimmed(value, part, true))],
  ["rtrimstr/1", withOne((value, part) => trimmed(value, part, false))],
  [
    "split/1",
    withOne((value, by) =>
      calculate(
        "/",
        text(value, "split input and separator must be strings"),
        text(by, "split input and separator must be strings"),
      ),
    ),
  ],
  [
    "join/1",
    withOne((value, by) =>
      list(value, "cannot be joined")
        .map((item) => {
          if (typeof item === "object" && item !== null)
            throw new JqError(`${shown(by)} and ${shown(item)} cannot be added`);
          spend(lengthOf(by));
          return item === null ? "" : textOf(item);
        })
        .join(text(by, "cannot be used to join")),
    ),
  ],
  ["indices/1", withOne(found)],
  ["index/1", withOne((value, part) => found(value, part)?.[0] ?? null)],
  ["rindex/1", withOne((value, part) => found(value, part)?.at(-1) ?? null)],
  [
    "getpath/1",
    function* getPaths(input, [path], machine): Results {
      if (path === undefined) return;
      for (const one of machine.values(path, input.value)) {
        const steps = list(one, "Path must be specified as an array") as Path;
        yield { value: getPath(input.value, steps), path: input.path && [...input.path, ...steps] };
      }
    },
  ],
  [
    "delpaths/1",
    withOne((value, paths) =>
      deletePaths(value, list(paths, "Paths must be specified as an array") as Path[]),
    ),
  ],
  [
    "setpath/2",
    function* set({ value }, [path, fresh], machine): Results {
      if (path === undefined || fresh === undefined) return;
      for (const one of machine.values(path, value))
        for (const argValue of machine.values(fresh, value))
          yield at(setPath(value, list(one, "Path must be specified as an array") as Path, () => argValue));
    },
  ],
  [
    "path/1",
    function* paths({ value }, [filter], machine): Results {
      if (filter !== undefined) for (const path of machine.paths(filter, value)) yield at(path);
    },
  ],
  [
    "error/0",
    plain((value) => {
      throw new JqError(value);
    }),
  ],
  [
    "error/1",
    withOne((_, message) => {
      throw new JqError(message);
    }),
  ],
  [
    "recurse/1",
    function* recurse(input, [filter], machine): Results {
      const open: At[] = [input];
      for (let one = open.pop(); one !== undefined; one = open.pop()) {
        yield one;
        if (filter !== undefined)
          for (const next of [...machine.call(filter, one)].reverse()) open.push(next);
      }
    },
  ],
  [
    "range/3",
    function* range({ value }, args, machine): Results {
      const [from = [], to = [], by = []] = args.map((arg) => [...machine.values(arg, value)].map(number));
      spend(from.length * to.length * (1 + by.length));
      for (const a of from)
        for (const b of to)
          for (const step of by)
            for (let i = a; step > 0 ? i < b : step < 0 && i > b; i += step) {
              machine.tick();
              yield at(i);
            }
    },
  ],
  [
    "limit/2",
    function* limit(input, [count, filter], machine): Results {
      if (count === undefined || filter === undefined) return;
      for (const maxResults of machine.values(count, input.value)) {
        let left = number(maxResults);
        if (left > 0)
          for (const one of machine.call(filter, input)) {
            yield one;
            if (--left <= 0) break;
          }
      }
    },
  ],
  [
    "first/1",
    function* first(input, [filter], machine): Results {
      if (filter !== undefined)
        for (const one of machine.call(filter, input)) {
          yield one;
          return;
        }
    },
  ],
  [
    "until/2",
    function* until(input, [test, update], machine): Results {
      if (test === undefined || update === undefined) return;
      let one: At | undefined = input;
      while (one !== undefined && !isTrue(machine.values(test, one.value).next().value))
        [one] = machine.call(update, one);
      if (one !== undefined) yield one;
    },
  ],
  [
    "while/2",
    function* loop(input, [test, update], machine): Results {
      if (test === undefined || update === undefined) return;
      for (
        let one: At | undefined = input;
        one !== undefined && isTrue(machine.values(test, one.value).next().value);
        [one] = machine.call(update, one)
      )
        yield one;
    },
  ],
  [
    "repeat/1",
    function* repeat(input, [update], machine): Results {
      if (update !== undefined)
        for (let one: At | undefined = input; one !== undefined; [one] = machine.call(update, one)) yield one;
    },
  ],
  [
    "_match/2",
    function* matches({ value }, [pattern, flags], machine): Results {
      if (pattern === undefined || flags === undefined) return;
      for (const mark of machine.values(flags, value))
        for (const regex of machine.values(pattern, value))
          for (const one of match(value, regex, mark)) yield at(one);
    },
  ],
  ["debug/0", plain((value) => value)],
]);
