import type { BindAddresses } from "../../../kernel/bind-address";
import type { Task } from "../../../kernel/task";
import type { Micros } from "../../../kernel/time";
import type { Call } from "./call";
import type { LogFormat } from "./log-lines";
import type { IngressMatch } from "../../../../shared/contracts/request-trace";

declare module "../../../kernel/tracing" {
  interface SpanEvents {
    /** Emitted by an ingress controller or a Gateway's proxy. A later event replaces an earlier one. */
    readonly ingress: IngressMatch;
  }
}

/** What the stop signal does. `drain`: finish the requests at hand, then end. `ignore`: as PID 1 without a handler. */
export type OnTerm =
  | { readonly kind: "drain"; readonly code: number }
  | { readonly kind: "exit"; readonly code: number }
  | { readonly kind: "ignore" };

/** A request received on one of a program's ports. */
export interface ProgramRequest {
  readonly port: number;
  readonly method: string;
  /** Path and query as they came. */
  readonly text: string;
  /** Path without query, and the query. */
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  readonly headers: Readonly<Record<string, string>>;
  /** The client's address. */
  readonly ip: string;
  /** All of it, for protocols other than HTTP. */
  readonly request: unknown;
}

export interface ProgramResponse {
  /** 0: it does not speak HTTP. */
  readonly status: number;
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** CPU time beyond that of any request, and time that passes without work. */
  readonly cpu?: Micros;
  readonly wait?: Micros;
  /** URLs to call in sequence first. If one fails, so does this request. */
  readonly asks?: readonly string[];
  /** Produces the response asynchronously. */
  readonly later?: () => Task<ProgramResponse>;
  /** Proxies the request to another server. */
  readonly passes?: UpstreamRequest;
  /** The response if an upstream call fails. By default it names the upstream and the error. */
  readonly otherwise?: (status: number) => ProgramResponse;
}

/** A proxied request. Omitted fields are taken from the incoming one. */
export interface UpstreamRequest {
  readonly url: string;
  /** Fallback URLs, tried in order when a connection fails. */
  readonly others?: readonly string[];
  /** Response and connection timeouts. */
  readonly timeout?: Micros;
  readonly connectTimeout?: Micros;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Transforms the upstream response. By default it passes through. */
  readonly read?: (body: string, answer: ProgramResponse) => ProgramResponse;
}

/** Describes how a program serves requests. */
export interface Serving {
  readonly ports: readonly number[];
  /** The addresses that the program was configured to listen on. Default: all. */
  readonly addresses?: BindAddresses;
  /** True if the real program is known to accept only TCP. Unverified for most programs. */
  readonly onlyTcp?: boolean;
  /** Minimum and maximum response latency, excluding CPU time. */
  readonly latency: readonly [Micros, Micros];
  /** CPU time that a request takes. */
  readonly cpuPerRequest: Micros;
  /** undefined: the names of its pod and its image, on every path. */
  readonly answer?: (asked: ProgramRequest, call: Call) => ProgramResponse;
  /** What it proves to be on a port that speaks TLS. */
  readonly certificate?: (port: number) => unknown;
  /** Called once the program is serving, with a function that opens more ports. */
  readonly opens?: (open: (port: number, addresses?: BindAddresses) => void) => void;
  /** Writes a line about a request; default: into the container's log. */
  readonly log?: (asked: ProgramRequest, line: () => string) => void;
}

/**
 * What a program does, as data. Teaching images read a few of these from their environment:
 * PORT, STARTUP_SECONDS, RUN_SECONDS, EXIT_CODE, LEAK (bytes a second, a quantity), CPU_MS (a request's CPU
 * time), CALLS (comma-separated URLs that each request calls in turn) and UPSTREAM (see `upstream.ts`).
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
  /** With the argument `-v`, it prints this and exits. */
  readonly versionText?: string;
  readonly onTerm: OnTerm;
  readonly voice: LogFormat;
  /** Does its environment change it? */
  readonly configurable: boolean;
  /** Is it there for a program that the simulation does not know? */
  readonly standsIn?: boolean;
}
