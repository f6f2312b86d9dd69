/** The subset of JavaScript and Python statements that small servers use. */
import { FileError } from "../../kit/shell";
import { Expressions, functionOf, inOrder, scoped, type Code, type Statement } from "./expressions";
import { Tokens } from "./tokens";
import {
  action,
  UNSUPPORTED,
  fieldOf,
  invoke,
  isList,
  isTrue,
  Raised,
  Scope,
  textOf,
  thing,
  Thing,
  type Value,
} from "./values";

/** The global name of the module loader. */
export const LOAD = "require";
/** The global name of the infinite-loop runner. */
export const FOREVER = "while True";

export const NOTHING: Statement = () => undefined;
export const doing =
  (code: (scope: Scope) => unknown): Statement =>
  (scope) =>
    void code(scope);
export const naming = (name: string, code: Code): Statement =>
  doing((scope) => scope.names.set(name, code(scope)));
export const loading =
  (name: string): Code =>
  (scope) =>
    invoke(scope.get(LOAD), [name]);
export const branching =
  (test: Code, yes: Statement, no: Statement): Statement =>
  (scope) =>
    (isTrue(test(scope)) ? yes : no)(scope);

export function endless(body: Statement): Statement {
  const turn = (scope: Scope): undefined => {
    if (body(scope) !== undefined) throw UNSUPPORTED;
  };
  return doing((scope) => invoke(scope.get(FOREVER), [action(() => turn(scope))]));
}

export const counted = (first: Statement, test: Code, step: Code, body: Statement): Statement =>
  scoped((scope) => {
    for (first(scope); isTrue(test(scope)); step(scope)) {
      if (--scope.effort.left < 0) throw UNSUPPORTED;
      const returned = body(scope);
      if (returned !== undefined) return returned;
    }
    return undefined;
  });

/** Python exception base classes. */
const WIDE = /^(?:(?:Base)?Exception|(?:Lookup|Arithmetic|OS|IO)Error)$/;

/** Only file errors and Python exceptions can be caught. @param named the tokens after `except` */
const trying =
  (body: Statement, instead: Statement, named: readonly string[] = []): Statement =>
  (scope) => {
    try {
      return body(scope);
    } catch (e) {
      const isMeant =
        e instanceof Raised &&
        (named.length === 0 ||
          named.some((one) => WIDE.test(one) || e.message.split(":")[0]?.split(".").at(-1) === one));
      if (!(e instanceof FileError || isMeant)) throw e;
      return instead(scope);
    }
  };

class JavaScript {
  readonly #tokens: Tokens;
  readonly #expressions: Expressions;

  constructor(source: string) {
    this.#tokens = new Tokens(source, false);
    this.#expressions = new Expressions(this.#tokens, () => this.#statement());
  }

  /** Parses statements up to `}` or the end of input. Functions are hoisted. */
  all(isInner = false): Statement {
    const tokens = this.#tokens;
    const [functions, others]: [Statement[], Statement[]] = [[], []];
    while (isInner ? !tokens.takes("}") : tokens.ahead().kind !== "end") {
      const at = Number(tokens.sees("async"));
      if (tokens.sees("function", at))
        functions.push(naming(tokens.ahead(at + 1).text, this.#expressions.read()));
      else others.push(this.#statement());
    }
    return inOrder([...functions, ...others]);
  }

  #statement(): Statement {
    const made = this.#tokens.nested(() => this.#bare());
    this.#tokens.takes(";");
    return made;
  }

  #bare(): Statement {
    const tokens = this.#tokens;
    if (tokens.sees(";")) return NOTHING;
    if (tokens.takes("{")) return scoped(this.all(true));
    if (tokens.takes("if")) {
      tokens.needs("(");
      const test = this.#expressions.read();
      tokens.needs(")");
      return branching(test, this.#statement(), tokens.takes("else") ? this.#statement() : NOTHING);
    }
    if (tokens.takes("while")) {
      for (const word of ["(", "true", ")"]) tokens.needs(word);
      return endless(this.#statement());
    }
    if (tokens.takes("for")) {
      tokens.needs("(");
      const [first, test] = [this.#statement(), this.#expressions.read()];
      tokens.needs(";");
      const step = this.#expressions.read();
      tokens.needs(")");
      return counted(first, test, step, this.#statement());
    }
    if (tokens.takes("try")) {
      const body = this.#statement();
      tokens.needs("catch");
      if (tokens.sees("(")) this.#expressions.parameters();
      return trying(body, this.#statement());
    }
    if (tokens.takes("return")) {
      const result = tokens.sees(";") || tokens.sees("}") ? undefined : this.#expressions.read();
      return (scope) => ({ value: result?.(scope) });
    }
    if (tokens.takes("import")) {
      if (tokens.takes("*")) tokens.needs("as");
      const bind = this.#pattern();
      tokens.needs("from");
      return bind(loading(tokens.take("text")));
    }
    if (!["var", "let", "const"].some((word) => tokens.takes(word))) return doing(this.#expressions.read());
    const all: Statement[] = [];
    do all.push(this.#pattern()(tokens.takes("=") ? this.#expressions.read() : () => undefined));
    while (tokens.takes(","));
    return inOrder(all);
  }

  /** `name` or `{ one, other }`. */
  #pattern(): (code: Code) => Statement {
    const tokens = this.#tokens;
    if (!tokens.takes("{")) {
      const name = tokens.take("name");
      return (code) => naming(name, code);
    }
    const names = tokens.list("}", () => tokens.take("name"));
    return (code) => inOrder(names.map((name) => naming(name, (scope) => fieldOf(code(scope), name, false))));
  }
}

/** Unmodeled names can be imported. Only using them is unsupported. */
function partOf(module: Value, name: string): Value {
  return module instanceof Thing && module.fields.has(name) ? module.fields.get(name) : thing({});
}

class Python {
  readonly #tokens: Tokens;
  readonly #expressions: Expressions;

  constructor(source: string) {
    this.#tokens = new Tokens(`\n${source}`, true);
    this.#expressions = new Expressions(this.#tokens);
  }

  all(): Statement {
    const made = this.#lines("");
    if (this.#tokens.ahead().kind !== "end") throw UNSUPPORTED;
    return made;
  }

  #isAt(indentation: string): boolean {
    const { kind, text } = this.#tokens.ahead();
    return kind === "line" && text === indentation;
  }

  #lines(indentation: string): Statement {
    const all: Statement[] = [];
    while (this.#isAt(indentation)) {
      this.#tokens.take();
      do all.push(this.#tokens.nested(() => this.#statement(indentation)));
      while (this.#tokens.takes(";"));
    }
    return inOrder(all);
  }

  /** Parses the suite after a colon. */
  #suite(indentation: string): Statement {
    this.#tokens.needs(":");
    const { kind, text } = this.#tokens.ahead();
    if (kind !== "line") return this.#tokens.nested(() => this.#statement(indentation));
    if (text.length <= indentation.length) throw UNSUPPORTED;
    return this.#lines(text);
  }

  /** Whether the next line continues the statement with this keyword. */
  #goesOn(indentation: string, word: string): boolean {
    if (!this.#isAt(indentation) || !this.#tokens.sees(word, 1)) return false;
    this.#tokens.take();
    return this.#tokens.takes(word);
  }

  #if(indentation: string): Statement {
    const test = this.#expressions.read();
    const yes = this.#suite(indentation);
    if (this.#goesOn(indentation, "elif"))
      return branching(
        test,
        yes,
        this.#tokens.nested(() => this.#if(indentation)),
      );
    return branching(test, yes, this.#goesOn(indentation, "else") ? this.#suite(indentation) : NOTHING);
  }

  #statement(indentation: string): Statement {
    const tokens = this.#tokens;
    if (tokens.takes("pass")) return NOTHING;
    if (tokens.takes("if")) return this.#if(indentation);
    if (tokens.sees("@") || tokens.sees("def") || tokens.sees("async")) return this.#definition(indentation);
    if (tokens.takes("class")) return this.#class(indentation);
    if (tokens.sees("import") || tokens.sees("from")) return this.#import();
    if (tokens.takes("for")) return this.#for(indentation);
    if (tokens.takes("while")) {
      tokens.needs("True");
      return endless(this.#suite(indentation));
    }
    if (tokens.takes("raise")) return this.#raise();
    if (tokens.takes("global")) {
      const names = this.#several(() => tokens.take("name"));
      return doing((scope) => names.map((name) => scope.shared.add(name)));
    }
    if (tokens.takes("try")) {
      const body = this.#suite(indentation);
      if (!this.#goesOn(indentation, "except")) throw UNSUPPORTED;
      const named: string[] = [];
      while (!tokens.sees(":")) named.push(tokens.take());
      return trying(body, this.#suite(indentation), named);
    }
    if (tokens.takes("with")) {
      const made = this.#expressions.read();
      tokens.needs("as");
      return inOrder([naming(tokens.take("name"), made), this.#suite(indentation)]);
    }
    if (!tokens.takes("return")) return doing(this.#expressions.read());
    const all = /line|end/.test(tokens.ahead().kind) ? [] : this.#several(() => this.#expressions.read());
    return (scope) => ({ value: all.length > 1 ? all.map((one) => one(scope)) : all[0]?.(scope) });
  }

  #raise(): Statement {
    const tokens = this.#tokens;
    const name = this.#dotted();
    const [said] = tokens.takes("(") ? tokens.list(")", () => this.#expressions.read()) : [];
    if (name === "SystemExit")
      return doing((scope) => invoke(fieldOf(loading("sys")(scope), "exit", true), [said?.(scope)]));
    return (scope) => {
      throw new Raised(said === undefined ? name : `${name}: ${textOf(said(scope), true)}`);
    };
  }

  #for(indentation: string): Statement {
    const name = this.#tokens.take("name");
    this.#tokens.needs("in");
    const list = this.#expressions.read();
    const body = this.#suite(indentation);
    return (scope) => {
      const all = list(scope);
      if (!isList(all) || (scope.effort.left -= all.length) < 0) throw UNSUPPORTED;
      for (const one of all) {
        scope.names.set(name, one);
        const returned = body(scope);
        if (returned !== undefined) return returned;
      }
      return undefined;
    };
  }

  #several<T>(read: () => T): readonly T[] {
    const all = [read()];
    while (this.#tokens.takes(",")) all.push(read());
    return all;
  }

  #definition(indentation: string): Statement {
    const tokens = this.#tokens;
    const decorators: Code[] = [];
    for (; tokens.takes("@"); tokens.take("line")) decorators.push(this.#expressions.read());
    tokens.takes("async");
    tokens.needs("def");
    const name = tokens.take("name");
    const parameters = this.#expressions.parameters();
    if (tokens.takes("->")) tokens.take("name");
    const made = functionOf(parameters, this.#suite(indentation));
    return naming(name, (scope) =>
      decorators.reduceRight((inner, one) => invoke(one(scope), [inner]), made(scope)),
    );
  }

  /** A class is represented by its methods. Only servers instantiate classes. */
  #class(indentation: string): Statement {
    const tokens = this.#tokens;
    const name = tokens.take("name");
    const bases = tokens.takes("(") ? tokens.list(")", () => this.#expressions.read()) : [];
    const body = this.#suite(indentation);
    return naming(name, (outer): Value => {
      const scope = new Scope(outer);
      for (const base of bases) base(outer);
      body(scope);
      return new Thing(scope.names, false);
    });
  }

  #dotted(): string {
    let name = this.#tokens.take("name");
    while (this.#tokens.takes(".")) name += `.${this.#tokens.take("name")}`;
    return name;
  }

  #import(): Statement {
    const tokens = this.#tokens;
    const from = tokens.takes("from") ? this.#dotted() : undefined;
    tokens.needs("import");
    if (tokens.takes("*")) return NOTHING;
    const one = (): Statement => {
      const name = this.#dotted();
      const isRenamed = tokens.takes("as");
      const [top = ""] = name.split(".");
      const [head = "", ...path] = (from === undefined ? (isRenamed ? name : top) : `${from}.${name}`).split(
        ".",
      );
      return naming(isRenamed ? tokens.take("name") : top, (scope) =>
        path.reduce(partOf, loading(head)(scope)),
      );
    };
    return inOrder(this.#several(one));
  }
}

/** @throws UNSUPPORTED if the program is outside the supported subset */
export const readProgram = (source: string, isPython: boolean): Statement =>
  (isPython ? new Python(source) : new JavaScript(source)).all();
