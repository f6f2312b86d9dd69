import type { Task } from "../../../kernel/task";
import type { Micros } from "../../../kernel/time";
import type { Call } from "./call";
import type { Voice } from "./log-lines";

/** What the stop signal does. `drain`: finish the requests at hand, then end. `ignore`: as PID 1 without a handler. */
export type OnTerm =
  | { readonly kind: "drain"; readonly code: number }
  | { readonly kind: "exit"; readonly code: number }
  | { readonly kind: "ignore" };

/** What a program is asked over one of its ports. */
export interface Asked {
  readonly port: number;
  readonly method: string;
  /** Path and query as they came. */
  readonly text: string;
  /** Path without query, and the query. */
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  readonly headers: Readonly<Record<string, string>>;
  /** Who asks. */
  readonly ip: string;
  /** All of it, for protocols other than HTTP. */
  readonly request: unknown;
}

/** What it answers. */
export interface Answer {
  /** 0: it does not speak HTTP. */
  readonly status: number;
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** CPU time beyond that of any request, and time that passes without work. */
  readonly cpu?: Micros;
  readonly wait?: Micros;
  /** URLs that it asks first, one after the other: without their answers it has none either. */
  readonly asks?: readonly string[];
  /** What it does first, however long that takes: what comes of it is the answer. */
  readonly later?: () => Task<Answer>;
  /** Another server: what that says is the answer. */
  readonly passes?: Passed;
  /** What it says when those whom it asks say nothing useful; default: who it was, and why. */
  readonly otherwise?: (status: number) => Answer;
}

/** A request that is sent on; what is not said is as in the one that came. */
export interface Passed {
  readonly url: string;
  /** Who is asked instead, one after the other, when a connection to the one before fails. */
  readonly others?: readonly string[];
  /** How long it waits for an answer, and for a connection. */
  readonly timeout?: Micros;
  readonly connectTimeout?: Micros;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Makes an answer of what the other one said; default: that itself. */
  readonly read?: (body: string, answer: Answer) => Answer;
}

/** How a program answers requests. */
export interface Serving {
  readonly ports: readonly number[];
  /** Is it known that the real program takes nothing but TCP? Of most, nobody has looked. */
  readonly onlyTcp?: boolean;
  /** Time from a request's arrival to its answer, CPU aside: at least and at most. */
  readonly latency: readonly [Micros, Micros];
  /** CPU time that a request takes. */
  readonly cpuPerRequest: Micros;
  /** undefined: the names of its pod and its image, on every path. */
  readonly answer?: (asked: Asked, call: Call) => Answer;
  /** What it proves to be on a port that speaks TLS. */
  readonly certificate?: (port: number) => unknown;
  /** Is given what opens further ports, once the program serves. */
  readonly opens?: (open: (port: number) => void) => void;
  /** Writes a line about a request; default: into the container's log. */
  readonly log?: (asked: Asked, line: () => string) => void;
}

/**
 * What a program does, as data. Teaching images read a few of these from their environment:
 * PORT, STARTUP_SECONDS, RUN_SECONDS, EXIT_CODE, LEAK (bytes a second, a quantity), CPU_MS (a request's CPU
 * time) and CALLS (comma-separated URLs that each request calls in turn).
 */
export interface Behaviour {
  /** From its start until it serves, or until its run counts. */
  readonly startup: Micros;
  readonly memoryBytes: number;
  /** Bytes a second that it takes and never gives back. */
  readonly leak: number;
  /** Millicores without requests. */
  readonly cpuMilli: number;
  readonly serving?: Serving;
  /** It ends by itself. */
  readonly ends?: { readonly after: Micros; readonly code: number };
  readonly onTerm: OnTerm;
  readonly voice: Voice;
  /** Does its environment change it? */
  readonly configurable: boolean;
  /** Is it there for a program that the simulation does not know? */
  readonly standsIn?: boolean;
}
