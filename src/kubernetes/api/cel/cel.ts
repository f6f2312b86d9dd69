/** CEL expressions of policies and CRD schemas: parsed once, evaluated for each object. */
import { own } from "../../../shared/data/own";
import { err, ok, type Result } from "../../../shared/result";
import { evaluate, TYPES, variablesOf, type Scope } from "./evaluate";
import { FUNCTIONS, METHODS, SPACES } from "./functions";
import { CelSyntaxError, parseCel, type Node } from "./syntax";
import { CelError } from "./values";

export type { Scope } from "./evaluate";

const programs = new Map<string, Result<Node, string>>();
const MAX_CACHED_PROGRAMS = 500;

/** Parses an expression. Error messages match the API server's. */
export function readCel(text: string): Result<Node, string> {
  const known = programs.get(text);
  if (known !== undefined) return known;
  if (programs.size >= MAX_CACHED_PROGRAMS) programs.clear();
  let made: Result<Node, string>;
  try {
    made = ok(parseCel(text));
  } catch (e) {
    if (!(e instanceof CelSyntaxError)) throw e;
    made = err(compileError(text, `Syntax error: ${e.message}`, e.at));
  }
  programs.set(text, made);
  return made;
}

export const compileError = (text: string, what: string, at: number): string =>
  `compilation failed: ERROR: <input>:1:${at + 1}: ${what}\n | ${text}\n | ${".".repeat(at)}^`;

/** Returns the compile error of an expression with these declared variables, if any. */
export function celProblem(text: string, names: readonly string[]): string | undefined {
  const node = readCel(text);
  if (!node.ok) return node.error;
  const name = undeclared(node.value, new Set(names));
  if (name === undefined) return undefined;
  return compileError(
    text,
    `undeclared reference to '${name}' (in container '')`,
    Math.max(0, text.indexOf(name)),
  );
}

function undeclared(node: Node, known: ReadonlySet<string>): string | undefined {
  const first = (nodes: readonly (Node | undefined)[], names = known): string | undefined => {
    for (const one of nodes) {
      const found = one && undeclared(one, names);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  switch (node.kind) {
    case "value":
      return undefined;
    case "name":
      return known.has(node.name) || TYPES.has(node.name) ? undefined : node.name;
    case "member":
      return first([node.of]);
    case "index":
      return first([node.of, node.at]);
    case "choice":
      return first([node.condition, node.yes, node.no]);
    case "list":
      return first(node.items);
    case "map":
      return first(node.entries.flat());
    case "unary":
      return first([node.operand]);
    case "binary":
      return first([node.left, node.right]);
    default: {
      const { name, target, args } = node;
      if (target === undefined) return name === "has" || own(FUNCTIONS, name) ? first(args) : name;
      if (target.kind === "name" && own(SPACES, `${target.name}.${name}`)) return first(args);
      const variables = variablesOf(name, args);
      if (variables.length > 0)
        return first([target]) ?? first(args.slice(variables.length), new Set([...known, ...variables]));
      return own(METHODS, name) ? first([target, ...args]) : name;
    }
  }
}

/** Evaluates an expression. Errors use CEL's messages, such as `no such key: replicas`. */
export function celValue(text: string, scope: Scope): Result<unknown, string> {
  const node = readCel(text);
  if (!node.ok) return node;
  try {
    return ok(evaluate(node.value, scope));
  } catch (e) {
    if (e instanceof CelError) return err(e.message);
    throw e;
  }
}
