/** Evaluates Rego by backtracking over all solutions of its rules. */
import { lengthOf, own, spend, withBudget, WorkBudget } from "../../kit/shared";
import { FUNCTIONS, SIGNS } from "./functions";
import { pathOf, type Body, type Line, type Module, type Rule, type Term } from "./syntax";
import { isSame, isTooLarge, partOf, partsOf, RegoSet } from "./values";

/** A linked list of variable bindings, newest first. */
interface Scope {
  readonly name: string;
  /** Undefined while the variable is unbound. */
  readonly value: unknown;
  readonly rest: Scope | undefined;
}
type Known = Scope | undefined;

/** A policy evaluation error. */
export class RegoError extends Error {}
/** Thrown for an unbound variable, which a later expression may bind. */
class Unsafe extends RegoError {}

/** Maximum evaluation steps per query. */
const MAX_STEPS = 200_000;
const DEEPEST = 100;
const MAX_WORK = 50_000_000;
/** The budget cost of trying one element of a collection. */
const TRY = 150;

const cancelled = (): RegoError => new RegoError("eval_cancel_error: caller cancelled query execution");

const isBound = (scope: Known, name: string): boolean => find(scope, name)?.value !== undefined;

function find(scope: Known, name: string): Known {
  let at = scope;
  while (at !== undefined && at.name !== name) at = at.rest;
  return at;
}

const bind = (scope: Known, name: string, value: unknown): Scope => ({ name, value, rest: scope });

function made<T>(value: T): T {
  if (isTooLarge(value)) throw new RegoError("eval_cancel_error: Kubarium makes no values as large as this");
  return value;
}

/** Evaluates rules against one input. */
export class Policy {
  readonly #modules: ReadonlyMap<string, Module>;
  readonly #input: unknown;
  readonly #data: unknown;
  /** Cached values of rules without parameters. */
  readonly #values = new Map<Rule, unknown>();
  readonly #budget = new WorkBudget(MAX_WORK, cancelled);
  #steps = 0;
  #depth = 0;

  /** @param data the base documents under `data` */
  constructor(modules: readonly Module[], input: unknown, data: unknown) {
    this.#modules = new Map(modules.map((module) => [module.name, module]));
    this.#input = input;
    this.#data = data;
  }

  /** Returns a rule's value, or undefined if the rule is not satisfied. */
  evaluateRule(module: string, rule: string): unknown {
    const found = this.#modules.get(module);
    try {
      return found === undefined ? undefined : withBudget(this.#budget, () => this.#valueOf(found, rule));
    } catch (e) {
      // Long rules that call each other can overflow the stack even within the individual limits.
      if (e instanceof RangeError) throw new RegoError("eval_cancel_error: these rules go too deep");
      throw e;
    }
  }

  #valueOf(module: Module, name: string): unknown {
    const rules = module.rules.get(name) ?? [];
    const [first] = rules;
    if (first === undefined || first.params !== undefined) return undefined;
    if (this.#values.has(first)) return this.#values.get(first);
    this.#deeper();
    const value = first.key === undefined ? this.#single(module, rules) : this.#collected(module, rules);
    this.#depth--;
    this.#values.set(first, value);
    return value;
  }

  #deeper(): void {
    if (++this.#depth > DEEPEST)
      throw new RegoError("rego_recursion_error: rules call each other without end");
  }

  #single(module: Module, rules: readonly Rule[]): unknown {
    for (const rule of rules) {
      const found = rule.isDefault ? undefined : this.#first(module, rule, undefined);
      if (found !== undefined) return found;
    }
    const usual = rules.find(({ isDefault }) => isDefault);
    return usual && this.#first(module, usual, undefined);
  }

  /** The value of a rule or of its `else` branch. */
  #first(module: Module, rule: Rule, scope: Known): unknown {
    for (const inner of this.#solve(module, rule.body, scope)) {
      if (rule.value === undefined) return true;
      for (const [value] of this.#terms(module, rule.value, inner)) return value;
    }
    return rule.otherwise && this.#first(module, rule.otherwise, scope);
  }

  #collected(module: Module, rules: readonly Rule[]): unknown {
    const entries: (readonly [unknown, unknown])[] = [];
    for (const { key, value, body } of rules)
      for (const scope of key === undefined ? [] : this.#solve(module, body, undefined))
        for (const [at, inner] of key === undefined ? [] : this.#terms(module, key, scope))
          for (const [found] of value === undefined ? [[at]] : this.#terms(module, value, inner))
            entries.push([at, found]);
    made(entries);
    if (rules.some(({ value }) => value !== undefined)) return Object.fromEntries(entries);
    return new RegoSet(entries.map(([at]) => at));
  }

  /** Yields every solution of a body. @param waiting the number of deferred expressions */
  *#solve(module: Module, lines: Body, scope: Known, waiting = 0): Generator<Known> {
    const [line, ...rest] = lines;
    if (line === undefined) {
      yield scope;
      return;
    }
    const ways = this.#ways(module, line, scope);
    let way: IteratorResult<Known, void>;
    try {
      way = ways.next();
    } catch (e) {
      // An expression may use a variable that a later one binds.
      if (!(e instanceof Unsafe) || waiting >= rest.length) throw e;
      yield* this.#solve(module, [...rest, line], scope, waiting + 1);
      return;
    }
    for (; way.done !== true; way = ways.next()) yield* this.#solve(module, rest, way.value);
  }

  *#ways(module: Module, line: Line, scope: Known): Generator<Known> {
    if (++this.#steps > MAX_STEPS) throw cancelled();
    switch (line.kind) {
      case "some":
        yield line.names.reduce((inner, name) => bind(inner, name, undefined), scope);
        return;
      case "not":
        yield* this.#denied(module, line.term, scope);
        return;
      case "every": {
        const { key, value, of, body } = line;
        for (const [all] of this.#terms(module, of, scope)) {
          const isTrue = [...partsOf(all)].every(([at, part]) => {
            const [withKey] = key === undefined ? [scope] : this.#match(module, key, at, scope, true);
            const [inner] = this.#match(module, value, part, withKey, true);
            return this.#holds(module, body, inner);
          });
          if (isTrue) yield scope;
        }
        return;
      }
      case "holds":
        for (const [value, inner] of this.#terms(module, line.term, scope)) if (value !== false) yield inner;
    }
  }

  /** Function arguments must be defined even under `not`, because OPA evaluates them first. */
  *#denied(module: Module, term: Term, scope: Known): Generator<Known> {
    const args = argumentsOf(term);
    if (args === undefined) {
      if (!this.#holds(module, [{ kind: "holds", term }], scope)) yield scope;
      return;
    }
    for (const [values] of this.#all(module, args, scope)) {
      const value = term.kind === "call" ? this.#call(module, term.name, values) : signed(term, values);
      if (value === undefined || value === false) yield scope;
    }
  }

  #holds(module: Module, body: Body, scope: Known): boolean {
    return this.#solve(module, body, scope).next().done !== true;
  }

  /** Yields each value of a term with the resulting bindings. */
  *#terms(module: Module, term: Term, scope: Known): Generator<readonly [unknown, Known]> {
    switch (term.kind) {
      case "value":
        yield [term.value, scope];
        return;
      case "name": {
        const value = this.#named(module, term.name, scope);
        if (value !== undefined) yield [value, scope];
        return;
      }
      case "part": {
        const direct = this.#direct(module, term, scope);
        if (direct !== undefined) {
          if (direct.value !== undefined) yield [direct.value, scope];
          return;
        }
        for (const [whole, outer] of this.#terms(module, term.of, scope))
          yield* this.#parts(module, whole, term.at, outer);
        return;
      }
      case "call":
        for (const [args, inner] of this.#all(module, term.args, scope)) {
          const value = this.#call(module, term.name, args);
          if (value !== undefined) yield [value, inner];
        }
        return;
      case "pair":
        yield* this.#pair(module, term, scope);
        return;
      case "array":
      case "set":
        for (const [items, inner] of this.#all(module, term.items, scope))
          yield [term.kind === "set" ? new RegoSet(made(items)) : made(items), inner];
        return;
      case "object": {
        const keys = term.entries.map(([key]) => key);
        for (const [names, outer] of this.#all(module, keys, scope))
          for (const [values, inner] of this.#all(
            module,
            term.entries.map(([, value]) => value),
            outer,
          ))
            yield [made(Object.fromEntries(names.map((name, i) => [String(name), values[i]]))), inner];
        return;
      }
      case "each":
        yield [this.#each(module, term, scope), scope];
    }
  }

  #each(module: Module, { makes, key, value, body }: Extract<Term, { kind: "each" }>, scope: Known): unknown {
    const found: (readonly [unknown, unknown])[] = [];
    for (const inner of this.#solve(module, body, scope))
      for (const [at, outer] of key === undefined
        ? [[undefined, inner] as const]
        : this.#terms(module, key, inner))
        for (const [part] of this.#terms(module, value, outer)) found.push([at, part]);
    made(found);
    if (makes === "object") return Object.fromEntries(found);
    const parts = found.map(([, part]) => part);
    return makes === "set" ? new RegoSet(parts) : parts;
  }

  *#parts(module: Module, whole: unknown, at: Term, scope: Known): Generator<readonly [unknown, Known]> {
    if (at.kind === "value" || (at.kind === "name" && isBound(scope, at.name))) {
      const key = at.kind === "value" ? at.value : find(scope, at.name)?.value;
      const value = partOf(whole, key);
      if (value !== undefined) yield [value, scope];
      return;
    }
    for (const [key, part] of partsOf(whole)) {
      spend(TRY);
      for (const inner of this.#match(module, at, key, scope, false)) yield [part, inner];
    }
  }

  /** Yields every combination of the terms' values. */
  *#all(
    module: Module,
    terms: readonly Term[],
    scope: Known,
  ): Generator<readonly [readonly unknown[], Known]> {
    const [first, ...rest] = terms;
    if (first === undefined) {
      yield [[], scope];
      return;
    }
    for (const [value, outer] of this.#terms(module, first, scope))
      for (const [others, inner] of this.#all(module, rest, outer)) yield [[value, ...others], inner];
  }

  *#pair(
    module: Module,
    pair: Extract<Term, { kind: "pair" }>,
    scope: Known,
  ): Generator<readonly [unknown, Known]> {
    const { sign, left, right } = pair;
    if (sign === ":=" || sign === "=") {
      const isPattern = sign === ":=" || this.#isOpen(module, left, scope);
      const [pattern, from] = isPattern ? [left, right] : [right, left];
      for (const [value, outer] of this.#terms(module, from, scope))
        for (const inner of this.#match(module, pattern, value, outer, sign === ":=")) yield [true, inner];
      return;
    }
    for (const [values, inner] of this.#all(module, [left, right], scope)) {
      const value = signed(pair, values);
      if (value !== undefined) yield [value, inner];
    }
  }

  /** Whether a term contains an unbound variable. */
  #isOpen(module: Module, term: Term, scope: Known): boolean {
    if (term.kind === "name") return !isBound(scope, term.name) && !this.#isGlobal(module, term.name, scope);
    if (term.kind === "array") return term.items.some((item) => this.#isOpen(module, item, scope));
    return term.kind === "object" && term.entries.some(([, value]) => this.#isOpen(module, value, scope));
  }

  /** Unifies a pattern with a value and yields the bindings. @param isNew whether the pattern declares new variables */
  *#match(module: Module, pattern: Term, value: unknown, scope: Known, isNew: boolean): Generator<Known> {
    if (pattern.kind === "name" && (isNew || this.#isOpen(module, pattern, scope))) {
      yield bind(scope, pattern.name, value);
      return;
    }
    const parts: readonly (readonly [unknown, Term])[] | undefined =
      pattern.kind === "array"
        ? [...pattern.items.entries()]
        : pattern.kind === "object"
          ? pattern.entries.map(([key, part]) => [key.kind === "value" ? key.value : undefined, part])
          : undefined;
    if (parts === undefined) {
      for (const [wanted, inner] of this.#terms(module, pattern, scope))
        if (isSame(wanted, value)) yield inner;
      return;
    }
    if (Array.isArray(value) !== (pattern.kind === "array") || [...partsOf(value)].length !== parts.length)
      return;
    let scopes: readonly Known[] = [scope];
    for (const [key, part] of parts) {
      const found = partOf(value, key);
      if (found === undefined) return;
      scopes = scopes.flatMap((outer) => [...this.#match(module, part, found, outer, isNew)]);
    }
    yield* scopes;
  }

  #isGlobal(module: Module, name: string, scope: Known): boolean {
    // `some x` shadows the outer x.
    if (find(scope, name) !== undefined) return false;
    return name === "input" || name === "data" || module.rules.has(name) || module.imports.has(name);
  }

  #named(module: Module, name: string, scope: Known): unknown {
    const known = find(scope, name);
    if (known?.value !== undefined) return known.value;
    if (known === undefined) {
      if (name === "input") return this.#input;
      if (name === "data") return this.#data;
      if (module.rules.has(name)) return this.#valueOf(module, name);
      const path = module.imports.get(name);
      if (path !== undefined) return (this.#far(path) ?? this.#stored(path)).value;
    }
    throw new Unsafe(`rego_unsafe_var_error: var ${name} is unsafe`);
  }

  /** Resolves a path such as `data.lib.rule` or `input.parameters`. Returns undefined if no module or value matches. */
  #far(path: string): { readonly value: unknown } | undefined {
    const [root, ...parts] = path.split(".");
    if (root === "input") return { value: parts.reduce(partOf, this.#input) };
    const [found, rule] = this.#moduleAt(parts);
    return found?.rules.has(rule) === true ? { value: this.#valueOf(found, rule) } : undefined;
  }

  #stored(path: string): { readonly value: unknown } {
    return { value: path.split(".").slice(1).reduce(partOf, this.#data) };
  }

  #moduleAt(parts: readonly string[]): readonly [Module | undefined, string] {
    return [this.#modules.get(parts.slice(0, -1).join(".")), parts.at(-1) ?? ""];
  }

  /** Resolves a rule in another module by its full path or import alias. */
  #direct(module: Module, term: Term, scope: Known): { readonly value: unknown } | undefined {
    const path = pathOf(term);
    if (path === undefined || find(scope, path[0] ?? "") !== undefined) return undefined;
    const far = this.#long(module, path.join("."));
    return far.startsWith("data.") ? this.#far(far) : undefined;
  }

  #long(module: Module, name: string): string {
    const [first = "", ...rest] = name.split(".");
    const path = module.imports.get(first);
    return path === undefined ? name : [path, ...rest].join(".");
  }

  #call(module: Module, name: string, args: readonly unknown[]): unknown {
    const far = this.#long(module, name);
    const [home, rule] = far.startsWith("data.") ? this.#moduleAt(far.split(".").slice(1)) : [module, name];
    const rules = home?.rules.get(rule);
    if (home === undefined || rules === undefined) {
      const known = own(FUNCTIONS, name);
      if (known === undefined) throw new RegoError(`rego_type_error: undefined function ${name}`);
      for (const arg of args) spend(4 * lengthOf(arg));
      return made(known(...args));
    }
    this.#deeper();
    let usual: unknown;
    try {
      for (const one of rules) {
        const params: Term = { kind: "array", items: one.params ?? [] };
        for (const scope of this.#match(home, params, args, undefined, false)) {
          const value = this.#first(home, one, scope);
          if (value !== undefined && !one.isDefault) return value;
          usual ??= value;
        }
      }
    } finally {
      this.#depth--;
    }
    return usual;
  }
}

/** The arguments of a function call or operator. */
function argumentsOf(term: Term): readonly Term[] | undefined {
  if (term.kind === "call") return term.args;
  return term.kind === "pair" && !["=", ":=", "=="].includes(term.sign) ? [term.left, term.right] : undefined;
}

const signed = (term: Term, values: readonly unknown[]): unknown =>
  term.kind === "pair" ? own(SIGNS, term.sign)?.(...values) : undefined;
