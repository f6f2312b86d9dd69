/** Parses Go templates (Go `text/template/parse`). */
import type { TemplateMistake } from "../../../../shared/contracts/chart-render";
import { bytesOfText } from "../../../../shared/encoding/bytes-text";
import { goQuote } from "../../cli/quote";
import { literalValue } from "./literals";
import { tokenize, type Token } from "./tokens";

export interface TemplatePlace {
  readonly file: string;
  readonly line: number;
}

/** An error in a called template is the `cause` of the caller's error. */
export class TemplateError extends Error {
  readonly place: TemplatePlace | undefined;
  readonly mistake: TemplateMistake | undefined;

  constructor(message: string, options?: ErrorOptions & Partial<Pick<TemplateError, "place" | "mistake">>) {
    super(message, options);
    this.place = options?.place;
    this.mistake = options?.mistake;
  }
}

/** The template loops, recurses or produces too much. */
export class TemplateLimitError extends TemplateError {}

export type Expression =
  | { readonly type: "dot"; readonly at: number }
  | { readonly type: "field"; readonly names: readonly string[]; readonly at: number }
  | {
      readonly type: "variable";
      readonly name: string;
      readonly names: readonly string[];
      readonly at: number;
    }
  | { readonly type: "literal"; readonly value: unknown; readonly text: string; readonly at: number }
  | { readonly type: "function"; readonly name: string; readonly at: number }
  | { readonly type: "chain"; readonly of: Pipeline; readonly names: readonly string[]; readonly at: number };

/** A function or value, followed by its arguments. */
export type Call = readonly Expression[];

export interface Pipeline {
  /** The assigned variables: at most one, or two for `range`. */
  readonly variables: readonly string[];
  readonly declares: boolean;
  readonly calls: readonly Call[];
  readonly text: string;
}

/** `start` is the offset of the text, or of the action's `{{`. */
export type TemplateNode = { readonly start: number } & (
  | { readonly type: "text"; readonly text: string }
  | { readonly type: "action"; readonly pipeline: Pipeline }
  | {
      readonly type: "if" | "with" | "range";
      readonly pipeline: Pipeline;
      readonly body: readonly TemplateNode[];
      readonly otherwise: readonly TemplateNode[];
    }
  | { readonly type: "template"; readonly name: string; readonly at: number; readonly pipeline?: Pipeline }
  | { readonly type: "break" }
  | { readonly type: "continue" }
);

export interface Template {
  readonly name: string;
  /** The source file name, used in errors. */
  readonly file: string;
  readonly source: string;
  readonly nodes: readonly TemplateNode[];
}

/**
 * @param functions the names of the available functions
 * @returns the templates defined in the source, followed by the top-level template
 * @throws TemplateError
 */
export function parseTemplates(
  source: string,
  functions: ReadonlySet<string>,
  file = "output",
): readonly Template[] {
  return new TemplateParser(source, functions, file).parse();
}

export const lineAt = (source: string, at: number): number => source.slice(0, at).split("\n").length;

/** An empty template, such as a file that has only definitions, replaces no other of its name. */
export const isEmptyTemplate = ({ nodes }: Pick<Template, "nodes">): boolean =>
  nodes.every((node) => node.type === "text" && node.text.trim() === "");

const BLOCKS = ["if", "with", "range"] as const;
type Block = (typeof BLOCKS)[number];

/** Of blocks and parentheses. Far more would overflow the stack. Each `else if` is a level, as in Go. */
const MAX_NESTING = 200;

class TemplateParser {
  readonly #source: string;
  readonly #functions: ReadonlySet<string>;
  readonly #tokens: readonly Token[];
  readonly #file: string;
  readonly #found = new Map<string, Template>();
  #variables: string[] = ["$"];
  #at = 0;
  #loops = 0;
  #depth = 0;
  /** The offset of the action that is being parsed. */
  #start = 0;

  constructor(source: string, functions: ReadonlySet<string>, file: string) {
    this.#source = source;
    this.#file = file;
    this.#functions = functions;
    this.#tokens = tokenize(source);
  }

  parse(): readonly Template[] {
    const { nodes, end } = this.#nodes();
    if (end !== "") throw this.#error(`unexpected {{${end}}}`, this.#start);
    this.#define(this.#file, nodes);
    return [...this.#found.values()];
  }

  #define(name: string, nodes: readonly TemplateNode[]): void {
    const earlier = this.#found.get(name);
    if (earlier === undefined || isEmptyTemplate(earlier))
      this.#found.set(name, { name, file: this.#file, source: this.#source, nodes });
    else if (!isEmptyTemplate({ nodes }))
      throw this.#error(`template: multiple definition of template ${goQuote(name)}`, this.#start);
  }

  #unexpected({ type, text, at }: Token, context: string): TemplateError {
    if (type !== "error") return this.#error(`unexpected ${shown(type, text)} in ${context}`, at);
    const line = lineAt(this.#source, this.#start);
    if (line === lineAt(this.#source, at)) return this.#error(text, at);
    const where = text.endsWith(" action") ? "started" : "in action started";
    return this.#error(`${text} ${where} at ${this.#file}:${line}`, at);
  }

  /** @param cause where the mistake is, if Go's message names another place */
  #error(message: string, at: number, cause = Math.min(at, this.#start)): TemplateError {
    const place = { file: this.#file, line: lineAt(this.#source, cause) };
    const line = lineAt(this.#source, at);
    const isOpen = !/^.*\}\}/.test(this.#source.slice(cause));
    const isPastEnd = line > place.line || /^[.$\w]*(?:\}|$)/.test(this.#source.slice(at));
    // With a closed action, only a block's missing `end` is noticed at the end of the text.
    const mistake = isOpen ? isPastEnd && "unclosed-action" : at === this.#source.length && "missing-end";
    return new TemplateError(`template: ${this.#file}:${line}: ${message}`, {
      place,
      mistake: mistake || undefined,
    });
  }

  #nested<T>(parse: () => T): T {
    if (++this.#depth > MAX_NESTING)
      throw this.#error(`nesting exceeds Kubarium's limit of ${MAX_NESTING} levels`, this.#start);
    const parsed = parse();
    this.#depth--;
    return parsed;
  }

  #peek(): Token {
    return this.#tokens[this.#at] as Token;
  }

  #next(): Token {
    const token = this.#peek();
    if (this.#at < this.#tokens.length - 1) this.#at++;
    return token;
  }

  #skipSpace(): void {
    while (this.#peek().type === "space") this.#at++;
  }

  /** Parses up to `end`, `else` or EOF, and returns the nodes and the terminator. `else if` is left at its `if`. */
  #nodes(): { nodes: TemplateNode[]; end: string } {
    const nodes: TemplateNode[] = [];
    for (;;) {
      const token = this.#next();
      if (token.type === "eof") return { nodes, end: "" };
      if (token.type === "text") {
        nodes.push({ type: "text", text: token.text, start: token.at });
        continue;
      }
      this.#start = token.at;
      if (token.type === "error") throw this.#unexpected(token, "input");
      const end = this.#keyword(["end", "else"]);
      if (end !== undefined) {
        this.#skipSpace();
        if (end === "end" || !["if", "with"].includes(this.#peek().text)) this.#close(end);
        return { nodes, end };
      }
      if (this.#depth === 0 && this.#keyword(["define"]) !== undefined) this.#definition();
      else nodes.push(this.#node());
    }
  }

  /** Takes the next word, if it is one of these. */
  #keyword<T extends string>(words: readonly T[]): T | undefined {
    this.#skipSpace();
    const { type, text } = this.#peek();
    const word = words.find((one) => type === "keyword" && one === text);
    if (word !== undefined) this.#at++;
    return word;
  }

  #node(): TemplateNode {
    const block = this.#keyword(BLOCKS);
    if (block !== undefined) return this.#nested(() => this.#block(block));
    const jump = this.#keyword(["break", "continue"] as const);
    if (jump !== undefined) {
      this.#close(`{{${jump}}}`);
      if (this.#loops === 0) throw this.#error(`{{${jump}}} outside {{range}}`, this.#start);
      return { type: jump, start: this.#start };
    }
    const call = this.#keyword(["template", "block"] as const);
    if (call !== undefined) return this.#template(call);
    return { type: "action", pipeline: this.#pipeline("command"), start: this.#start };
  }

  #literal({ text, at }: Token): unknown {
    return literalValue(text, (message) => {
      throw this.#error(message, at);
    });
  }

  /** Parses a quoted template name. */
  #templateName(context: string): string {
    this.#skipSpace();
    const token = this.#next();
    if (token.type !== "literal" || !/^["`]/.test(token.text)) throw this.#unexpected(token, context);
    return String(this.#literal(token));
  }

  /** Parses `template "name" .`, or `block`, which also defines the template. */
  #template(type: "template" | "block"): TemplateNode {
    const [start, context] = [this.#start, `${type} clause`];
    this.#skipSpace();
    const { at } = this.#peek();
    const name = this.#templateName(context);
    this.#skipSpace();
    if (type === "template" && this.#peek().type === "close") {
      this.#at++;
      return { type, name, at, start };
    }
    const pipeline = this.#pipeline(context);
    if (type === "block") this.#body(name, context);
    return { type: "template", name, at, start, pipeline };
  }

  #definition(): void {
    const name = this.#templateName("define clause");
    this.#close("define clause");
    this.#body(name, "define clause");
  }

  /** Parses a named template's body, which cannot access outer variables. */
  #body(name: string, context: string): void {
    const start = this.#start;
    const [variables, loops] = [this.#variables, this.#loops];
    [this.#variables, this.#loops] = [["$"], 0];
    const { nodes, end } = this.#nested(() => this.#nodes());
    this.#end(end, start, `unexpected {{else}} in ${context}`);
    [this.#variables, this.#loops] = [variables, loops];
    this.#define(name, nodes);
  }

  #block(type: Block): TemplateNode {
    const start = this.#start;
    const scope = this.#variables.length;
    const pipeline = this.#pipeline(type);
    if (type === "range") this.#loops++;
    const { nodes: body, end } = this.#nodes();
    if (type === "range") this.#loops--;
    if (end === "") throw this.#error("unexpected EOF", this.#source.length, start);
    const otherwise = end === "else" ? this.#otherwise(type, start) : [];
    this.#variables.length = scope;
    return { type, pipeline, body, otherwise, start };
  }

  /** Parses an `else` branch up to its `end`. Only `if` continues with `else if`, and `with` with `else with`. */
  #otherwise(type: Block, start: number): readonly TemplateNode[] {
    if (type !== "range" && this.#keyword([type]) !== undefined)
      return [this.#nested(() => this.#block(type))];
    if (this.#peek().type === "keyword") throw this.#unexpected(this.#peek(), "input");
    const { nodes, end } = this.#nodes();
    this.#end(end, start, "expected end; found {{else}}");
    return nodes;
  }

  /** Checks the terminator of the block that begins at `start`. */
  #end(found: string, start: number, messageForElse: string): void {
    if (found === "") throw this.#error("unexpected EOF", this.#source.length, start);
    if (found !== "end") throw this.#error(messageForElse, this.#start);
  }

  #close(context: string): void {
    this.#skipSpace();
    const token = this.#next();
    if (token.type !== "close") throw this.#unexpected(token, context);
  }

  /** Parses a pipeline and the token that ends it. */
  #pipeline(context: string, end: "close" | ")" = "close"): Pipeline {
    this.#skipSpace();
    const { at } = this.#peek();
    const { variables, declares } = this.#declaration(context);
    const calls: Call[] = [];
    for (this.#skipSpace(); this.#peek().type !== end; this.#skipSpace()) {
      if (!TERMS.has(this.#peek().type)) throw this.#unexpected(this.#peek(), context);
      calls.push(this.#call());
    }
    const last = this.#next();
    if (calls.length === 0) throw this.#error(`missing value for ${context}`, last.at);
    const stage = calls.findIndex(([head], i) => i > 0 && (head?.type === "literal" || head?.type === "dot"));
    if (stage > 0) throw this.#error(`non executable command in pipeline stage ${stage + 1}`, last.at);
    return { variables, declares, calls, text: this.#source.slice(at, last.at).replace(/-$/, "").trim() };
  }

  #declaration(context: string): { variables: readonly string[]; declares: boolean } {
    const variables: string[] = [];
    while (this.#peek().type === "variable") {
      const start = this.#at;
      const { text } = this.#next();
      this.#skipSpace();
      const { type, at } = this.#next();
      if (type !== ":=" && type !== "=" && type !== ",") {
        this.#at = start;
        break;
      }
      variables.push(text);
      this.#variables.push(text);
      if (type !== ",") return { variables, declares: type === ":=" };
      if (context !== "range" || variables.length > 1)
        throw this.#error(`too many declarations in ${context}`, at);
      this.#skipSpace();
      if (!["variable", "close"].includes(this.#peek().type))
        throw this.#error("range can only initialize variables", at);
    }
    return { variables, declares: true };
  }

  /** Parses a call, and the `|` after it. */
  #call(): Call {
    const terms: Expression[] = [];
    for (; ; this.#skipSpace()) {
      if (TERMS.has(this.#peek().type)) terms.push(this.#term());
      const after = this.#peek();
      if (after.type === "space") continue;
      if (after.type === "|") this.#at++;
      else if (after.type !== "close" && after.type !== ")") throw this.#unexpected(after, "operand");
      return terms;
    }
  }

  #term(): Expression {
    const token = this.#next();
    const { type, text, at } = token;
    if (type === "field") return { type, at: this.#chainAt(at), names: [text.slice(1), ...this.#names()] };
    if (type === "variable") {
      if (!this.#variables.includes(text)) throw this.#error(`undefined variable "${text}"`, at);
      return { type, name: text, at: this.#chainAt(at), names: this.#names() };
    }
    if (type === "(") {
      const of = this.#nested(() => this.#pipeline("parenthesized pipeline", ")"));
      return { type: "chain", of, at: this.#chainAt(at), names: this.#names() };
    }
    const hasFields = this.#peek().type === "field";
    if (type === "word") {
      if (!this.#functions.has(text)) throw this.#error(`function "${text}" not defined`, at);
      const name: Expression = { type: "function", name: text, at };
      const of = { variables: [], declares: false, calls: [[name]], text };
      return hasFields ? { type: "chain", of, at, names: this.#names() } : name;
    }
    const term: Expression =
      type === "." ? { type: "dot", at } : { type: "literal", value: this.#literal(token), text, at };
    if (hasFields) throw this.#error(`unexpected . after term ${goQuote(text)}`, at);
    return term;
  }

  /** Go reports a field chain's position as that of its second part. */
  #chainAt(at: number): number {
    const second = this.#peek();
    return second.type === "field" ? second.at : at;
  }

  #names(): string[] {
    const names: string[] = [];
    while (this.#peek().type === "field") names.push(this.#next().text.slice(1));
    return names;
  }
}

/** The tokens that can start a value. */
const TERMS: ReadonlySet<Token["type"]> = new Set([
  ".",
  "(",
  "field",
  "literal",
  "variable",
  "word",
] as const);

function shown(type: Token["type"], text: string): string {
  if (type === "keyword" || type === "." || text === "nil") return `<${text}>`;
  return bytesOfText(text).length > 10
    ? `${goQuote(Array.from(text).slice(0, 10).join(""))}...`
    : goQuote(text);
}
