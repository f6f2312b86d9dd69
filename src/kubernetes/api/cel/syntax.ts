/** Parser for the Common Expression Language (cel-spec `doc/langdef.md`, "Syntax"). */
import { isRecord, listIn } from "../../../shared/data/record";

export type Node =
  | { readonly kind: "value"; readonly value: unknown; readonly isReal?: boolean }
  | { readonly kind: "name"; readonly name: string }
  /** Field selection: `x.name`, or the optional `x.?name`. */
  | { readonly kind: "member"; readonly of: Node; readonly name: string; readonly optional: boolean }
  | { readonly kind: "index"; readonly of: Node; readonly at: Node; readonly optional: boolean }
  | {
      readonly kind: "call";
      readonly name: string;
      readonly target: Node | undefined;
      readonly args: readonly Node[];
    }
  /** Includes `?x` in list and map literals, which omits an empty optional. */
  | { readonly kind: "unary"; readonly operator: string; readonly operand: Node }
  | { readonly kind: "binary"; readonly operator: string; readonly left: Node; readonly right: Node }
  | { readonly kind: "choice"; readonly condition: Node; readonly yes: Node; readonly no: Node }
  | { readonly kind: "list"; readonly items: readonly Node[] }
  | { readonly kind: "map"; readonly entries: readonly (readonly [Node, Node])[] };

/** Whether a node names a message type, such as `Object.metadata`, `JSONPatch` or `google.protobuf.Struct`. */
function isType(node: Node): boolean {
  let first = node;
  while (first.kind === "member") first = first.of;
  return first.kind === "name" && /^(?:Object|JSONPatch|google)$/.test(first.name);
}

const optionalIf = (isOptional: boolean, operand: Node): Node =>
  isOptional ? { kind: "unary", operator: "?", operand } : operand;

/** `&&` and `||` are associative, so a chain can form a balanced tree. */
function balanced(operator: string, parts: readonly Node[]): Node {
  const [first] = parts;
  if (first !== undefined && parts.length === 1) return first;
  const half = Math.ceil(parts.length / 2);
  const [left, right] = [balanced(operator, parts.slice(0, half)), balanced(operator, parts.slice(half))];
  return { kind: "binary", operator, left, right };
}

/** The depth of the syntax tree, counting nodes and their lists. */
function heightOf(node: Node): number {
  let height = 0;
  for (let level: readonly unknown[] = [node]; level.length > 0; height++)
    level = level.flatMap((one) => (isRecord(one) ? Object.values(one) : listIn(one)));
  return height;
}

/** A parse error. `at` is a zero-based offset. */
export class CelSyntaxError extends Error {
  readonly at: number;

  constructor(message: string, at: number) {
    super(message);
    this.at = at;
  }
}

interface Token {
  readonly kind: "name" | "number" | "string" | "sign" | "end";
  readonly text: string;
  readonly at: number;
}

const BLANK = String.raw`\s+|\/\/[^\n]*`;
const STRING =
  String.raw`[rRbB]{0,2}(?:"""[^]*?"""|'''[^]*?''')|[bB]?[rR](?:"[^"\n]*"|'[^'\n]*')|` +
  String.raw`[rRbB]{0,2}(?:"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')`;
const NUMBER = String.raw`0x[\da-fA-F]+[uU]?|\d*\.\d+(?:[eE][-+]?\d+)?|\d+[eE][-+]?\d+|\d+[uU]?`;
const NAME = "[_a-zA-Z]\\w*|`[^`]+`";
const SIGN = String.raw`&&|\|\||[=!<>]=|[-+*/%<>!?:.,()[\]{}]`;
const TOKEN = new RegExp(
  `(?<blank>${BLANK})|(?<string>${STRING})|(?<number>${NUMBER})|(?<name>${NAME})|(?<sign>${SIGN})`,
  "y",
);
/** Matches the recursion limit of CEL's parser. */
const DEEPEST = 250;
const TOO_DEEP = "expression recursion limit exceeded";
/** Ordered by increasing precedence. */
const BINARY: readonly (string | readonly string[])[] = [
  "||",
  "&&",
  ["==", "!=", "<", "<=", ">", ">=", "in"],
  ["+", "-"],
  ["*", "/", "%"],
];
const CONSTANTS: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ["true", true],
  ["false", false],
  ["null", null],
]);

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  TOKEN.lastIndex = 0;
  for (let at = 0; at < text.length; at = TOKEN.lastIndex) {
    const found = TOKEN.exec(text);
    if (found === null)
      throw new CelSyntaxError(`token recognition error at: '${text.slice(at, at + 1)}'`, at);
    const kinds = ["name", "number", "string", "sign"] as const;
    const kind = kinds.find((one) => found.groups?.[one] !== undefined);
    if (kind !== undefined) tokens.push({ kind, text: found[0], at });
  }
  return tokens;
}

const ESCAPES: Readonly<Record<string, string>> = {
  a: "\u0007",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

function textIn(literal: string): string {
  const [, prefix = "", quote = "", body = ""] = /^([rRbB]*)("""|'''|"|')([^]*)\2$/.exec(literal) ?? [];
  if (quote === "" || /r/i.test(prefix)) return body;
  return body.replaceAll(
    /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|([0-3][0-7]{2})|(.))/gs,
    (_, x?: string, u?: string, octal?: string, one = "") => {
      if (octal !== undefined) return String.fromCodePoint(Number.parseInt(octal, 8));
      const code = x ?? u;
      return code === undefined ? (ESCAPES[one] ?? one) : String.fromCodePoint(Number.parseInt(code, 16));
    },
  );
}

export function parseCel(text: string): Node {
  return new Parser(text).whole();
}

class Parser {
  readonly #tokens: readonly Token[];
  readonly #length: number;
  #at = 0;
  #depth = 0;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
    this.#length = text.length;
  }

  whole(): Node {
    const node = this.#expression();
    if (this.#token.kind !== "end") this.#fail();
    // Chains such as `1 + 1 + …` are parsed iteratively but evaluated recursively, so limit their depth too.
    if (heightOf(node) > 4 * DEEPEST) throw new CelSyntaxError(TOO_DEEP, 0);
    return node;
  }

  get #token(): Token {
    return this.#tokens[this.#at] ?? { kind: "end", text: "<EOF>", at: this.#length };
  }

  #fail(wanted?: string): never {
    const { text, at } = this.#token;
    throw new CelSyntaxError(
      wanted === undefined ? `extraneous input '${text}'` : `mismatched input '${text}' expecting ${wanted}`,
      at,
    );
  }

  /** Consumes the token if it is next. */
  #takes(sign: string): boolean {
    const { kind, text } = this.#token;
    if (text !== sign || kind === "string") return false;
    this.#at++;
    return true;
  }

  #needs(sign: string): void {
    if (!this.#takes(sign)) this.#fail(`'${sign}'`);
  }

  #expression(): Node {
    if (++this.#depth > DEEPEST) throw new CelSyntaxError(TOO_DEEP, this.#token.at);
    const node = this.#choice();
    this.#depth--;
    return node;
  }

  #choice(): Node {
    const condition = this.#binary(0);
    if (!this.#takes("?")) return condition;
    const yes = this.#binary(0);
    this.#needs(":");
    return { kind: "choice", condition, yes, no: this.#expression() };
  }

  #binary(level: number): Node {
    const operators = BINARY[level];
    if (operators === undefined) return this.#unary();
    let left = this.#binary(level + 1);
    if (typeof operators === "string") {
      const parts = [left];
      while (this.#takes(operators)) parts.push(this.#binary(level + 1));
      return balanced(operators, parts);
    }
    for (;;) {
      const operator = operators.find((sign) => this.#takes(sign));
      if (operator === undefined) return left;
      left = { kind: "binary", operator, left, right: this.#binary(level + 1) };
    }
  }

  #unary(): Node {
    const operator = ["!", "-"].find((sign) => this.#takes(sign));
    if (operator === undefined) return this.#member();
    if (++this.#depth > DEEPEST) this.#fail();
    const operand = this.#unary();
    this.#depth--;
    return { kind: "unary", operator, operand };
  }

  #member(): Node {
    let node = this.#primary();
    for (;;) {
      if (this.#takes(".")) {
        const optional = this.#takes("?");
        const name = this.#name();
        if (!optional && this.#takes("(")) node = { kind: "call", name, target: node, args: this.#list(")") };
        else node = { kind: "member", of: node, name, optional };
        continue;
      }
      if (this.#token.text === "{" && isType(node) && this.#takes("{")) return this.#map(true);
      if (!this.#takes("[")) return node;
      const isOptional = this.#takes("?");
      const at = this.#expression();
      this.#needs("]");
      node = { kind: "index", of: node, at, optional: isOptional };
    }
  }

  #name(): string {
    const { kind, text } = this.#token;
    if (kind !== "name") this.#fail("IDENTIFIER");
    this.#at++;
    return text.replaceAll("`", "");
  }

  #list(end: string): readonly Node[] {
    const items: Node[] = [];
    while (!this.#takes(end)) {
      items.push(optionalIf(end === "]" && this.#takes("?"), this.#expression()));
      if (!this.#takes(",")) {
        this.#needs(end);
        break;
      }
    }
    return items;
  }

  #map(typed = false): Node {
    const entries: (readonly [Node, Node])[] = [];
    while (!this.#takes("}")) {
      const isOptional = this.#takes("?");
      const key = this.#expression();
      this.#needs(":");
      // In a message literal, keys are field names.
      const name: Node = typed && key.kind === "name" ? { kind: "value", value: key.name } : key;
      entries.push([name, optionalIf(isOptional, this.#expression())]);
      if (!this.#takes(",")) {
        this.#needs("}");
        break;
      }
    }
    return { kind: "map", entries };
  }

  #primary(): Node {
    const { kind, text } = this.#token;
    if (kind === "number") {
      this.#at++;
      return { kind: "value", value: Number(text.replace(/u$/i, "")), isReal: /^\d*(\.|e)/i.test(text) };
    }
    if (kind === "string") {
      this.#at++;
      return { kind: "value", value: textIn(text) };
    }
    // A leading dot refers to the root scope.
    if (kind === "name" || this.#takes(".")) {
      const name = this.#name();
      if (CONSTANTS.has(name)) return { kind: "value", value: CONSTANTS.get(name) };
      return this.#takes("(")
        ? { kind: "call", name, target: undefined, args: this.#list(")") }
        : { kind: "name", name };
    }
    if (this.#takes("(")) {
      const inner = this.#expression();
      this.#needs(")");
      return inner;
    }
    if (this.#takes("[")) return { kind: "list", items: this.#list("]") };
    if (this.#takes("{")) return this.#map();
    return this.#fail("an expression");
  }
}
