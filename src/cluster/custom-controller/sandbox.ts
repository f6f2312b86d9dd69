/** Runs a user's module in QuickJS within the limits. Only JSON passes in and out. */
import { MAX_SOURCE_BYTES, SOURCE_FILE, type ControllerProblem } from "../../shared/contracts/controller";
import type { TimeGuard } from "../../shared/controller-timeout";
import { own } from "../../shared/data/own";
import { readJson } from "../../shared/data/read-json";
import { at, listIn, textIn } from "../../shared/data/record";
import { bytesOfText } from "../../shared/encoding/bytes-text";
import { err, ok, type Result } from "../../shared/result";
import { hintFor, missingReconcile, pasteProblem, USE_REQUEUE } from "./hints";
import { FatalProblem, limitExceeded, LIMITS, printable, type Limit } from "./limits";
import { PRELUDE } from "./prelude";
import { GuestException, QuickJs, type Handle } from "./quickjs";
import { callLine, interruptedLine, lineOf } from "./source-lines";

/** A call of a `k8s` method, not yet validated. */
export interface GuestCall {
  readonly id: number;
  readonly method: string;
  readonly args: readonly unknown[];
  readonly line: number | undefined;
}

export type Reply =
  | { readonly value: unknown }
  /** The members of the error to throw. */
  | {
      readonly error: {
        readonly message: string;
        readonly name?: string;
        readonly code?: number;
        readonly reason?: string;
      };
    }
  /** `respond` delivers the reply later. */
  | { readonly isPending: true };

interface SandboxHost {
  readonly seed: number;
  /** Microseconds since 1970. */
  now(): number;
  log(text: string, line: number | undefined): void;
  readonly guard?: TimeGuard | undefined;
}

/** The errors by which QuickJS reports an exhausted resource. */
const ENGINE_LIMITS: Readonly<Record<string, Limit>> = {
  "RangeError: Maximum call stack size exceeded": "stack",
  "InternalError: out of memory": "memory",
  "InternalError: string too long": "memory",
  "RangeError: invalid string length": "memory",
};

const BYTES_PER_WORK_UNIT = 10_000;
/**
 * Allocations fail only here. That leaves room for an error with a source line, and for garbage, which QuickJS
 * collects once the heap has grown by half.
 */
const HARD_MEMORY_LIMIT = 2 * LIMITS.memoryBytes;

/**
 * Every method throws a `FatalProblem` if the container must end, or the guard's `ControllerTimeout`. The sandbox is
 * unusable after either.
 */
export class Sandbox {
  readonly #host: SandboxHost;
  readonly #engine: QuickJs;
  readonly #prelude: Handle;
  #onCall: ((call: GuestCall) => Reply) | undefined;
  #used = { work: 0, promiseJobs: 0, logCalls: 0 };
  #interruptedFor: Limit | undefined;
  #lines: readonly string[] = [];
  #isGuarded = false;

  constructor(host: SandboxHost) {
    this.#host = host;
    this.#engine = new QuickJs(
      {
        now: () => host.now(),
        shouldInterrupt: () => this.#shouldInterrupt(),
        onCall: (text) => this.#encode(this.#handleCall(text)),
      },
      LIMITS.stackBytes,
    );
    this.#engine.setMemoryLimit(HARD_MEMORY_LIMIT);
    this.#prelude = this.#engine.evaluate(PRELUDE, "prelude", "script");
    this.#call("connect", this.#engine.hostFunction());
    this.#call("seed", String(host.seed));
  }

  /** The work units used since the last `start`. */
  get work(): number {
    return this.#used.work;
  }

  /** Evaluates the module, and returns its `watch` export. */
  load(source: string): unknown {
    if (bytesOfText(source).length > MAX_SOURCE_BYTES) throw limitExceeded("source");
    this.#lines = source.split("\n");
    const exports = this.#evaluate(source);
    if (at(exports, "hasReconcile") === true) return at(exports, "watch");
    throw new FatalProblem("startup", missingReconcile(at(exports, "hasDefault") === true));
  }

  /** Calls `reconcile`, and runs it until it ends or waits for a reply. Returns the promise to pass to `finish`. */
  start(request: object, onCall: (call: GuestCall) => Reply): Handle {
    this.#used = { work: 0, promiseJobs: 0, logCalls: 0 };
    this.#onCall = onCall;
    return this.#run("throw", () => this.#call("reconcile", this.#encode(request)));
  }

  respond({ id }: GuestCall, reply: Reply): void {
    this.#run("throw", () => this.#engine.free(this.#call("respond", this.#encode({ id, reply }))));
  }

  /** Returns the result of `reconcile`, or the error that it threw. No reply may be outstanding. */
  finish(promise: Handle): Result<unknown, ControllerProblem> {
    this.#onCall = undefined;
    const result = this.#attempt(() => this.#decode(this.#resultOf(promise)));
    this.#engine.free(promise);
    const unhandled = this.#engine.takeUnhandledRejection();
    if (unhandled !== undefined) {
      const { message, line } = this.#problemOf(unhandled);
      this.#host.log(`Unhandled error, not retried. Is an "await" missing? ${message}`, line);
    }
    return result;
  }

  #evaluate(source: string): unknown {
    try {
      const module = this.#run("syntax", () => this.#engine.evaluate(source, SOURCE_FILE, "module"));
      return this.#run("startup", () => this.#decode(this.#call("load", this.#resultOf(module))));
    } catch (error) {
      const cause = error instanceof FatalProblem ? pasteProblem(source, error.problem) : undefined;
      throw cause ? new FatalProblem(cause.type, cause.message, cause.line) : error;
    }
  }

  /** Wraps everything that can run the user's code. Each use of the guard starts a thread, so it is not nested. */
  #guarded<T>(action: () => T): T {
    const { guard } = this.#host;
    if (guard === undefined || this.#isGuarded) return action();
    this.#isGuarded = true;
    try {
      return guard(action);
    } finally {
      this.#isGuarded = false;
    }
  }

  #call(method: string, argument: Handle | string): Handle {
    return this.#engine.callMethod(this.#prelude, method, argument);
  }

  #encode(value: object): string {
    const text = JSON.stringify(value);
    this.#used.work += text.length / BYTES_PER_WORK_UNIT;
    return text;
  }

  #decode(value: Handle): unknown {
    const text = this.#engine.readString(value);
    this.#engine.free(value);
    return readJson(text);
  }

  #resultOf(promise: Handle): Handle {
    const result = this.#engine.resultOf(promise);
    if (result !== undefined) return result;
    // QuickJS drops a promise callback that it cannot allocate.
    if (this.#engine.peakBytes > HARD_MEMORY_LIMIT) throw limitExceeded("memory");
    throw new FatalProblem("stuck", `the code awaits a promise that never settles. ${USE_REQUEUE}`);
  }

  /** Runs an action and the promise callbacks that follow. An exception is a fatal problem of the given type. */
  #run<T>(type: ControllerProblem["type"], action: () => T): T {
    const runToEnd = (): T => {
      const value = action();
      while (this.#interruptedFor === undefined && this.#engine.runJob()) this.#used.promiseJobs++;
      // Modules and promise executors turn an interrupt into a rejection.
      const interrupt = this.#interruptedFor && this.#engine.takeUnhandledRejection();
      if (interrupt !== undefined) throw new GuestException(interrupt);
      return value;
    };
    const result = this.#guarded(() => this.#attempt(runToEnd));
    if (!result.ok) throw new FatalProblem(type, result.error.message, result.error.line);
    const limit = this.#exceededLimit();
    if (limit) throw limitExceeded(limit);
    return result.value;
  }

  #attempt<T>(action: () => T): Result<T, ControllerProblem> {
    try {
      return ok(action());
    } catch (error) {
      if (error instanceof GuestException) return err(this.#problemOf(error.value));
      // Recursion within a built-in can exhaust the outer engine's stack, or trap, before QuickJS notices.
      const isOverflow = error instanceof Error && /^(?:Range|Internal|Runtime)Error$/.test(error.name);
      throw isOverflow ? limitExceeded("stack") : error;
    }
  }

  /** Describes and frees a thrown value. */
  #problemOf(thrown: Handle): ControllerProblem {
    // Describing a value runs its getters.
    const error = this.#guarded(() => this.#describe(thrown));
    const [text, reason, line] = [textIn(error, "text"), textIn(error, "reason"), this.#lineOf(error)];
    // QuickJS throws null if it cannot allocate the error.
    const isOutOfMemory = text === "null" && this.#engine.peakBytes > LIMITS.memoryBytes;
    const limit = isOutOfMemory ? "memory" : (own(ENGINE_LIMITS, text) ?? this.#exceededLimit());
    if (limit)
      throw limitExceeded(limit, line && this.#interruptedFor ? interruptedLine(this.#lines, line) : line);
    const hint = hintFor(text, this.#lines.join("\n"), line);
    const message = printable(hint === undefined ? text : `${text}. ${hint}`);
    return { type: "throw", message, line, ...(reason !== "" && { reason: printable(reason) }) };
  }

  /** The line of a call, or of an error. The error of a failed call names its method. */
  #lineOf(record: unknown): number | undefined {
    const [line, method] = [lineOf(record), textIn(record, "method")];
    return line !== undefined && method !== "" ? callLine(this.#lines, method, line) : line;
  }

  #describe(thrown: Handle): unknown {
    this.#engine.setMemoryLimit(2 * HARD_MEMORY_LIMIT);
    try {
      return this.#decode(this.#call("describe", thrown));
    } catch (error) {
      if (!(error instanceof GuestException)) throw error;
      this.#engine.free(error.value);
      return { text: "a value was thrown that cannot be printed" };
    } finally {
      this.#engine.free(thrown);
      this.#engine.setMemoryLimit(HARD_MEMORY_LIMIT);
    }
  }

  #exceededLimit(): Limit | undefined {
    if (this.#interruptedFor) return this.#interruptedFor;
    if (this.#isOverMemoryLimit()) return "memory";
    if (this.#used.promiseJobs > LIMITS.promiseJobs) return "promiseJobs";
    return this.#used.work > LIMITS.work ? "work" : undefined;
  }

  /** Unreachable cycles do not count. The checks happen at counted points, so collection is deterministic. */
  #isOverMemoryLimit(): boolean {
    if (this.#engine.allocatedBytes <= LIMITS.memoryBytes) return false;
    this.#engine.collectGarbage();
    return this.#engine.allocatedBytes > LIMITS.memoryBytes;
  }

  /** The first interrupt raises an error that has the source line. Code that survives it is aborted. */
  #shouldInterrupt(): boolean {
    if (this.#interruptedFor) throw limitExceeded(this.#interruptedFor);
    this.#used.work++;
    this.#interruptedFor = this.#exceededLimit();
    return this.#interruptedFor !== undefined;
  }

  #handleCall(text: string): Reply {
    const call = readJson(text);
    const [method, args, line] = [textIn(call, "method"), listIn(at(call, "args")), this.#lineOf(call)];
    this.#used.work += text.length / BYTES_PER_WORK_UNIT;
    const limit = this.#exceededLimit();
    if (limit) throw limitExceeded(limit, line);
    if (method === "log") {
      if (++this.#used.logCalls > LIMITS.logCalls) throw limitExceeded("logCalls", line);
      this.#host.log(printable(typeof args[0] === "string" ? args[0] : ""), line);
      return { value: undefined };
    }
    if (call === undefined || text.length > LIMITS.bodyLength)
      return {
        error: { message: `the object is larger than ${LIMITS.bodyLength / 1024} KB, or nested too deeply` },
      };
    const id = at(call, "id");
    const reply = this.#onCall?.({ id: typeof id === "number" ? id : 0, method, args, line });
    return reply ?? { error: { message: "k8s can be used only during a reconcile" } };
  }
}
