import { ANY_PORT } from "../../../kernel/listener";
import type { Micros } from "../../../kernel/time";
import type { ProgramRequest } from "./behaviour";
import type { Call } from "./call";

/** What a program writes about itself. */
export interface LogFormat {
  /** When it is ready. */
  readonly start?: (call: Call, ports: readonly number[]) => readonly string[];
  /** Lines logged on the stop signal. */
  readonly stop?: (at: Micros) => readonly string[];
  /** When it ends by itself. */
  readonly end?: (code: number) => string;
  /** When somebody else has its port. */
  readonly taken?: (port: number, at: Micros) => string;
  /** A request's access log line, if any. Formatted lazily when read. */
  readonly access?: (request: ProgramRequest, response: ResponseRecord) => (() => string) | undefined;
}

export interface ResponseRecord {
  readonly status: number;
  readonly bytes: number;
  readonly at: Micros;
  /** How long it took. */
  readonly took: Micros;
  /** Whom it was passed to, one after the other. */
  readonly tries: readonly UpstreamAttempt[];
}

/** One upstream call and its result. Status 0 means no response. */
export interface UpstreamAttempt {
  readonly url: string;
  readonly status: number;
  readonly bytes: number;
  readonly took: Micros;
}

/** As the teaching images write. */
export const PLAIN: LogFormat = {
  start: (_, [port]) => {
    if (port === undefined) return [];
    return [port === ANY_PORT ? "listening" : `listening on :${port}`];
  },
  stop: () => ["received SIGTERM, shutting down"],
  end: (code) => (code === 0 ? "done" : `fatal: giving up (exit code ${code})`),
  access({ ip, method, path, headers }, { status }) {
    // As many applications do, it spares its log the probes.
    if (headers["user-agent"]?.startsWith("kube-probe/") === true) return undefined;
    return () => `${ip} ${method} ${path} ${status}`;
  },
};
