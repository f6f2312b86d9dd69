/** SQL expressions. */
import { matchesWildcards, own } from "../kit/shared";
import type { Reader } from "./reader";
import { SqlError } from "./errors";

export type Value = string | number | boolean | null;
/** Values by lowercase column name. */
export type Row = ReadonlyMap<string, Value>;
/** Evaluates an expression for a row. Aggregates use all rows. */
export type Expression = (row: Row, rows: readonly Row[]) => Value;

/** The context in which expressions are compiled. */
export interface ExpressionContext {
  readonly database: string;
  /** Variables, and functions without arguments (`now()`). */
  readonly constants: Readonly<Record<string, Value>>;
  /** The referenced columns and their offsets in the statement. */
  readonly used: Map<string, number>;
  /** Whether the statement contains an aggregate. */
  gathers: boolean;
}

export const isTrue = (value: Value): boolean => value !== null && value !== "" && Number(value) !== 0;

/** MySQL compares case-insensitively and sorts NULL first. */
export function order(a: Value, b: Value, isMysql: boolean): number {
  if (a === null || b === null) return (Number(b === null) - Number(a === null)) * (isMysql ? 1 : -1);
  if (typeof a !== "string" || typeof b !== "string") return Number(a) - Number(b);
  const [x, y] = isMysql ? [a.toLowerCase(), b.toLowerCase()] : [a, b];
  return x < y ? -1 : x > y ? 1 : 0;
}

type Operator = (a: Value, b: Value, isMysql: boolean) => Value;

function like(value: Value, pattern: Value, isMysql: boolean): boolean {
  const [text, form] = [value, pattern].map((one) => (isMysql ? String(one).toLowerCase() : String(one)));
  const signs = Array.from(form ?? "", (c) =>
    c === "%" ? "any text" : (other: string) => c === "_" || other === c,
  );
  return matchesWildcards(text ?? "", signs);
}

/** Operators by ascending precedence. */
const LEVELS: readonly Readonly<Record<string, Operator>>[] = [
  { or: (a, b) => isTrue(a) || isTrue(b) },
  { and: (a, b) => isTrue(a) && isTrue(b) },
  {
    "=": (a, b, isMysql) => order(a, b, isMysql) === 0,
    "<>": (a, b, isMysql) => order(a, b, isMysql) !== 0,
    "!=": (a, b, isMysql) => order(a, b, isMysql) !== 0,
    "<": (a, b, isMysql) => order(a, b, isMysql) < 0,
    ">": (a, b, isMysql) => order(a, b, isMysql) > 0,
    "<=": (a, b, isMysql) => order(a, b, isMysql) <= 0,
    ">=": (a, b, isMysql) => order(a, b, isMysql) >= 0,
    like,
    "not like": (a, b, isMysql) => !like(a, b, isMysql),
  },
  {
    "+": (a, b) => Number(a) + Number(b),
    "-": (a, b) => Number(a) - Number(b),
    "||": (a, b, isMysql) => (isMysql ? isTrue(a) || isTrue(b) : `${a}${b}`),
  },
  { "*": (a, b) => Number(a) * Number(b), "%": (a, b) => Number(a) % Number(b) },
];
const COMPARISON = 2;

const sum = (values: readonly Value[]): number => values.reduce<number>((all, one) => all + Number(one), 0);

/** Aggregate functions over non-null values. */
const GATHERING: Readonly<Record<string, (values: readonly Value[], isMysql: boolean) => Value>> = {
  count: (values) => values.length,
  sum: (values) => (values.length === 0 ? null : sum(values)),
  avg: (values) => (values.length === 0 ? null : (sum(values) / values.length).toFixed(4)),
  min: (values, isMysql) => values.toSorted((a, b) => order(a, b, isMysql))[0] ?? null,
  max: (values, isMysql) => values.toSorted((a, b) => order(b, a, isMysql))[0] ?? null,
};

const FUNCTIONS: Readonly<Record<string, (values: readonly Value[]) => Value>> = {
  concat: (values) => values.join(""),
  upper: ([value = null]) => (value === null ? null : String(value).toUpperCase()),
  lower: ([value = null]) => (value === null ? null : String(value).toLowerCase()),
  length: ([value = null]) => (value === null ? null : String(value).length),
  coalesce: (values) => values.find((value) => value !== null) ?? null,
};

/** Parses an expression, stopping at operators with a precedence below `level`. */
export function expression(reader: Reader, context: ExpressionContext, level = 0): Expression {
  reader.parts = 0;
  return joined(reader, context, level);
}

/** Parses keyword predicates: `IS NULL`, `BETWEEN`, `IN`. */
function tested(reader: Reader, context: ExpressionContext, a: Expression): Expression | undefined {
  const { isMysql } = reader;
  if (reader.takes("is")) {
    const isNot = reader.takes("not");
    reader.needs("null");
    return (row, rows) => (a(row, rows) === null) !== isNot;
  }
  if (reader.takes("between")) {
    const least = joined(reader, context, COMPARISON + 1);
    reader.needs("and");
    const most = joined(reader, context, COMPARISON + 1);
    return (row, rows) => {
      const value = a(row, rows);
      const isAbove = order(value, least(row, rows), isMysql) >= 0;
      return value !== null && isAbove && order(value, most(row, rows), isMysql) <= 0;
    };
  }
  const isOut = reader.takes("not in");
  if (!isOut && !reader.takes("in")) return undefined;
  reader.needs("(");
  const items = reader.list(() => joined(reader, context));
  reader.needs(")");
  return (row, rows) => {
    const value = a(row, rows);
    return value === null ? null : items.some((one) => order(value, one(row, rows), isMysql) === 0) !== isOut;
  };
}

function joined(reader: Reader, context: ExpressionContext, level = 0): Expression {
  const operators = LEVELS[level];
  if (operators === undefined) return single(reader, context);
  let left = joined(reader, context, level + 1);
  for (;;) {
    const a = left;
    const test = level === COMPARISON ? tested(reader, context, a) : undefined;
    if (test !== undefined) {
      reader.part();
      left = test;
      continue;
    }
    const name = Object.keys(operators).find((one) => reader.takes(one));
    const run = own(operators, name ?? "");
    if (run === undefined) return left;
    reader.part();
    const b = joined(reader, context, level + 1);
    left = (row, rows) => {
      const [x, y] = [a(row, rows), b(row, rows)];
      return level >= COMPARISON && (x === null || y === null) ? null : run(x, y, reader.isMysql);
    };
  }
}

function single(reader: Reader, context: ExpressionContext): Expression {
  if (reader.takes("(")) {
    reader.part();
    const inner = joined(reader, context);
    reader.needs(")");
    return inner;
  }
  if (reader.takes("not")) {
    reader.part();
    const inner = joined(reader, context, COMPARISON);
    return (row, rows) => !isTrue(inner(row, rows));
  }
  if (reader.takes("-")) {
    reader.part();
    const inner = single(reader, context);
    return (row, rows) => -Number(inner(row, rows));
  }
  const { kind, text, at } = reader.next;
  if (kind === "number" || kind === "text") {
    reader.take();
    return () => (kind === "number" ? Number(text) : text);
  }
  let name = reader.name().toLowerCase();
  if (kind === "word" && reader.takes("(")) return called(reader, context, name, at);
  const constant = kind === "word" ? own(context.constants, name) : undefined;
  if (constant !== undefined) return () => constant;
  if (reader.takes(".")) name = reader.name().toLowerCase();
  context.used.set(name, at);
  return (row) => row.get(name) ?? null;
}

function called(reader: Reader, context: ExpressionContext, name: string, at: number): Expression {
  const constant = own(context.constants, `${name}()`);
  const gather = own(GATHERING, name);
  const run = own(FUNCTIONS, name);
  if (constant === undefined && gather === undefined && run === undefined)
    throw new SqlError("no function", [name, context.database], at);
  if (constant !== undefined) {
    reader.needs(")");
    return () => constant;
  }
  reader.part();
  const isAll = name === "count" && reader.takes("*");
  const items = isAll ? [() => 1] : reader.list(() => joined(reader, context));
  reader.needs(")");
  if (gather === undefined) return (row, rows) => run?.(items.map((one) => one(row, rows))) ?? null;
  context.gathers = true;
  const [item = () => null] = items;
  return (_, rows) =>
    gather(
      rows.map((row) => item(row, rows)).filter((value) => value !== null),
      reader.isMysql,
    );
}
