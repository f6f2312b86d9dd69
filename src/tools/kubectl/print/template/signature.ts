/** Checks the arguments of a template function against its Go signature (`evalCall` in `text/template/exec.go`). */
import { GoFloat, isGoMap } from "../../../../kubernetes/api/notation/go-float";
import { goType } from "../../../../kubernetes/api/notation/go-text";
import type { Expression } from "./parse";

export type ParameterType = "any" | "bool" | "float64" | "int" | "map" | "slice" | "string";

export interface Signature {
  readonly fixed: readonly ParameterType[];
  /** The type of further arguments, if the function is variadic. */
  readonly rest?: ParameterType | undefined;
}

/** An `int` with more digits than a number holds. It is wrapped like a float, since a bigint is an `int64`. */
class LargeInt extends GoFloat {
  readonly exact: bigint;

  constructor(exact: bigint) {
    super(Number(exact));
    this.exact = exact;
  }

  override toString(): string {
    return String(this.exact);
  }
}

export const goInt = (value: bigint): unknown =>
  Number.isSafeInteger(Number(value)) ? Number(value) : new LargeInt(value);

/** The value of an `int` or `int64`. Undefined for any other type. */
export function integerOf(value: unknown): bigint | undefined {
  if (value instanceof LargeInt) return value.exact;
  return typeof value === "bigint" || Number.isInteger(value) ? BigInt(value as number) : undefined;
}

/** The type of a value that a template has computed: a number is an `int`, and a bigint is an `int64`. */
export const typeName = (value: unknown): string =>
  Number.isInteger(value) || value instanceof LargeInt ? "int" : goType(value);

/** Turns an integer into a number, for the operations that take integers of any size. */
export const narrowed = (value: unknown): unknown =>
  typeof value === "bigint" || value instanceof LargeInt ? Number(value) : value;

/** @param count the number of written arguments, without a piped one */
export function countError(
  name: string,
  { fixed, rest }: Signature,
  count: number,
  isPiped: boolean,
): string | undefined {
  const total = count + Number(isPiped);
  if (rest === undefined ? total === fixed.length : total >= fixed.length) return undefined;
  const wanted =
    rest === undefined ? `${fixed.length} got ${total}` : `at least ${fixed.length} got ${count}`;
  return `wrong number of args for ${name}: want ${wanted}`;
}

const GO_NAMES: Partial<Record<ParameterType, string>> = { map: goType({}), slice: goType([]) };
const LITERAL_NAMES: Partial<Record<ParameterType, string>> = { int: "integer", float64: "float" };

function fits(type: ParameterType, value: unknown): boolean {
  if (type === "map") return isGoMap(value);
  return type === "slice" ? Array.isArray(value) : type === "any" || typeName(value) === type;
}

/** A constant has no type yet, so `2.0` is an integer, and `2` is a float. */
const fitsAsConstant = (type: ParameterType, value: unknown): boolean =>
  (type === "int" && value instanceof GoFloat && Number.isInteger(value.number)) ||
  (type === "float64" && typeof value === "number");

/**
 * @param written the argument's expression; undefined if it is piped
 * @param text the text of that expression
 */
export function argumentError(
  type: ParameterType,
  value: unknown,
  written: Expression | undefined,
  text: () => string,
): string | undefined {
  if (fits(type, value)) return undefined;
  const name = GO_NAMES[type] ?? type;
  const isNil = value === null || value === undefined;
  const takesNil = type in GO_NAMES;
  if (written?.type === "literal") {
    if (isNil) return takesNil ? undefined : `cannot assign nil to ${name}`;
    if (takesNil) return `can't handle ${text()} for arg of type ${name}`;
    return fitsAsConstant(type, value)
      ? undefined
      : `expected ${LITERAL_NAMES[type] ?? name}; found ${text()}`;
  }
  // A nil that comes straight from a map is still wrapped in an interface. A pipeline unwraps it.
  const isWrapped = written !== undefined && "names" in written && written.names.length > 0;
  if (isNil && !isWrapped) return takesNil ? undefined : `invalid value; expected ${name}`;
  return `wrong type for value; expected ${name}; got ${isNil ? "interface {}" : typeName(value)}`;
}
