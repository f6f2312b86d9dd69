/** Names, limits and records of the image that runs a user's controller. */

export const CONTROLLER_IMAGE = "kubarium/controller";
export const SOURCE_FOLDER = "/etc/controller";
export const SOURCE_FILE = "controller.js";

/** The name of the work queue, and so the `loop` of its rounds. */
export const CONTROLLER_LOOP = "custom-controller";

/** Environment variables that inject faults. */
export const FAULT_VARIABLES = {
  /** `Pod=2,ConfigMap=2`: watch events of these kinds reach the cache this many seconds late. */
  watchDelay: "FAULT_WATCH_DELAY",
  /** `3`: the container's first attempt exits once its third write is stored, before the code sees the response. */
  crashAfterWrite: "FAULT_CRASH_AFTER_WRITE",
  /**
   * `90`, or `Pod=90` for one kind: from this many seconds after the process started, the first write that would
   * change something fails with status 500.
   */
  failWriteAfter: "FAULT_FAIL_WRITE_AFTER",
  /** `2`: `failWriteAfter` lets two such writes pass first. */
  failWriteSkip: "FAULT_FAIL_WRITE_SKIP",
  /** `4`: up to four retries of the failed write fail too, if they come within five seconds. */
  failWriteRetries: "FAULT_FAIL_WRITE_RETRIES",
} as const;

export const MAX_SOURCE_BYTES = 64 * 1024;

export type ControllerMethod =
  | "get"
  | "list"
  | "create"
  | "update"
  | "patch"
  | "patchStatus"
  | "delete"
  | "bind";

export type CallResult =
  | { readonly type: "pending" }
  /** A cache read. `get` counts 0 or 1. */
  | { readonly type: "read"; readonly count: number }
  | { readonly type: "written" }
  | { readonly type: "failed"; readonly code: number; readonly reason: string; readonly message: string };

/** One call of a `k8s` method. Times are virtual microseconds. */
export interface ControllerCall {
  readonly method: ControllerMethod;
  /** The source line, from 1. */
  readonly line: number | undefined;
  readonly kind: string;
  /** "" for a cluster-scoped kind, and "*" for a list of all namespaces. */
  readonly namespace: string;
  /** "" for a list. A generated name is known only once the object is written. */
  readonly name: string;
  /** The target of `bind`. */
  readonly node?: string;
  readonly at: number;
  readonly endedAt: number | undefined;
  readonly result: CallResult;
  /** The fault that was injected at this write. */
  readonly fault?: "crash" | "refused";
}

/** Only a `throw` out of `reconcile` is retried. All other problems end the container. */
export type ProblemType =
  | "syntax"
  /** A throw while the module loads, or a missing or invalid export, file or variable. */
  | "startup"
  /** `watch` names a kind that the API server does not serve, or that the controller may not list. */
  | "unknown-kind"
  | "throw"
  /** `reconcile` awaits a promise that nothing can settle. */
  | "stuck"
  | "source-limit"
  | "work-limit"
  | "stack-limit"
  | "memory-limit"
  | "promise-limit"
  | "log-limit"
  | "request-limit";

export interface ControllerProblem {
  readonly type: ProblemType;
  /** The error message, in English as in the container's log. It may contain user text. */
  readonly message: string;
  readonly line: number | undefined;
  /** The Status reason, if a failed request was thrown. */
  readonly reason?: string;
}
