/** The language-independent environment of an interpreted program: files, a clock and a port with routes. */
import { formatTime } from "../../kit/api";
import { SECOND, type Micros } from "../../kit/kernel";
import { hostnameOf, type ProgramResponse, type ProgramRequest, type Call } from "../../kit/runtime";
import { resolvePath } from "../../kit/shared";
import { FileError } from "../../kit/shell";
import { UNSUPPORTED, invoke, textOf, type Value } from "./values";

/** Thrown when the program exits explicitly. */
export class Exit extends Error {
  readonly code: number;

  constructor(code: Value) {
    super("the program ends");
    this.code = typeof code === "number" ? code : 0;
  }
}

/** Thrown to stop top-level execution when the program starts a server or an infinite loop. */
export const SERVES = new Error("the program serves");

/** In seconds. */
const LONGEST_SLEEP = 1e8;

export class ProgramEnvironment {
  readonly call: Call;
  readonly begun: Micros;
  /** Writes to stdout. */
  out: (text: string) => void;
  /** Set once the program is listening. */
  server:
    | {
        readonly port: number;
        readonly address: string | undefined;
        readonly handleRequest: (asked: ProgramRequest) => ProgramResponse;
      }
    | undefined;
  /** Callbacks to run after the top-level code finishes. */
  readonly soon: Value[] = [];
  /** Recurring tasks. Each returns the delay before its next run, in seconds. */
  readonly turns: { readonly first: number; readonly turn: () => number }[] = [];
  /** The stop signal handler. */
  onTerm: Value;
  /** Records a sleep in top-level code. Undefined once that code has finished. */
  pause: ((length: Micros) => void) | undefined;
  /** The total sleep time so far in top-level code, which is evaluated in a single instant. */
  ahead: Micros = 0;
  /** The time slept in the current loop iteration, or undefined outside a loop. */
  #slept: number | undefined;

  constructor(call: Call, out: (text: string) => void) {
    this.call = call;
    this.begun = call.process.now;
    this.out = out;
  }

  get hostname(): string {
    return hostnameOf(this.call.context);
  }

  get now(): Micros {
    return this.call.process.wallTime + this.ahead;
  }

  /** `2026-01-01T00:00:00Z` */
  get time(): string {
    return formatTime(this.now);
  }

  sleep(seconds: Value): null {
    if (typeof seconds !== "number" || !(seconds >= 0 && seconds <= LONGEST_SLEEP)) throw UNSUPPORTED;
    if (this.#slept !== undefined) this.#slept += seconds;
    else if (this.pause === undefined) throw UNSUPPORTED;
    else this.pause(Math.round(seconds * SECOND));
    return null;
  }

  /** Starts an infinite loop. Each iteration's sleep time determines the delay before the next. */
  forever(body: Value): never {
    if (this.#slept !== undefined) throw UNSUPPORTED;
    const turn = (): number => {
      this.#slept = 0;
      invoke(body, []);
      return this.#slept;
    };
    this.turns.push({ first: turn(), turn });
    throw SERVES;
  }

  /** Prints a line. */
  printLine(line: string): undefined {
    this.out(`${line}\n`);
    return undefined;
  }

  path(name: Value): string {
    // After a sleep, file access would happen too early in virtual time.
    if (this.ahead > 0) throw UNSUPPORTED;
    return resolvePath(this.call.cwd, textOf(name));
  }

  read(name: Value): string {
    const text = this.call.files.read(this.path(name));
    if (text === undefined) throw new FileError(this.path(name), "No such file or directory");
    return text;
  }

  write(name: Value, text: Value, appends: boolean): undefined {
    const { files } = this.call;
    const path = this.path(name);
    if (files.lacksFolderOf?.(path) === true) throw new FileError(path, "No such file or directory");
    files.write(path, (appends ? (files.read(path) ?? "") : "") + textOf(text));
    return undefined;
  }

  listen(port: Value, host: Value, handleRequest: (asked: ProgramRequest) => ProgramResponse): void {
    const number = Number(textOf(port));
    if (this.server !== undefined || !Number.isInteger(number) || number < 1 || number > 65_535)
      throw UNSUPPORTED;
    this.server = { port: number, address: typeof host === "string" ? host : undefined, handleRequest };
  }
}

export interface Route {
  /** Uppercase HTTP methods. An empty list matches all. */
  readonly methods: readonly string[];
  /** May contain `:name` or `<name>` parameters. */
  readonly path: string;
  readonly handler: Value;
}

/** Returns the first matching route and its path parameters. */
export function routeFor(
  routes: readonly Route[],
  { method, path }: ProgramRequest,
): { readonly handler: Value; readonly parts: ReadonlyMap<string, string> } | undefined {
  const given = path.split("/");
  for (const { methods, path: pattern, handler } of routes) {
    if (methods.length > 0 && !methods.includes(method === "HEAD" ? "GET" : method)) continue;
    const wanted = pattern.split("/");
    const parts = new Map<string, string>();
    const fits = (part: string, i: number): boolean => {
      const name = /^(?::|<(?:string:)?)(\w+)>?$/.exec(part)?.[1];
      if (name !== undefined) parts.set(name, given[i] ?? "");
      return name === undefined ? part === given[i] : given[i] !== "";
    };
    if (pattern === "*" || (wanted.length === given.length && wanted.every(fits))) return { handler, parts };
  }
  return undefined;
}
