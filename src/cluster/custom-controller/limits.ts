/** Limits on a user's code. All are counted, never timed, so every engine stops at the same point. */
import {
  MAX_SOURCE_BYTES,
  type ControllerProblem,
  type ProblemType,
} from "../../shared/contracts/controller";

const KIB = 1024;

export const LIMITS = {
  memoryBytes: 8 * KIB * KIB,
  /** At 64 KiB, some engines exhaust their own stack first. */
  stackBytes: 32 * KIB,
  /** Per reconcile. A unit is 10,000 calls or loop iterations, or 10,000 bytes passed into or out of the sandbox. */
  work: 300,
  promiseJobs: 20_000,
  logCalls: 200,
  calls: 2000,
  writes: 200,
  /** Characters. A longer log entry or error message is truncated. */
  textLength: 4000,
  bodyLength: 256 * KIB,
  createsPerMinute: 200,
  /** A create is refused once the cache holds this many objects of its kind in its namespace. */
  objectsPerNamespace: 300,
  /** Running controllers per cluster. Browsers limit the number of WebAssembly memories. */
  instances: 10,
} as const;

const EXCEEDED = {
  source: ["source-limit", `the source is larger than ${MAX_SOURCE_BYTES / KIB} KB`],
  work: ["work-limit", "the code ran too long without finishing. Is there an endless loop?"],
  stack: ["stack-limit", "calls are nested too deeply. Is there an endless recursion?"],
  memory: ["memory-limit", `the code used more than ${LIMITS.memoryBytes / KIB / KIB} MB of memory`],
  promiseJobs: [
    "promise-limit",
    `more than ${LIMITS.promiseJobs} promise callbacks ran. Is there an endless loop?`,
  ],
  logCalls: ["log-limit", `more than ${LIMITS.logCalls} log lines at once. Is there an endless loop?`],
  calls: ["request-limit", `more than ${LIMITS.calls} k8s calls in one reconcile. Is there an endless loop?`],
  writes: [
    "request-limit",
    `more than ${LIMITS.writes} write requests in one reconcile. Is there an endless loop?`,
  ],
  createsPerMinute: [
    "request-limit",
    `more than ${LIMITS.createsPerMinute} create requests in one minute. Does every reconcile create another object?`,
  ],
  objectsPerNamespace: [
    "request-limit",
    `no more create requests: the namespace already has ${LIMITS.objectsPerNamespace} objects of this kind`,
  ],
  instances: ["startup", `at most ${LIMITS.instances} controller pods can run in one simulated cluster`],
} as const satisfies Record<string, readonly [ProblemType, string]>;

export type Limit = keyof typeof EXCEEDED;

/** Ends the container. The user's code cannot catch it. */
export class FatalProblem extends Error {
  readonly problem: ControllerProblem;

  constructor(type: ProblemType, message: string, line?: number) {
    super(message);
    this.problem = { type, message, line };
  }
}

export function limitExceeded(limit: Limit, line?: number): FatalProblem {
  const [type, message] = EXCEEDED[limit];
  return new FatalProblem(type, message, line);
}

/** Truncates a user's text, and escapes the control characters that a terminal would act on. */
export function printable(text: string): string {
  const short = text.length > LIMITS.textLength ? `${text.slice(0, LIMITS.textLength)}…` : text;
  return short.replaceAll(
    /[^\P{Cc}\n\t]/gu,
    (char) => `\\x${char.charCodeAt(0).toString(16).padStart(2, "0")}`,
  );
}
