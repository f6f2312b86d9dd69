/** Evaluates CEL expressions (cel-spec "Runtime"). */
import { own } from "../../../shared/data/own";
import { isRecord, listIn } from "../../../shared/data/record";
import { FUNCTIONS, METHODS, SPACES } from "./functions";
import type { Node } from "./syntax";
import {
  CelError,
  CelType,
  Duration,
  Instant,
  isSame,
  memberOf,
  noOverload,
  Optional,
  rankOf,
  typeOf,
} from "./values";

/** Resolves a variable; undefined if it is not declared. */
export type Scope = (name: string) => unknown;

/** The evaluation step limit per expression. */
const MAX_STEPS = 1_000_000;
/** Type names, which are also values. */
export const TYPES: ReadonlySet<string> = new Set([
  "int",
  "uint",
  "double",
  "bool",
  "string",
  "bytes",
  "list",
  "map",
  "null_type",
  "type",
]);
/** Macros on a list or map that take a variable name and an expression to evaluate for each element. */
export const MACROS = new Set(["all", "exists", "exists_one", "map", "filter"]);
/** Two-variable macros, which bind an index or key and its value. */
const OF_PAIRS = new Set(["all", "exists", "exists_one", "existsOne", "transformList", "transformMap"]);

/** The variables that a macro call declares; empty for ordinary calls. */
export function variablesOf(name: string, args: readonly Node[]): readonly string[] {
  const [first, second] = args;
  if (first?.kind !== "name" || second === undefined) return [];
  if (OF_PAIRS.has(name) && second.kind === "name" && args.length > 2) return [first.name, second.name];
  return MACROS.has(name) ? [first.name] : [];
}

export function evaluate(node: Node, scope: Scope): unknown {
  return new Evaluation().of(node, scope);
}

type Pair = readonly [key: string | number, value: unknown];

class Evaluation {
  #steps = 0;

  of(node: Node, scope: Scope): unknown {
    if (++this.#steps > MAX_STEPS) throw new CelError("operation cancelled: actual cost limit exceeded");
    switch (node.kind) {
      case "value":
        return node.value;
      case "name": {
        const value = scope(node.name);
        if (value !== undefined) return value;
        if (TYPES.has(node.name)) return new CelType(node.name);
        throw new CelError(`undeclared reference to '${node.name}' (in container '')`);
      }
      case "member":
        return this.#part(this.of(node.of, scope), node.name, node.optional);
      case "index":
        return this.#part(this.of(node.of, scope), this.of(node.at, scope), node.optional);
      case "choice":
        return this.of(this.#truth(node.condition, scope) ? node.yes : node.no, scope);
      case "list":
        return node.items.map((item) => this.of(item, scope)).filter((value) => value !== undefined);
      case "map":
        return Object.fromEntries(
          node.entries
            .map(([key, value]) => [String(this.of(key, scope)), this.of(value, scope)] as const)
            .filter(([, value]) => value !== undefined),
        );
      case "unary":
        return this.#unary(node, scope);
      case "binary":
        return this.#binary(node, scope);
      default:
        return this.#call(node, scope);
    }
  }

  #part(of: unknown, key: unknown, optional: boolean): unknown {
    const found = memberOf(of, key);
    if (optional || of instanceof Optional) return found instanceof Optional ? found : new Optional(found);
    if (found !== undefined) return found;
    throw new CelError(
      Array.isArray(of) ? `index out of bounds: ${String(key)}` : `no such key: ${String(key)}`,
    );
  }

  #truth(node: Node, scope: Scope): boolean {
    const value = this.of(node, scope);
    if (typeof value !== "boolean") throw new CelError("no such overload");
    return value;
  }

  #unary({ operator, operand }: Extract<Node, { kind: "unary" }>, scope: Scope): unknown {
    if (operator === "!") return !this.#truth(operand, scope);
    const value = this.of(operand, scope);
    if (operator === "?") return value instanceof Optional ? value.value : noOverload();
    return typeof value === "number" ? -value : noOverload();
  }

  #binary(node: Extract<Node, { kind: "binary" }>, scope: Scope): unknown {
    const { operator, left, right } = node;
    if (operator === "&&" || operator === "||") return this.#joined(left, right, operator === "||", scope);
    const a = this.of(left, scope);
    const b = this.of(right, scope);
    if (operator === "==") return isSame(a, b);
    if (operator === "!=") return !isSame(a, b);
    if (operator === "in") {
      if (Array.isArray(b)) return b.some((one) => isSame(one, a));
      return isRecord(b) ? memberOf(b, a) !== undefined : noOverload();
    }
    if (["<", "<=", ">", ">="].includes(operator)) return compared(a, b, operator);
    return calculated(a, b, operator, isReal(node));
  }

  /** Evaluates `&&` or `||`. If either operand determines the result, an error in the other is ignored. */
  #joined(first: Node, second: Node, decides: boolean, scope: Scope): boolean {
    try {
      if (this.#truth(first, scope) === decides) return decides;
    } catch (e) {
      if (!(e instanceof CelError)) throw e;
      if (this.#truth(second, scope) === decides) return decides;
      throw e;
    }
    return this.#truth(second, scope);
  }

  #call({ name, target, args }: Extract<Node, { kind: "call" }>, scope: Scope): unknown {
    if (target === undefined) {
      const [argument] = args;
      if (name === "has" && argument?.kind === "member") return this.#has(argument, scope);
      return (own(FUNCTIONS, name) ?? noOverload)(...args.map((arg) => this.of(arg, scope)));
    }
    const space = target.kind === "name" ? own(SPACES, `${target.name}.${name}`) : undefined;
    if (space !== undefined) return space(...args.map((arg) => this.of(arg, scope)));
    const variables = variablesOf(name, args);
    const [body, last] = args.slice(variables.length);
    if (variables.length > 0 && body !== undefined)
      return this.#each(name, this.of(target, scope), variables, [body, last], scope);
    return (own(METHODS, name) ?? noOverload)(
      this.of(target, scope),
      ...args.map((arg) => this.of(arg, scope)),
    );
  }

  #has({ of, name }: Extract<Node, { kind: "member" }>, scope: Scope): boolean {
    const found = memberOf(this.of(of, scope), name);
    return found !== undefined && found !== null;
  }

  #each(
    macro: string,
    of: unknown,
    variables: readonly string[],
    [body, last]: readonly [Node, Node | undefined],
    scope: Scope,
  ): unknown {
    const isList = Array.isArray(of);
    const pairs: readonly Pair[] = isList
      ? [...listIn(of).entries()]
      : isRecord(of)
        ? Object.entries(of)
        : noOverload();
    // A single variable binds a list's elements or a map's keys.
    const skipped = isList && variables.length === 1 ? 1 : 0;
    const within =
      (pair: Pair): Scope =>
      (identifier) =>
        variables.includes(identifier) ? pair[variables.indexOf(identifier) + skipped] : scope(identifier);
    const fits = (pair: Pair): boolean => this.#truth(body, within(pair));
    switch (macro) {
      case "all":
        return pairs.every(fits);
      case "exists":
        return pairs.some(fits);
      case "exists_one":
      case "existsOne":
        return pairs.filter(fits).length === 1;
      case "filter":
        return pairs.filter(fits).map((pair) => pair[skipped]);
      default: {
        const made = (last === undefined ? pairs : pairs.filter(fits)).map((pair): Pair => [
          pair[0],
          this.of(last ?? body, within(pair)),
        ]);
        return macro === "transformMap" ? Object.fromEntries(made) : made.map(([, value]) => value);
      }
    }
  }
}

function compared(a: unknown, b: unknown, operator: string): boolean {
  const [left, right] = [rankOf(a), rankOf(b)];
  if (left === undefined || right === undefined || typeof left !== typeof right) return noOverload();
  if (operator === "<") return left < right;
  if (operator === "<=") return left <= right;
  return operator === ">" ? left > right : left >= right;
}

/** JSON numbers count as integers unless the expression implies a double: `7 / 2` is 3. */
const isReal = (node: Node): boolean =>
  (node.kind === "value" && node.isReal === true) ||
  (node.kind === "call" && node.name === "double") ||
  (node.kind === "unary" && isReal(node.operand)) ||
  (node.kind === "binary" && (isReal(node.left) || isReal(node.right)));

function calculated(a: unknown, b: unknown, operator: string, real: boolean): unknown {
  if (typeof a === "number" && typeof b === "number") {
    if (operator === "+") return a + b;
    if (operator === "-") return a - b;
    if (operator === "*") return a * b;
    const isWhole = !real && Number.isInteger(a) && Number.isInteger(b);
    if (isWhole && b === 0) throw new CelError(operator === "/" ? "division by zero" : "modulus by zero");
    if (operator === "%") return a % b;
    return isWhole ? Math.trunc(a / b) : a / b;
  }
  if (operator === "+" && typeof a === "string" && typeof b === "string") return a + b;
  if (operator === "+" && Array.isArray(a) && Array.isArray(b)) return [...listIn(a), ...listIn(b)];
  const sign = operator === "+" ? 1 : operator === "-" ? -1 : 0;
  const us = Number(rankOf(a)) + sign * Number(rankOf(b));
  if (sign !== 0 && b instanceof Duration)
    return a instanceof Instant ? new Instant(us) : a instanceof Duration ? new Duration(us) : noOverload();
  if (sign === -1 && a instanceof Instant && b instanceof Instant) return new Duration(us);
  throw new CelError(
    `found no matching overload for '_${operator}_' applied to '(${typeOf(a)}, ${typeOf(b)})'`,
  );
}
