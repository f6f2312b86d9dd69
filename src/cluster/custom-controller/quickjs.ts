/**
 * Binds the bare WebAssembly module of quickjs-wasi, whose own wrapper is asynchronous. These exports are not a
 * documented API: the version is pinned, and `sandbox.test.ts` checks the contract.
 */
import { bytesOfText, textOfBytes } from "../../shared/encoding/bytes-text";
import { instantiateQuickJs, type WasmImports } from "./lazy-quickjs";

/** A pointer to a value in the sandbox. Its owner must `free` it. */
export type Handle = number;

type ExportName =
  | "_initialize"
  | `wasm_${"malloc" | "free"}`
  | `qjs_${"init" | "run_gc" | "eval" | "call" | "new_string" | "new_host_function" | "free_value" | "free_cstring"}`
  | `qjs_set_${"memory_limit" | "max_stack_size" | "interrupt_handler" | "promise_rejection_handler"}`
  | `qjs_get_${"string" | "exception" | "prop_string" | "allocated_size" | "value_ptr"}`
  | `qjs_${"is_exception" | "is_job_pending" | "execute_pending_job" | "promise_state" | "promise_result"}`;

type Exports = Record<ExportName, (...args: number[]) => number> & {
  readonly memory: { readonly buffer: ArrayBuffer };
};

/** An exception from a callback unwinds the WebAssembly stack, and leaves the instance unusable. */
interface Callbacks {
  /** Microseconds since 1970. */
  now(): number;
  /** Called every 10,000 calls or loop iterations. True raises an exception that `catch` does not see. */
  shouldInterrupt(): boolean;
  /** Implements `hostFunction`. */
  onCall(argument: string): string;
}

/** A value that was thrown in the sandbox. */
export class GuestException extends Error {
  readonly value: Handle;

  constructor(value: Handle) {
    super("exception in the sandbox");
    this.value = value;
  }
}

const EVAL_FLAGS = { script: 0, module: 1 } as const;
const PROMISE = { pending: 0, fulfilled: 1 } as const;
const BAD_FILE_DESCRIPTOR = 8;
const zero = (): number => 0;
const noFile = (): number => BAD_FILE_DESCRIPTOR;

export class QuickJs {
  readonly #wasm: Exports;
  /** Rejected promises without a handler, by address. */
  readonly #rejections = new Map<number, readonly [promise: Handle, reason: Handle]>();

  constructor(callbacks: Callbacks, stackBytes: number) {
    // The pinned module has these exports.
    this.#wasm = instantiateQuickJs.get()(this.#imports(callbacks)) as Exports;
    this.#wasm["_initialize"]();
    this.#wasm.qjs_init();
    this.#wasm.qjs_set_max_stack_size(stackBytes);
    this.#wasm.qjs_set_interrupt_handler(1);
    this.#wasm.qjs_set_promise_rejection_handler(1);
  }

  get allocatedBytes(): number {
    return this.#wasm.qjs_get_allocated_size();
  }

  /** Includes about 1.3 MB of the engine's own. */
  get peakBytes(): number {
    return this.#wasm.memory.buffer.byteLength;
  }

  setMemoryLimit(bytes: number): void {
    this.#wasm.qjs_set_memory_limit(bytes);
  }

  /** Frees unreachable cycles. Reference counting frees all other values at once. */
  collectGarbage(): void {
    this.#wasm.qjs_run_gc();
  }

  /** A module evaluates to a promise of its exports. */
  evaluate(code: string, file: string, type: keyof typeof EVAL_FLAGS): Handle {
    return this.#withText(file, (name) =>
      this.#withText(code, (text, length) => this.#wasm.qjs_eval(text, length, name, EVAL_FLAGS[type])),
    );
  }

  /** Creates a function from string to string. */
  hostFunction(): Handle {
    return this.#withText("host", (name, length) => this.#wasm.qjs_new_host_function(name, length, 1));
  }

  callMethod(target: Handle, name: string, argument: Handle | string): Handle {
    const method = this.#withText(name, (text) => this.#wasm.qjs_get_prop_string(target, text));
    const value = typeof argument === "string" ? this.#newString(argument) : argument;
    const argv = this.#wasm.wasm_malloc(4);
    this.#view().setUint32(argv, value, true);
    const result = this.#wasm.qjs_call(method, target, 1, argv);
    this.#wasm.wasm_free(argv);
    this.free(method);
    if (value !== argument) this.free(value);
    return this.#checked(result);
  }

  /** Runs one promise callback. Returns false if none is pending. */
  runJob(): boolean {
    if (this.#wasm.qjs_is_job_pending() === 0) return false;
    if (this.#wasm.qjs_execute_pending_job() < 0) throw this.#exception();
    return true;
  }

  /**
   * Returns a promise's value, or undefined while it is pending.
   * @throws GuestException if it is rejected
   */
  resultOf(promise: Handle): Handle | undefined {
    const state = this.#wasm.qjs_promise_state(promise);
    if (state === PROMISE.pending) return undefined;
    const result = this.#wasm.qjs_promise_result(promise);
    if (state === PROMISE.fulfilled) return result;
    this.#forgetRejection(promise);
    throw new GuestException(result);
  }

  /** Returns the reason of the first unhandled rejection since the last call, and forgets all of them. */
  takeUnhandledRejection(): Handle | undefined {
    const handles = [...this.#rejections.values()].flat();
    this.#rejections.clear();
    const [reason] = handles.splice(1, 1);
    for (const handle of handles) this.free(handle);
    return reason;
  }

  /** Reads a string without NUL characters, such as JSON. */
  readString(value: Handle): string {
    const start = this.#wasm.qjs_get_string(value);
    if (start === 0) throw this.#exception();
    const memory = new Uint8Array(this.#wasm.memory.buffer);
    const text = textOfBytes(memory.subarray(start, memory.indexOf(0, start)));
    this.#wasm.qjs_free_cstring(start);
    return text;
  }

  free(value: Handle): void {
    this.#wasm.qjs_free_value(value);
  }

  /** These imports are the sandbox's only access to the outside. */
  #imports(callbacks: Callbacks): WasmImports {
    return {
      env: {
        host_call: (_name, _length, _this, _argc, argv) =>
          this.#newString(callbacks.onCall(this.readString(this.#view().getUint32(argv, true)))),
        host_interrupt: () => Number(callbacks.shouldInterrupt()),
        host_promise_rejection: (promise, reason, isHandled) => {
          this.#forgetRejection(promise);
          if (isHandled === 0) this.#rejections.set(this.#wasm.qjs_get_value_ptr(promise), [promise, reason]);
          else for (const handle of [promise, reason]) this.free(handle);
          return 0;
        },
        host_get_timezone_offset: zero,
        host_module_normalize: zero,
        host_module_load: zero,
      },
      wasi_snapshot_preview1: {
        clock_time_get: (_clock, _precision, result) => {
          this.#view().setBigUint64(result, BigInt(callbacks.now()) * 1000n, true);
          return 0;
        },
        random_get: zero,
        fd_close: noFile,
        fd_fdstat_get: noFile,
        fd_seek: noFile,
        fd_write: noFile,
      },
    };
  }

  #forgetRejection(promise: Handle): void {
    const address = this.#wasm.qjs_get_value_ptr(promise);
    for (const handle of this.#rejections.get(address) ?? []) this.free(handle);
    this.#rejections.delete(address);
  }

  /** The buffer is replaced whenever the memory grows. */
  #view(): DataView {
    return new DataView(this.#wasm.memory.buffer);
  }

  #newString(text: string): Handle {
    return this.#withText(text, (start, length) => this.#wasm.qjs_new_string(start, length));
  }

  #withText(text: string, action: (start: number, length: number) => Handle): Handle {
    const bytes = bytesOfText(`${text}\0`);
    const start = this.#wasm.wasm_malloc(bytes.length);
    new Uint8Array(this.#wasm.memory.buffer).set(bytes, start);
    try {
      return this.#checked(action(start, bytes.length - 1));
    } finally {
      this.#wasm.wasm_free(start);
    }
  }

  #checked(result: Handle): Handle {
    if (this.#wasm.qjs_is_exception(result) === 0) return result;
    this.free(result);
    throw this.#exception();
  }

  #exception(): GuestException {
    return new GuestException(this.#wasm.qjs_get_exception());
  }
}
