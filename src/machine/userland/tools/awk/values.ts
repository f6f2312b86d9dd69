/** awk values: numbers, strings, and input strings that may compare as numbers. */
import { filledFormat, shownFloat } from "../../text/format";

/** An input string, which is treated as a number if it looks numeric. */
export class Read {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type Value = string | number | Read;

export const UNSET = new Read("");

/** The largest integer that is printed in full. */
const LARGEST = 9_007_199_254_740_992;
const BEGIN = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/;
const NUMBER = new RegExp(`${BEGIN.source}\\s*$`);

/** @param format the format for non-integers (`OFMT`) */
export function textOf(value: Value, format = "%.6g"): string {
  if (typeof value === "string") return value;
  if (value instanceof Read) return value.text;
  if (Number.isInteger(value) && Math.abs(value) <= LARGEST) return String(value);
  if (!Number.isFinite(value)) return Number.isNaN(value) ? "nan" : value > 0 ? "+inf" : "-inf";
  return filledFormat(format, (directive) => shownFloat(value, directive));
}

export function numberOf(value: Value): number {
  if (typeof value === "number") return value;
  return Number(BEGIN.exec(textOf(value))?.[0] ?? 0);
}

const looksNumeric = (value: Value): boolean =>
  typeof value === "number" || (value instanceof Read && (value === UNSET || NUMBER.test(value.text)));

export const isTrue = (value: Value): boolean =>
  looksNumeric(value) ? numberOf(value) !== 0 : textOf(value) !== "";

/** Compares numerically if both values look numeric, and otherwise as strings. */
export function compared(a: Value, b: Value): number {
  const numeric = looksNumeric(a) && looksNumeric(b);
  const [x, y] = numeric ? [numberOf(a), numberOf(b)] : [textOf(a), textOf(b)];
  return x === y ? 0 : x < y ? -1 : 1;
}

export type List = Map<string, Value>;

/** A variable, which becomes a scalar or an array on first use. */
export class Cell {
  value: Value = UNSET;
  #list: List | undefined;
  readonly #origin: Cell | undefined;

  /** @param origin the caller's variable, whose array is shared if this parameter is used as an array */
  constructor(origin?: Cell) {
    this.#origin = origin;
  }

  get isList(): boolean {
    return this.#list !== undefined || this.#origin?.isList === true;
  }

  get list(): List {
    return (this.#list ??= this.#origin?.list ?? new Map<string, Value>());
  }
}
