import { FIRST_YEAR, verifyDates } from "../../shared/pki/validity";
import {
  queryOf,
  type ApiRequest,
  type ApiResponse,
  type ClientCertificate,
  type StreamInput,
} from "../../shared/http/http";
import { STREAM_END, type Exchange, type RpcResult } from "../../machine/kernel/exchange";
import type { Process, Program } from "../../machine/kernel/process";
import { Mailbox, type Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import type { KernelEvent } from "../../machine/kernel/event-queue";
import type { HttpRequestSpec } from "../commands";

/** The result of a workstation request. If `status` is 0, no response arrived and `error` gives the reason. */
export interface WorkstationResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: unknown;
  readonly error: string;
}

/** A request in flight. */
export interface StreamCall {
  /** Cancels the request. The sink gets no further calls. */
  cancel(): void;
  /** Sends input on a streaming request (`exec`). Does nothing after the stream has ended. */
  send(input: StreamInput): void;
}

/**
 * Receives a response that may stream, such as a watch or a log. Callbacks run in the event that delivers the data.
 */
export interface StreamSink {
  /** The response or the transport error. `more`: stream items follow. */
  readonly onResponse: (response: WorkstationResponse, more: boolean) => void;
  readonly onItem: (item: unknown) => void;
  /** Called after the last item. `error` is "" if the stream ended normally. */
  readonly onEnd: (error: string) => void;
}

interface Job {
  readonly spec: HttpRequestSpec;
  readonly sink: StreamSink;
  readonly context: KernelEvent;
  readonly quiet: boolean;
  exchange: Exchange | undefined;
  cancelled: boolean;
}

const ADMIN: ClientCertificate = {
  commonName: "kubernetes-admin",
  organizations: ["system:masters"],
  ...FIRST_YEAR,
};

const CLIENT_TIMEOUT = 65 * SECOND;

/** The operator's workstation. Each request acts like one kubectl process, with its own connection. */
export class Workstation {
  readonly program: Program;
  readonly #server: { readonly ip: string; readonly port: number };
  #inbox: Mailbox<Job> | undefined;
  #process: Process | undefined;

  constructor(server: { readonly ip: string; readonly port: number }) {
    this.#server = server;
    this.program = (process) => this.#main(process);
  }

  /** Sends a request. `done` runs in the event that delivers the response or the failure. `quiet`: polling. */
  submit(spec: HttpRequestSpec, done: (response: WorkstationResponse) => void, quiet = false): void {
    const call = this.stream(
      spec,
      {
        onResponse: (response, more) => {
          done(response);
          if (more) call.cancel();
        },
        onItem: () => {},
        onEnd: () => {},
      },
      quiet,
    );
  }

  /** Sends a request whose response may stream. */
  stream(spec: HttpRequestSpec, sink: StreamSink, quiet = false): StreamCall {
    if (this.#inbox === undefined || this.#process === undefined) throw new Error("the workstation is off");
    const job: Job = {
      spec,
      sink,
      context: this.#process.kernel.context,
      quiet,
      exchange: undefined,
      cancelled: false,
    };
    this.#inbox.push(job);
    return {
      cancel: () => {
        job.cancelled = true;
        job.exchange?.cancel();
      },
      send: (input) => {
        if (!job.cancelled && job.exchange?.streaming === true) job.exchange.send(input);
      },
    };
  }

  *#main(process: Process): Task {
    this.#process = process;
    this.#inbox = new Mailbox<Job>(process.kernel);
    for (;;) {
      const job = yield* this.#inbox.receive();
      process.kernel.adopt(job.context);
      process.spawn("kubectl", this.#perform(process, job));
    }
  }

  *#perform(process: Process, job: Job): Task {
    const connection = process.connect(this.#server.ip, this.#server.port, {
      identity: ADMIN,
      verify: verifyDates,
    });
    if (!job.cancelled) {
      const exchange = connection.start(toRequest(job.spec), { timeout: CLIENT_TIMEOUT, quiet: job.quiet });
      job.exchange = exchange;
      const result = yield* exchange.response;
      if (!job.cancelled) yield* this.#deliver(job, exchange, result);
    }
    connection.close();
  }

  *#deliver({ sink }: Job, exchange: Exchange, result: RpcResult): Task {
    if (!result.ok) {
      const { tlsError } = exchange.connection;
      const error = tlsError
        ? `Unable to connect to the server: ${tlsError}`
        : transportMessage(result.error, this.#server);
      sink.onResponse({ status: 0, headers: {}, body: undefined, error }, false);
      return;
    }
    const { status, headers, body } = result.value as ApiResponse;
    const more = exchange.streaming;
    sink.onResponse({ status, headers, body, error: "" }, more);
    while (more) {
      const item = yield* exchange.inbox.receive();
      if (item === STREAM_END) break;
      sink.onItem(item);
    }
    const { endError } = exchange;
    if (more && endError !== "closed") sink.onEnd(endError ? transportMessage(endError, this.#server) : "");
  }
}

/** Splits path and query; header names become lower-case. */
export function toRequest(spec: HttpRequestSpec): ApiRequest {
  const mark = spec.path.indexOf("?");
  const path = mark < 0 ? spec.path : spec.path.slice(0, mark);
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(spec.headers ?? {})) headers[name.toLowerCase()] = value;
  headers["user-agent"] ??= "kubectl";
  const parsedQuery = queryOf(mark < 0 ? "" : spec.path.slice(mark + 1));
  const { method, body, duplicateFields } = spec;
  const request = { method, path, ...parsedQuery, headers, body };
  return duplicateFields === undefined ? request : { ...request, duplicateFields };
}

/** The message that a Go client prints for a transport error. */
function transportMessage(error: string, server: { readonly ip: string; readonly port: number }): string {
  const address = `${server.ip}:${server.port}`;
  switch (error) {
    case "refused":
      return `The connection to the server ${address} was refused - did you specify the right host or port?`;
    case "reset":
      return `read tcp ${address}: read: connection reset by peer`;
    case "lost":
      return "http2: client connection lost";
    case "timeout":
      return `Unable to connect to the server: dial tcp ${address}: i/o timeout`;
    default:
      return `Unable to connect to the server: ${address}: EOF`;
  }
}
