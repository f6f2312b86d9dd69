/**
 * Retries a request's etcd calls until its deadline passes or its client disconnects, as with a Go context (etcd
 * `client/v3/retry_interceptor.go`). Background loops handle their own retries.
 */
import { err, type Result } from "../../../shared/result";
import { parseGoDuration } from "../../../shared/time/go-duration";
import type { RequestInfo } from "../../api/requests/request-info";
import type { EtcdCallOptions } from "../../etcd/client";
import type { EtcdError } from "../../etcd/records";
import type { Exchange } from "../../../machine/kernel/connection";
import type { Kernel } from "../../../machine/kernel/kernel";
import type { Task } from "../../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import { REQUEST_TIMED_OUT, WRITE_TIMED_OUT } from "./errors";
import type { EtcdPort } from "./etcd-port";

/** `--request-timeout`. */
const REQUEST_TIMEOUT: Micros = 60 * SECOND;
/** apiserver `pkg/endpoints/handlers/rest.go`: requestTimeoutUpperBound. */
const WRITE_TIMEOUT: Micros = 34 * SECOND;
const WRITES = new Set(["create", "update", "patch", "delete"]);
const RETRY_PAUSE: Micros = 25 * MS;
const REDIAL_PAUSE: Micros = 1 * SECOND;

interface RequestContext {
  readonly exchange: Exchange;
  readonly deadline: Micros;
  readonly timedOut: EtcdError;
}

type Reply<T> = Task<Result<T, EtcdError>>;

/** How long a request may take. */
export function timeoutOf({ query }: RequestInfo): Micros {
  const requested = parseGoDuration(query["timeout"] ?? "") ?? 0;
  return requested > 0 ? Math.min(Math.ceil(requested), REQUEST_TIMEOUT) : REQUEST_TIMEOUT;
}

export class RetryingEtcd implements EtcdPort {
  readonly #kernel: Kernel;
  readonly #etcd: EtcdPort;
  /** The context of the currently executing request. */
  #context: RequestContext | undefined;

  constructor(kernel: Kernel, etcd: EtcdPort) {
    this.#kernel = kernel;
    this.#etcd = etcd;
  }

  readonly range: EtcdPort["range"] = (range, options) =>
    this.#call((o) => this.#etcd.range(range, o), true, options);
  readonly txn: EtcdPort["txn"] = (txn, options) => this.#call((o) => this.#etcd.txn(txn, o), false, options);
  readonly grant: EtcdPort["grant"] = (ttl, options) =>
    this.#call((o) => this.#etcd.grant(ttl, o), true, options);
  readonly watchAll: EtcdPort["watchAll"] = (from) => this.#etcd.watchAll(from);
  readonly keepAlive: EtcdPort["keepAlive"] = (lease, options) => this.#etcd.keepAlive(lease, options);
  readonly compact: EtcdPort["compact"] = (revision, options) => this.#etcd.compact(revision, options);

  /** Runs the task that serves a request: its calls to etcd share that request's deadline. */
  *withDeadline<T>(info: RequestInfo, exchange: Exchange, task: Task<T>): Task<T> {
    const timeout = timeoutOf(info);
    const isBounded = WRITES.has(info.verb) && timeout > WRITE_TIMEOUT;
    const context: RequestContext = {
      exchange,
      deadline: this.#kernel.now + (isBounded ? WRITE_TIMEOUT : timeout),
      timedOut: isBounded ? WRITE_TIMED_OUT : REQUEST_TIMED_OUT,
    };
    let step = this.#resume(context, task, undefined);
    while (step.done !== true) step = this.#resume(context, task, yield step.value);
    return step.value;
  }

  #resume<T>(context: RequestContext, task: Task<T>, input: unknown): IteratorResult<unknown, T> {
    const outer = this.#context;
    this.#context = context;
    try {
      return task.next(input);
    } finally {
      this.#context = outer;
    }
  }

  *#call<T>(
    send: (options: EtcdCallOptions) => Reply<T>,
    isRepeatable: boolean,
    options: EtcdCallOptions = {},
  ): Reply<T> {
    const context = this.#context;
    if (context === undefined || options.timeout !== undefined) return yield* send(options);
    const { deadline, exchange, timedOut } = context;
    while (this.#kernel.now < deadline) {
      const result = yield* send({ ...options, timeout: deadline - this.#kernel.now });
      if (result.ok) return result;
      const { code, message } = result.error;
      const isUnsent = message.startsWith("connection error");
      // A write that may be in the log is never sent twice.
      if (!isUnsent && code !== "DeadlineExceeded" && !(isRepeatable && code === "Unavailable"))
        return result;
      yield Math.max(0, Math.min(isUnsent ? REDIAL_PAUSE : RETRY_PAUSE, deadline - this.#kernel.now));
      if (!exchange.open) break;
    }
    return err(timedOut);
  }
}
