/** The awk interpreter. */
import type { Task } from "../../../kernel/task";
import type { ObjectRef } from "../../io";
import type { ShellIo } from "../../shell/shell-io";
import type { Expression, Place, Program, Rule, Statement } from "./ast";
import { calculated, formatted, FUNCTIONS } from "./functions";
import { AwkError, bounded, Memory } from "./memory";
import { Streams } from "./streams";
import { Cell, compared, isTrue, numberOf, Read, textOf, UNSET, type Value } from "./values";

type Leaving = "next" | "break" | "continue" | "exit" | "return" | undefined;

/** The number of expressions or statements evaluated between yields. */
const STRETCH = 500;
/** The maximum function call depth. */
const MAX_CALL_DEPTH = 200;

const COMPARISONS: Readonly<Record<string, (order: number) => boolean>> = {
  "<": (order) => order < 0,
  "<=": (order) => order <= 0,
  "==": (order) => order === 0,
  "!=": (order) => order !== 0,
  ">": (order) => order > 0,
  ">=": (order) => order >= 0,
};

const literal = (value: Value): Expression => ({ t: "value", value });

export class Awk {
  readonly #io: ShellIo;
  readonly #program: Program;
  readonly #memory = new Memory();
  readonly #streams: Streams;
  /** The active range patterns (`/a/, /b/`). */
  readonly #open = new Set<Rule>();
  #code = 0;
  #steps = 0;
  #depth = 0;
  #hasEnded = false;
  #returned: Value = UNSET;
  /** The object reference of the current record. */
  #ref: ObjectRef | undefined;

  constructor(
    io: ShellIo,
    program: Program,
    args: readonly string[],
    assignments: Iterable<readonly [string, string]>,
  ) {
    this.#io = io;
    this.#program = program;
    this.#streams = new Streams(io, this.#memory);
    const memory = this.#memory;
    const known = { FS: " ", OFS: " ", ORS: "\n", RS: "\n", SUBSEP: "\u001C", OFMT: "%.6g", CONVFMT: "%.6g" };
    for (const [name, value] of Object.entries(known)) memory.set(name, value);
    for (const name of ["NR", "FNR", "NF", "RSTART", "RLENGTH"]) memory.set(name, 0);
    for (const [name, value] of io.env) memory.list("ENVIRON").set(name, new Read(value));
    for (const [i, arg] of ["awk", ...args].entries()) memory.list("ARGV").set(String(i), new Read(arg));
    memory.set("ARGC", args.length + 1);
    for (const [name, value] of assignments) memory.set(name, new Read(value));
  }

  /** @returns the exit code */
  *run(): Task<number> {
    const { rules } = this.#program;
    for (const rule of rules) if (rule.when === "BEGIN" && !this.#hasEnded) yield* this.#do(rule);
    const isRead = rules.some(({ when }) => when !== "BEGIN");
    while (isRead && !this.#hasEnded && (yield* this.#next()))
      for (const rule of rules) {
        if (rule.when === "BEGIN" || rule.when === "END" || !(yield* this.#ruleMatches(rule))) continue;
        if ((yield* this.#do(rule)) === "next" || this.#hasEnded) break;
      }
    const exited = this.#hasEnded;
    this.#hasEnded = false;
    this.#ref = undefined;
    // `exit` in BEGIN skips the input, but END rules still run.
    if (isRead || !exited)
      for (const rule of rules) if (rule.when === "END" && !this.#hasEnded) yield* this.#do(rule);
    yield* this.#streams.closeAll();
    return this.#code;
  }

  /** Reads the next record. */
  *#next(): Task<boolean> {
    const row = yield* this.#streams.record();
    if (row === undefined) return false;
    this.#ref = row.ref;
    this.#count();
    this.#memory.line = row.text;
    return true;
  }

  #count(): void {
    for (const name of ["NR", "FNR"]) this.#memory.set(name, numberOf(this.#memory.cell(name).value) + 1);
  }

  *#do({ body }: Rule): Task<Leaving> {
    if (body !== undefined) return yield* this.#run(body);
    this.#io.out(this.#memory.line + this.#memory.text("ORS"), this.#ref);
    return undefined;
  }

  *#ruleMatches(rule: Rule): Task<boolean> {
    const { when } = rule;
    if (when === undefined || typeof when === "string") return true;
    if ("t" in when) return isTrue(yield* this.#value(when));
    const [from, to] = when;
    if (!this.#open.has(rule) && !isTrue(yield* this.#value(from))) return false;
    if (isTrue(yield* this.#value(to))) this.#open.delete(rule);
    else this.#open.add(rule);
    return true;
  }

  *#rest(): Task {
    if (this.#steps < STRETCH) return;
    yield* this.#io.work(this.#steps * 8);
    this.#steps = 0;
  }

  *#run(statement: Statement): Task<Leaving> {
    this.#steps++;
    yield* this.#rest();
    switch (statement.t) {
      case "expression":
        yield* this.#value(statement.of);
        return undefined;
      case "print":
        yield* this.#print(statement);
        return undefined;
      case "block":
        for (const one of statement.body) {
          const left = yield* this.#run(one);
          if (left !== undefined) return left;
        }
        return undefined;
      case "if": {
        const chosen = isTrue(yield* this.#value(statement.test)) ? statement.yes : statement.no;
        return chosen === undefined ? undefined : yield* this.#run(chosen);
      }
      case "loop":
        return yield* this.#loop(statement);
      case "each":
        for (const key of [...this.#memory.list(statement.list).keys()]) {
          this.#memory.set(statement.variable, new Read(key));
          const left = yield* this.#run(statement.body);
          if (left === "break") return undefined;
          if (left !== undefined && left !== "continue") return left;
        }
        return undefined;
      case "delete": {
        const list = this.#memory.list(statement.name);
        if (statement.keys.length === 0) list.clear();
        else list.delete(this.#key(statement.keys));
        return undefined;
      }
      case "leave":
        return statement.how;
      case "return":
        this.#returned = statement.value === undefined ? UNSET : yield* this.#value(statement.value);
        return "return";
      case "exit":
        if (statement.value !== undefined) this.#code = numberOf(yield* this.#value(statement.value)) & 255;
        this.#hasEnded = true;
        return "exit";
    }
  }

  *#loop({ start, test, step, body, bodyFirst }: Extract<Statement, { t: "loop" }>): Task<Leaving> {
    if (start !== undefined) yield* this.#run(start);
    for (
      let first = bodyFirst;
      first || test === undefined || isTrue(yield* this.#value(test));
      first = false
    ) {
      const left = yield* this.#run(body);
      if (left === "break") return undefined;
      if (left !== undefined && left !== "continue") return left;
      if (step !== undefined) yield* this.#run(step);
    }
    return undefined;
  }

  *#print({ args, formatted: isFormatted, to }: Extract<Statement, { t: "print" }>): Task {
    const memory = this.#memory;
    const values: Value[] = [];
    for (const arg of args) values.push(yield* this.#value(arg));
    const format = memory.text("OFMT");
    const plain =
      values.length === 0
        ? memory.line
        : values.map((value) => textOf(value, format)).join(memory.text("OFS"));
    const text = isFormatted ? formatted(values) : plain + memory.text("ORS");
    if (to === undefined) this.#io.out(text, this.#ref);
    else this.#streams.write(to.kind, textOf(yield* this.#value(to.name)), text);
  }

  /** Evaluates an expression that may run commands or user-defined functions. */
  *#value(expression: Expression): Task<Value> {
    return this.#plain(waits(expression, this.#program) ? yield* this.#settled(expression) : expression);
  }

  /** Evaluates the blocking subexpressions, so that the result can be evaluated synchronously. */
  *#settled(expression: Expression): Task<Expression> {
    if (!waits(expression, this.#program)) return expression;
    yield* this.#rest();
    switch (expression.t) {
      case "getline":
        return literal(yield* this.#getline(expression));
      case "call":
        return yield* this.#call(expression);
      case "binary": {
        const { op, left, right } = expression;
        const first = yield* this.#value(left);
        if ((op === "&&" && !isTrue(first)) || (op === "||" && isTrue(first)))
          return literal(Number(op === "||"));
        return { t: "binary", op, left: literal(first), right: yield* this.#settled(right) };
      }
      case "choice":
        return yield* this.#settled(
          isTrue(yield* this.#value(expression.test)) ? expression.yes : expression.no,
        );
      case "unary":
        return { ...expression, of: yield* this.#settled(expression.of) };
      case "assign":
        return {
          ...expression,
          place: (yield* this.#settled(expression.place)) as Place,
          value: yield* this.#settled(expression.value),
        };
      case "change":
        return { ...expression, place: (yield* this.#settled(expression.place)) as Place };
      case "field":
        return { ...expression, of: yield* this.#settled(expression.of) };
      case "item":
      case "in":
        return { ...expression, keys: yield* this.#all(expression.keys) };
      default:
        return expression;
    }
  }

  *#all(expressions: readonly Expression[]): Task<readonly Expression[]> {
    const found: Expression[] = [];
    for (const one of expressions) found.push(yield* this.#settled(one));
    return found;
  }

  *#getline({ into, from, name }: Extract<Expression, { t: "getline" }>): Task<Value> {
    const memory = this.#memory;
    if (from === "") {
      if (into === undefined) return Number(yield* this.#next());
      const row = yield* this.#streams.record();
      if (row === undefined) return 0;
      this.#count();
      this.#write(into, new Read(row.text));
      return 1;
    }
    const line = yield* this.#streams.line(from, name === undefined ? "" : textOf(yield* this.#value(name)));
    if (typeof line === "number") return line;
    if (into === undefined) memory.line = line;
    else this.#write(into, new Read(line));
    return 1;
  }

  /** Calls a user-defined function or a built-in that involves external commands. */
  *#call({ name, args }: Extract<Expression, { t: "call" }>): Task<Expression> {
    const own = this.#program.functions.get(name);
    const settled = yield* this.#all(args);
    if (own === undefined) {
      const text = settled[0] === undefined ? "" : textOf(this.#plain(settled[0]));
      if (name === "system") {
        yield* this.#streams.closeAll();
        return literal(yield* this.#io.run(["sh", "-c", text]));
      }
      if (name === "close") return literal(yield* this.#streams.close(text));
      return { t: "call", name, args: settled };
    }
    if (++this.#depth > MAX_CALL_DEPTH) throw new AwkError("the recursion exceeds Kubarium's depth limit");
    const locals = new Map<string, Cell>();
    for (const [i, param] of own.params.entries()) {
      const arg = settled[i];
      const cell = new Cell(arg?.t === "variable" ? this.#memory.cell(arg.name) : undefined);
      if (arg !== undefined && !(arg.t === "variable" && this.#memory.cell(arg.name).isList))
        cell.value = this.#plain(arg);
      locals.set(param, cell);
    }
    const outer = this.#memory.locals;
    this.#memory.locals = locals;
    this.#returned = UNSET;
    yield* this.#run(own.body);
    this.#memory.locals = outer;
    this.#depth--;
    const value = this.#returned;
    this.#returned = UNSET;
    return literal(value);
  }

  #key(keys: readonly Expression[]): string {
    return keys.map((key) => textOf(this.#plain(key))).join(this.#memory.text("SUBSEP"));
  }

  /** Evaluates a non-blocking expression synchronously. */
  #plain(expression: Expression): Value {
    this.#steps++;
    const memory = this.#memory;
    switch (expression.t) {
      case "value":
        return expression.value;
      case "pattern":
        return Number(memory.pattern(expression.source).test(memory.line));
      case "variable":
      case "field":
      case "item":
        return this.#read(expression);
      case "assign": {
        const operand = this.#plain(expression.value);
        const { op, place } = expression;
        const value =
          op === "=" ? operand : calculated(op.slice(0, -1), numberOf(this.#read(place)), numberOf(operand));
        this.#write(place, value);
        return value;
      }
      case "change": {
        const old = numberOf(this.#read(expression.place));
        this.#write(expression.place, old + expression.by);
        return expression.before ? old + expression.by : old;
      }
      case "choice":
        return this.#plain(isTrue(this.#plain(expression.test)) ? expression.yes : expression.no);
      case "in":
        return Number(memory.list(expression.name).has(this.#key(expression.keys)));
      case "unary": {
        const value = this.#plain(expression.of);
        if (expression.op === "!") return Number(!isTrue(value));
        return numberOf(value) * (expression.op === "-" ? -1 : 1);
      }
      case "binary":
        return this.#binary(expression);
      case "call":
        return this.#known(expression);
      default:
        return UNSET;
    }
  }

  #known({ name, args }: Extract<Expression, { t: "call" }>): Value {
    const call = {
      args,
      memory: this.#memory,
      value: (i: number) => this.#plain(args[i] as Expression),
      write: (place: Place, value: Value) => this.#write(place, value),
    };
    const rng = (): number =>
      this.#io.process.kernel.rng(`awk ${this.#io.process.host.name}`).below(1_000_000) / 1_000_000;
    return FUNCTIONS.get(name)?.(call) ?? (name === "rand" ? rng() : 0);
  }

  #read(place: Place): Value {
    if (place.t === "variable") return this.#memory.cell(place.name).value;
    if (place.t === "field") return new Read(this.#memory.field(Math.trunc(numberOf(this.#plain(place.of)))));
    const list = this.#memory.list(place.name);
    const key = this.#key(place.keys);
    const found = list.get(key);
    if (found === undefined) list.set(key, UNSET);
    return found ?? UNSET;
  }

  #write(place: Place, value: Value): void {
    if (place.t === "variable") this.#memory.set(place.name, value);
    else if (place.t === "item") this.#memory.list(place.name).set(this.#key(place.keys), value);
    else this.#memory.setField(Math.trunc(numberOf(this.#plain(place.of))), textOf(value));
  }

  #binary({ op, left, right }: Extract<Expression, { t: "binary" }>): Value {
    const a = this.#plain(left);
    if (op === "&&") return Number(isTrue(a) && isTrue(this.#plain(right)));
    if (op === "||") return Number(isTrue(a) || isTrue(this.#plain(right)));
    if (op === "~" || op === "!~") {
      const source = right.t === "pattern" ? right.source : textOf(this.#plain(right));
      return Number(this.#memory.pattern(source).test(textOf(a)) === (op === "~"));
    }
    const b = this.#plain(right);
    if (op === " ") return bounded(textOf(a) + textOf(b));
    const holds = COMPARISONS[op];
    if (holds !== undefined) return Number(holds(compared(a, b)));
    // BusyBox awk reports an error instead of returning infinity.
    if ((op === "/" || op === "%") && numberOf(b) === 0 && this.#io.place.system.dialect.busybox)
      throw new AwkError("Division by zero");
    return calculated(op, numberOf(a), numberOf(b));
  }
}

const known = new WeakMap<Expression, boolean>();

/** Whether an expression can block, because it calls a user-defined function or an external command. */
function waits(expression: Expression, program: Program): boolean {
  const before = known.get(expression);
  if (before !== undefined) return before;
  const found =
    expression.t === "getline" ||
    (expression.t === "call" &&
      (program.functions.has(expression.name) || /^(?:system|close)$/.test(expression.name))) ||
    partsOf(expression).some((part) => waits(part, program));
  known.set(expression, found);
  return found;
}

function partsOf(expression: Expression): readonly Expression[] {
  switch (expression.t) {
    case "field":
    case "unary":
      return [expression.of];
    case "item":
    case "in":
      return expression.keys;
    case "binary":
      return [expression.left, expression.right];
    case "change":
      return [expression.place];
    case "assign":
      return [expression.place, expression.value];
    case "choice":
      return [expression.test, expression.yes, expression.no];
    case "call":
      return expression.args;
    default:
      return [];
  }
}
