/** Executes Go templates (Go `text/template/exec.go`). */
import { lengthOf, spend, withBudget, WorkBudget } from "../../../../shared/programs/work-budget";
import { bytesOfText } from "../../../../shared/encoding/bytes-text";
import { assertNever } from "../../../../shared/assert";
import { isGoMap } from "../../../../kubernetes/api/notation/go-float";
import { goQuote } from "../../cli/quote";
import { sortedKeys } from "../json";
import { FUNCTIONS, isTrue, type Fn } from "./functions";
import {
  lineAt,
  parseTemplates,
  TemplateError,
  TemplateLimitError,
  type Call,
  type Expression,
  type Pipeline,
  type Template,
  type TemplateNode,
} from "./parse";
import { finiteText } from "./finite";
import { argumentError, countError, narrowed, typeName } from "./signature";
import type { Reads, TemplateObserver } from "./observer";

/** The sentinel for a missing field, printed as `<no value>`. */
const MISSING = Symbol("missing");

const NAMES: ReadonlySet<string> = new Set(Object.keys(FUNCTIONS));

/** The functions, named templates and limits available during execution. */
export interface TemplateEnvironment {
  readonly functions: Readonly<Record<string, Fn>>;
  readonly templates: ReadonlyMap<string, Template>;
  /** The result of a missing map key: `<no value>` (also for its fields), Go's nil, or an error. */
  readonly missing: "default" | "zero" | "error";
  /** Usage counters shared by all templates in one execution. */
  readonly spent: { steps: number; depth: number; readonly budget: WorkBudget };
  readonly observer?: TemplateObserver | undefined;
}

/** Limits on steps, nesting depth and output length, which realistic templates do not reach. */
const MAX_STEPS = 200_000;
const MAX_DEPTH = 100;
const MAX_LENGTH = 1_000_000;
/** File output has a higher limit, because charts can contain CRDs larger than 1 MB. */
const MAX_FILE_LENGTH = 3_000_000;
const MAX_WORK = 100_000_000;

const tooMuch = (): TemplateError => new TemplateLimitError("template: execution exceeds Kubarium's limit");

export const nothingSpent = (): TemplateEnvironment["spent"] => ({
  steps: 0,
  depth: 0,
  budget: new WorkBudget(MAX_WORK, tooMuch),
});

/** The part of its limits that an execution has used, from 0 to 1. */
export const shareSpent = ({ steps, budget }: TemplateEnvironment["spent"]): number =>
  Math.max(steps / MAX_STEPS, 1 - budget.remaining / MAX_WORK);

/** Compiles a template. @throws TemplateError */
export function compileTemplate(source: string, allowMissingKeys: boolean): (data: unknown) => string {
  const templates = new Map(parseTemplates(source, NAMES).map((t) => [t.name, t]));
  const missing = allowMissingKeys ? "default" : "error";
  return (data) =>
    runTemplate("output", data, { functions: FUNCTIONS, templates, missing, spent: nothingSpent() });
}

/** @throws TemplateError */
export function runTemplate(name: string, data: unknown, environment: TemplateEnvironment): string {
  const template = environment.templates.get(name);
  if (template === undefined)
    throw new TemplateError(`template: no template ${goQuote(name)} associated with template "gotpl"`, {
      mistake: "missing-template",
    });
  const { spent } = environment;
  if (spent.depth >= MAX_DEPTH)
    throw new TemplateLimitError(`rendering template has a nested reference name: ${name}`);
  spent.depth++;
  try {
    return withBudget(spent.budget, () => new Execution(template, environment, data).run());
  } finally {
    spent.depth--;
  }
}

class Break extends Error {}
class Continue extends Error {}

/** The value of the dot, a variable or a pipeline. */
interface Datum {
  readonly value: unknown;
  readonly reads: Reads;
  /** The item of a loop is still wrapped in an interface, whereas a pipeline unwraps its value. */
  readonly isWrapped?: boolean;
}

type Block = TemplateNode & { readonly type: "if" | "with" | "range" };

class Execution {
  readonly #template: Template;
  readonly #surroundings: TemplateEnvironment;
  readonly #root: Datum;
  #variables: { readonly name: string; datum: Datum }[];
  #out = "";
  /** Go reports a wrong argument at the expression that it evaluated last. */
  #latest: Expression = { type: "dot", at: 0 };

  constructor(template: Template, environment: TemplateEnvironment, data: unknown) {
    this.#template = template;
    this.#surroundings = environment;
    // Without data, all fields are missing, which is no error.
    this.#root = { value: data ?? MISSING, reads: [] };
    this.#variables = [{ name: "$", datum: this.#root }];
  }

  run(): string {
    this.#walk(this.#template.nodes, this.#root);
    return this.#out;
  }

  #error(message: string, at: number, what: string, cause?: TemplateError): TemplateError {
    const { file, name, source } = this.#template;
    const line = lineAt(source, at);
    const column = bytesOfText(source.slice(source.slice(0, at).lastIndexOf("\n") + 1, at)).length;
    const where = `${file}:${line}:${column}`;
    return new TemplateError(`template: ${where}: executing ${goQuote(name)} at <${what}>: ${message}`, {
      cause,
      place: { file, line },
    });
  }

  #walk(nodes: readonly TemplateNode[], dot: Datum): void {
    for (const node of nodes) {
      if (++this.#surroundings.spent.steps > MAX_STEPS) throw tooMuch();
      try {
        this.#node(node, dot);
      } catch (e) {
        throw e instanceof TemplateError ? this.#located(e, node) : e;
      }
    }
  }

  /** Adds the node's place to an error without one, and to that of a called template. A limit blames the loop. */
  #located(error: TemplateError, { type, start }: TemplateNode): TemplateError {
    if (type === "if" || type === "with" || (error.place !== undefined && type !== "template")) return error;
    const { file, source } = this.#template;
    return new TemplateError(error.message, { cause: error, place: { file, line: lineAt(source, start) } });
  }

  #node(node: TemplateNode, dot: Datum): void {
    switch (node.type) {
      case "text":
        this.#write(node, { value: node.text, reads: [] });
        return;
      case "action":
        if (node.pipeline.variables.length > 0) this.#evaluate(node, dot);
        else
          this.#write(
            node,
            this.#observed(node, () => this.#print(this.#pipeline(node.pipeline, dot))),
          );
        return;
      case "if":
      case "with":
        this.#branch(node, dot);
        return;
      case "range":
        this.#range(node, dot);
        return;
      case "template": {
        const { name, pipeline } = node;
        const run = (): string =>
          runTemplate(name, pipeline && this.#pipeline(pipeline, dot), this.#surroundings);
        this.#write(node, this.#observed(node, run));
        return;
      }
      case "break":
        throw new Break();
      case "continue":
        throw new Continue();
      default:
        assertNever(node);
    }
  }

  #print(value: unknown): string {
    this.#surroundings.observer?.use("print", [value]);
    return printed(value);
  }

  #write(node: TemplateNode, { value, reads }: Datum & { readonly value: string }): void {
    this.#out += value;
    if (this.#out.length > MAX_FILE_LENGTH) throw tooMuch();
    this.#surroundings.observer?.write(node, value, reads);
  }

  #observed<T>(node: TemplateNode, evaluate: () => T): Datum & { readonly value: T } {
    const { observer } = this.#surroundings;
    observer?.begin();
    const value = evaluate();
    return { value, reads: observer?.end(this.#template, node) ?? [] };
  }

  /** Evaluates an action's pipeline, and assigns its variables. */
  #evaluate(node: TemplateNode & { readonly pipeline: Pipeline }, dot: Datum): Datum {
    const datum = this.#observed(node, () => this.#calls(node.pipeline, dot) ?? MISSING);
    this.#assign(node.pipeline, [datum]);
    return datum;
  }

  #branch(node: Block, dot: Datum): void {
    const scope = this.#variables.length;
    const datum = this.#evaluate(node, dot);
    if (datum.value !== MISSING && isTrue(datum.value))
      this.#walk(node.body, node.type === "with" ? datum : dot);
    else this.#walk(node.otherwise, dot);
    this.#variables.length = scope;
  }

  #range(node: Block, dot: Datum): void {
    const { observer, spent } = this.#surroundings;
    const scope = this.#variables.length;
    const { value, reads } = this.#observed(node, () => narrowed(this.#calls(node.pipeline, dot)));
    if (typeof value === "number" && value > MAX_STEPS) throw tooMuch();
    const entries = entriesOf(value);
    if (entries === undefined) {
      throw this.#error(
        `range can't iterate over ${finiteText(value)}`,
        this.#latest.at,
        textOf(this.#latest),
      );
    }
    observer?.use("range", [value]);
    spend(10 * entries.length);
    if (entries.length === 0) this.#walk(node.otherwise, dot);
    for (const [key, member] of entries) {
      if (++spent.steps > MAX_STEPS) throw tooMuch();
      const inner = this.#variables.length;
      const item = { value: member, reads: observer?.item(value, key, reads) ?? [], isWrapped: true };
      this.#assign(
        node.pipeline,
        node.pipeline.variables.length === 2 ? [{ ...item, value: key }, item] : [item],
      );
      try {
        this.#walk(node.body, item);
      } catch (e) {
        if (e instanceof Break) break;
        if (!(e instanceof Continue)) throw e;
      } finally {
        this.#variables.length = inner;
      }
    }
    this.#variables.length = scope;
  }

  #assign({ variables, declares }: Pipeline, data: readonly Datum[]): void {
    for (const [i, datum] of data.entries()) {
      const name = variables[i];
      if (name === undefined) return;
      const variable = declares ? undefined : this.#variables.findLast((v) => v.name === name);
      if (variable !== undefined) variable.datum = datum;
      else if (declares) this.#variables.push({ name, datum });
      else throw this.#error(`undefined variable: ${name}`, this.#latest.at, textOf(this.#latest));
    }
  }

  #pipeline(pipeline: Pipeline, dot: Datum): unknown {
    const value = this.#calls(pipeline, dot);
    this.#assign(pipeline, [{ value, reads: [] }]);
    return value;
  }

  #calls({ calls }: Pipeline, dot: Datum): unknown {
    let value: unknown;
    for (const [i, call] of calls.entries()) value = this.#call(call, dot, i > 0, value);
    return value;
  }

  #call([first, ...rest]: Call, dot: Datum, piped: boolean, last: unknown): unknown {
    const head = first as Expression;
    if (head.type === "literal" && head.value === null)
      throw this.#error("nil is not a command", head.at, "nil");
    const value = head.type === "function" ? this.#surroundings.functions[head.name] : this.#value(head, dot);
    return this.#apply(value, [head, ...rest], dot, piped, last);
  }

  /** Calls the value of a call's first word, if that is a function or a method. */
  #apply(
    value: unknown,
    [head, ...rest]: readonly [Expression, ...Expression[]],
    dot: Datum,
    piped = false,
    last?: unknown,
  ): unknown {
    const name = textOf(head);
    if (!isFunction(value)) {
      if (rest.length === 0 && !piped) return value;
      if (head.type === "chain" && head.names.length === 0) {
        const call = [head, ...rest].map(textOf).join(" ");
        throw this.#error(`can't give argument to non-function ${head.of.text}`, head.at, call);
      }
      const field = "names" in head ? head.names.at(-1) : undefined;
      const message =
        field === undefined
          ? `can't give argument to non-function ${name}`
          : `${field} is not a method but has arguments`;
      throw this.#error(message, head.at, name);
    }
    this.#latest = head;
    const miscount =
      value.signature && countError(name.replace(/^.*\./, ""), value.signature, rest.length, piped);
    if (miscount !== undefined) throw this.#error(miscount, head.at, name);
    const args: unknown[] = [];
    for (const expression of rest) {
      const found = this.#value(expression, dot);
      const given = isFunction(found) ? this.#apply(found, [expression], dot) : found;
      args.push(this.#argument(value, args.length, given, expression));
      // `and` and `or` short-circuit.
      if ((name === "and" && !isTrue(args.at(-1))) || (name === "or" && isTrue(args.at(-1))))
        return args.at(-1);
    }
    if (piped) args.push(this.#argument(value, args.length, last));
    if (args.length === 0 && value.signature === undefined && NAMES.has(name))
      throw this.#error(`wrong number of args for ${name}: want at least 1 got 0`, head.at, name);
    this.#surroundings.observer?.use(name, args);
    try {
      const made = value(args);
      if (typeof made === "string" && made.length > MAX_LENGTH)
        throw new TemplateLimitError("the text is too long");
      if (lengthOf(made) > MAX_LENGTH) throw new TemplateLimitError("the list is too long");
      if (typeof made === "string") spend(made.length);
      return made;
    } catch (e) {
      if (e instanceof TemplateError)
        throw this.#error(e.message, head.at, [head, ...rest].map(textOf).join(" "), e);
      throw e;
    }
  }

  /** @param written undefined for a piped argument */
  #argument({ signature }: Fn, index: number, found: unknown, written?: Expression): unknown {
    const value = found === MISSING ? undefined : found;
    const type = signature?.fixed[index] ?? signature?.rest;
    const latest = this.#latest;
    if (type === undefined) return value;
    // The dot of a template without data has no fields to wrap a nil.
    const problem = argumentError(type, value, found === MISSING ? undefined : written, () => textOf(latest));
    if (problem !== undefined) throw this.#error(problem, latest.at, textOf(latest));
    return value;
  }

  #value(expression: Expression, dot: Datum): unknown {
    this.#latest = expression;
    switch (expression.type) {
      case "dot":
        return this.#fields(dot, [], expression);
      case "literal":
        return expression.value;
      case "field":
        return this.#fields(dot, expression.names, expression);
      case "variable": {
        const variable = this.#variables.findLast((v) => v.name === expression.name);
        return this.#fields(variable?.datum ?? { value: undefined, reads: [] }, expression.names, expression);
      }
      case "chain":
        // Accessing a field of a parenthesized nil value is not an error.
        return this.#fieldsOf(this.#pipeline(expression.of, dot), expression);
      case "function":
        return this.#call([expression], dot, false, undefined);
      default:
        return assertNever(expression);
    }
  }

  #fieldsOf(of: unknown, expression: Extract<Expression, { readonly type: "chain" }>): unknown {
    return of === null || of === undefined
      ? undefined
      : this.#fields({ value: of, reads: [] }, expression.names, expression);
  }

  #fields(of: Datum, names: readonly string[], expression: Expression): unknown {
    let { value } = of;
    this.#surroundings.observer?.read(value, names, of.reads);
    for (const [i, name] of names.entries()) {
      if (value === MISSING) continue;
      if (value === null || value === undefined) {
        const cause = new TemplateError(`nil pointer evaluating interface {}.${name}`, {
          mistake: "missing-parent",
        });
        throw this.#error(cause.message, expression.at, textOf(expression), cause);
      }
      if (!isGoMap(value)) {
        const last = expression.type === "chain" ? this.#latest : expression;
        throw this.#error(
          `can't evaluate field ${name} in type ${i > 0 || of.isWrapped === true ? "interface {}" : typeName(value)}`,
          last.at,
          textOf(last),
        );
      }
      if (Object.hasOwn(value, name)) value = value[name];
      else if (this.#surroundings.missing === "default") value = MISSING;
      else if (this.#surroundings.missing === "zero") value = undefined;
      else throw this.#error(`map has no entry for key "${name}"`, expression.at, textOf(expression));
    }
    return value;
  }
}

const isFunction = (value: unknown): value is Fn => typeof value === "function";

function printed(value: unknown): string {
  // Go's `fmt.Stringer`.
  if (isGoMap(value) && isFunction(value["String"])) return finiteText(value["String"]([]));
  return value === MISSING || value === undefined || value === null ? "<no value>" : finiteText(value);
}

/** Returns entries in Go's iteration order, or undefined if the value is not iterable. */
function entriesOf(value: unknown): (readonly [unknown, unknown])[] | undefined {
  if (value === MISSING || value === null || value === undefined) return [];
  if (Array.isArray(value)) return value.map((item, i) => [i, item as unknown] as const);
  if (typeof value === "number" && Number.isInteger(value))
    return Array.from({ length: value }, (_, i) => [i, i] as const);
  if (!isGoMap(value)) return undefined;
  return sortedKeys(value).map((key) => [key, value[key]] as const);
}

function textOf(expression: Expression): string {
  switch (expression.type) {
    case "dot":
      return ".";
    case "literal":
      return expression.text;
    case "field":
      return expression.names.map((n) => `.${n}`).join("");
    case "variable":
      return expression.name + expression.names.map((n) => `.${n}`).join("");
    case "chain":
      return `(${expression.of.text})${expression.names.map((n) => `.${n}`).join("")}`;
    case "function":
      return expression.name;
    default:
      return assertNever(expression);
  }
}
