/** Go's built-in functions, where Helm's results differ from kubectl's: it has an `int`, and nil reaches them. */
import { FUNCTIONS, finiteText, narrowed, printf, typeName, type Fn } from "../../kit/kubectl";
import { CallError, isNil, textOf } from "./text";

export const typeOf = (value: unknown): string => (isNil(value) ? "<nil>" : typeName(value));

/** Integers of any size are comparable with each other. Lists and maps have no basic kind. */
const basicKind = (value: unknown): string | undefined =>
  isNil(value) || typeName(value).includes("interface") ? undefined : typeName(narrowed(value));

const incompatible = (a: unknown, b: unknown): CallError =>
  new CallError(`incompatible types for comparison: ${typeName(a)} and ${typeName(b)}`);

const builtin = (name: string, args: readonly unknown[]): unknown => FUNCTIONS[name]?.(args);

function isEqual(a: unknown, b: unknown): boolean {
  if (isNil(a) || isNil(b)) return isNil(a) && isNil(b);
  if (basicKind(a) !== basicKind(b)) throw incompatible(a, b);
  if (basicKind(a) !== undefined) return builtin("eq", [a, b]) === true;
  const second = `${typeName(b)}: ${finiteText(b)}`;
  throw new CallError(
    typeName(a) === typeName(b)
      ? `non-comparable type ${finiteText(b)}: ${typeName(b)}`
      : `non-comparable types ${finiteText(a)}: ${typeName(a)}, ${second}`,
  );
}

const ordering =
  (name: string): Fn =>
  ([a, b]) => {
    if (basicKind(a) === undefined || basicKind(b) === undefined)
      throw new CallError("invalid type for comparison");
    if (basicKind(a) !== basicKind(b)) throw incompatible(a, b);
    return builtin(name, [a, b]);
  };

function member(of: unknown, key: unknown): unknown {
  if (typeof narrowed(of) === "number") throw new CallError(`can't index item of type ${typeName(of)}`);
  if (Array.isArray(of) || typeof of === "string") {
    const index = narrowed(key);
    if (typeof index !== "number")
      throw new CallError(`cannot index slice/array with ${isNil(key) ? "nil" : `type ${typeName(key)}`}`);
    if (index < 0 || index > Number(builtin("len", [of])))
      throw new CallError(`index out of range: ${index}`);
  }
  return builtin("index", [of, narrowed(key)]);
}

const escaping =
  (name: string): Fn =>
  (args) =>
    builtin(
      name,
      args.map((arg) => arg ?? "<no value>"),
    );

export const BUILTIN_FUNCTIONS: Readonly<Record<string, Fn>> = {
  ...FUNCTIONS,
  eq([a, ...others]) {
    if (others.length === 0) throw new CallError("missing argument for comparison");
    return others.some((b) => isEqual(a, b));
  },
  ne: ([a, b]) => !isEqual(a, b),
  ...Object.fromEntries(["lt", "le", "gt", "ge"].map((name) => [name, ordering(name)])),
  ...Object.fromEntries(["html", "js", "urlquery"].map((name) => [name, escaping(name)])),
  index: ([value, ...keys]) => keys.reduce(member, value),
  len([value]) {
    if (typeof value === "number") throw new CallError(`len of type ${typeName(value)}`);
    return builtin("len", [value]);
  },
  printf: ([format, ...args]) => printf(textOf(format), args, typeOf),
};
