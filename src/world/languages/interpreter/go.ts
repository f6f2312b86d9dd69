/** Interprets small Go programs, with the packages that a basic server needs. Types are skipped. */
import { plain, TEXT } from "../../kit/responses";
import { slashed } from "../../kit/log-formats";
import type { ProgramResponse, ProgramRequest } from "../../kit/runtime";
import { baseName, own } from "../../kit/shared";
import { Expressions, functionOf, inOrder, scoped, type Code, type Statement } from "./expressions";
import { branching, counted, doing, endless, FOREVER, LOAD, loading, naming, NOTHING } from "./statements";
import { Tokens } from "./tokens";
import {
  UNSUPPORTED,
  bounded,
  filled,
  invoke,
  isList,
  joined,
  textOf,
  thing,
  Thing,
  type Act,
  type Value,
} from "./values";
import { Exit, SERVES, type ProgramEnvironment } from "./environment";

class Go {
  readonly #tokens: Tokens;
  readonly #expressions: Expressions;

  constructor(source: string) {
    const tokens = new Tokens(source, false);
    this.#tokens = tokens;
    this.#expressions = new Expressions(tokens, undefined, () => {
      // Treat `[]byte(text)` as an ordinary call.
      if (tokens.sees("[") && tokens.sees("byte", 2)) for (const sign of "[]") tokens.needs(sign);
      return tokens.takes("func") ? this.#function() : undefined;
    });
  }

  all(): Statement {
    const tokens = this.#tokens;
    tokens.needs("package");
    tokens.needs("main");
    const all: Statement[] = [];
    while (tokens.ahead().kind !== "end") {
      if (tokens.takes("import")) all.push(this.#group(() => this.#import()));
      else all.push(tokens.takes("func") ? naming(tokens.take("name"), this.#function()) : this.#statement());
    }
    return inOrder([...all, doing((scope) => invoke(scope.get("main"), []))]);
  }

  #import(): Statement {
    const name = this.#tokens.take("text");
    return naming(baseName(name), loading(name));
  }

  /** Parses a single declaration or a parenthesized group. */
  #group(read: () => Statement): Statement {
    if (!this.#tokens.takes("(")) return read();
    const all: Statement[] = [];
    while (!this.#tokens.takes(")")) if (!this.#tokens.takes(";")) all.push(read());
    return inOrder(all);
  }

  #function(): Code {
    const tokens = this.#tokens;
    tokens.needs("(");
    const parameters = tokens.list(")", () => {
      const name = tokens.take("name");
      while (!tokens.sees(",") && !tokens.sees(")")) tokens.take();
      return { name };
    });
    while (!tokens.sees("{")) tokens.take();
    return functionOf(parameters, this.#statement());
  }

  #statement(): Statement {
    return this.#tokens.nested(() => this.#bare());
  }

  #bare(): Statement {
    const tokens = this.#tokens;
    if (tokens.takes(";")) return NOTHING;
    if (tokens.takes("{")) {
      const all: Statement[] = [];
      while (!tokens.takes("}")) all.push(this.#statement());
      return scoped(inOrder(all));
    }
    if (tokens.takes("var") || tokens.takes("const")) return this.#group(() => this.#declaration());
    if (tokens.takes("return")) {
      const result = tokens.sees("}") ? undefined : this.#expressions.read();
      return (scope) => ({ value: result?.(scope) });
    }
    if (tokens.takes("for")) return tokens.sees("{") ? endless(this.#statement()) : this.#counted();
    if (!tokens.takes("if")) return this.#short() ?? doing(this.#expressions.read());
    const first = this.#short();
    if (first !== undefined) tokens.needs(";");
    const test = this.#expressions.read();
    const rest = branching(test, this.#statement(), tokens.takes("else") ? this.#statement() : NOTHING);
    return scoped(inOrder([first ?? NOTHING, rest]));
  }

  /** `for i := 0; i < 10; i++ { … }` */
  #counted(): Statement {
    const first = this.#short() ?? NOTHING;
    this.#tokens.needs(";");
    const test = this.#expressions.read();
    this.#tokens.needs(";");
    return counted(first, test, this.#expressions.read(), this.#statement());
  }

  #declaration(): Statement {
    const tokens = this.#tokens;
    const name = tokens.take("name");
    const type = tokens.sees("=") ? "" : tokens.take("name");
    if (tokens.takes("=")) return naming(name, this.#expressions.read());
    if (type !== "string" && type !== "int") throw UNSUPPORTED;
    return naming(name, () => (type === "int" ? 0 : ""));
  }

  /** Parses `name := …` or `name, err := …`, if present. */
  #short(): Statement | undefined {
    const tokens = this.#tokens;
    const count = tokens.sees(",", 1) ? 2 : 1;
    if (!tokens.sees(":", 2 * count - 1)) return undefined;
    const names = tokens.list(":", () => tokens.take("name"));
    tokens.needs("=");
    const code = this.#expressions.read();
    return doing((scope) => {
      const value = code(scope);
      const values = count > 1 && isList(value) ? value : [value];
      for (const [i, name] of names.entries()) scope.names.set(name, values[i]);
    });
  }
}

/** @throws UNSUPPORTED if the program is outside the supported subset */
export const readGo = (source: string): Statement => new Go(source).all();

/**
 * Builds a family of functions like `Print`, `Println` and `Printf`. The sink receives the text and the first argument.
 */
function printers(
  name: string,
  skipped: number,
  take: (text: string, first: Value) => Value,
): Record<string, Act> {
  const texts = (args: readonly Value[]): readonly string[] => args.slice(skipped).map((one) => textOf(one));
  return {
    [name]: (args) => take(joined(texts(args), ""), args[0]),
    [`${name}ln`]: (args) => take(`${joined(texts(args), " ")}\n`, args[0]),
    [`${name}f`](args) {
      const [format = "", ...rest] = texts(args);
      const text = filled(format.replaceAll("%v", "%s").replaceAll("%q", '"%s"'), rest, false);
      if (rest.length > 0) throw UNSUPPORTED;
      return take(text, args[0]);
    },
  };
}

const write = (text: string, to: Value): Value =>
  invoke(to instanceof Thing ? to.fields.get("Write") : to, [text]);

function handle(routes: ReadonlyMap<string, Value>, asked: ProgramRequest): ProgramResponse {
  const { path, method, headers: sent, query } = asked;
  // The longest pattern wins. A trailing slash matches the whole subtree.
  const [pattern] = [...routes.keys()]
    .filter((one) => (one.endsWith("/") ? path.startsWith(one) : path === one))
    .toSorted((a, b) => b.length - a.length);
  if (pattern === undefined) return plain("404 page not found\n", 404);
  const headers: Record<string, string> = { ...TEXT };
  const made = { status: 200, body: "" };
  const response = thing({
    Write: ([text]) => void (made.body = bounded(made.body + textOf(text))),
    WriteHeader: ([code]) => void (made.status = Number(textOf(code))),
    Header: () =>
      thing({ Set: ([name, value]) => void (headers[textOf(name).toLowerCase()] = textOf(value)) }),
  });
  const URL = thing({ Path: path, Query: () => thing({ Get: ([name]) => own(query, textOf(name)) ?? "" }) });
  const request = thing({ URL, Method: method, Host: sent["host"] ?? "", RemoteAddr: `${asked.ip}:0` });
  invoke(routes.get(pattern), [response, request]);
  return { ...made, headers };
}

function http(world: ProgramEnvironment): Thing {
  const routes = new Map<string, Value>();
  const HandleFunc: Act = ([path, handler]) => {
    if (!/^\/[^{]*$/.test(textOf(path))) throw UNSUPPORTED;
    return void routes.set(textOf(path), handler);
  };
  return thing({
    HandleFunc,
    NewServeMux: () => thing({ HandleFunc }),
    StatusOK: 200,
    StatusNotFound: 404,
    StatusInternalServerError: 500,
    StatusServiceUnavailable: 503,
    ListenAndServe([address]) {
      const [host, port] = textOf(address).split(":");
      world.listen(port, host, (asked) => handle(routes, asked));
      throw SERVES;
    },
  });
}

function packageOf(world: ProgramEnvironment, name: string): Thing {
  const log = (text: string): Value =>
    world.printLine(`${slashed(world.call.process.wallTime)} ${text.replace(/\n$/, "")}`);
  const exit = (code: Value): never => {
    throw new Exit(code);
  };
  const packages: Readonly<Record<string, () => Thing>> = {
    fmt: () =>
      thing({
        ...printers("Print", 0, (text) => (world.out(text), null)),
        ...printers("Sprint", 0, (text) => text),
        ...printers("Fprint", 1, write),
      }),
    log: () =>
      // stdout and stderr both go to the container's log.
      thing({
        SetOutput: () => null,
        ...printers("Print", 0, log),
        ...printers("Fatal", 0, (text) => log(text) ?? exit(1)),
      }),
    io: () => thing({ WriteString: ([to, text]) => write(textOf(text), to) }),
    os: () =>
      thing({
        Getenv: ([key]) => world.call.variables.get(textOf(key)) ?? "",
        Hostname: () => [world.hostname, null],
        Stdout: thing({ Write: ([text]) => (world.out(textOf(text)), null) }),
        Exit: ([code]) => exit(code),
      }),
    "net/http": () => http(world),
    // Durations are represented in seconds.
    time: () =>
      thing({ Millisecond: 0.001, Second: 1, Minute: 60, Sleep: ([seconds]) => world.sleep(seconds) }),
    "math/rand": () =>
      thing({
        Intn([bound]) {
          if (typeof bound !== "number" || !(bound >= 1 && bound < 0x8000_0000)) throw UNSUPPORTED;
          return world.call.process.kernel.rng("programs").below(Math.floor(bound));
        },
      }),
  };
  const make = own(packages, name);
  if (make === undefined) throw UNSUPPORTED;
  return make();
}

/** The predeclared identifiers. */
export const goNames = (world: ProgramEnvironment): Thing =>
  thing({
    true: true,
    false: false,
    nil: null,
    byte: ([text]) => text,
    [FOREVER]: ([body]) => world.forever(body),
    [LOAD]: ([name]) => packageOf(world, textOf(name)),
  });
