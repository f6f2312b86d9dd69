import { err } from "../../../../shared/result";
import { PORTS } from "../../../../shared/kubernetes/ports";
import { Channel, type Exchange, type TransportError } from "../../../../machine/kernel/connection";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import { MINUTE, type Micros } from "../../../../machine/kernel/time";
import {
  type CriCalls,
  type CriError,
  type CriAttachRequest,
  type CriEventsRequest,
  type CriExecRequest,
  type CriMethod,
  type CriPortForwardRequest,
  type CriResult,
} from "./types";

/** `--runtime-request-timeout`. */
const REQUEST_TIMEOUT: Micros = 2 * MINUTE;

/** Options of one call. */
export interface CriCallOptions {
  /** Defaults to 2 minutes; 0 disables the timeout. */
  readonly timeout?: Micros;
  readonly quiet?: boolean;
}

/** A CRI client for the host's runtime socket. Connection failures are returned as `Unavailable`. */
export class CriClient {
  readonly #channel: Channel;

  constructor(process: Process) {
    this.#channel = new Channel(process, process.host.ip, PORTS.containerd.port);
  }

  *call<M extends CriMethod>(
    method: M,
    params: CriCalls[M]["in"],
    options: CriCallOptions = {},
  ): Task<CriResult<M>> {
    const request = { method, ...params };
    const timeout = options.timeout ?? REQUEST_TIMEOUT;
    const callOptions = options.quiet === undefined ? { timeout } : { timeout, quiet: options.quiet };
    const response = yield* this.#channel.call(request, callOptions);
    return response.ok ? (response.value as CriResult<M>) : err(transportError(response.error));
  }

  /** Starts an exec, attach or port-forward session. A null `CriResult` precedes the stream. */
  session(request: CriExecRequest | CriAttachRequest | CriPortForwardRequest): Exchange {
    return this.#channel.start(request, { timeout: 0 });
  }

  /** Streams `ContainerEvent`s until the runtime exits. */
  events(): Exchange {
    const request: CriEventsRequest = { method: "GetContainerEvents" };
    return this.#channel.start(request, { timeout: 0 });
  }
}

function transportError(error: TransportError): CriError {
  if (error === "timeout") {
    return { code: "DeadlineExceeded", message: "context deadline exceeded" };
  }
  const why =
    error === "refused"
      ? 'dial unix /run/containerd/containerd.sock: connect: connection refused"'
      : 'error reading from server: EOF"';
  return { code: "Unavailable", message: `connection error: desc = "transport: ${why}` };
}

/** Formats a CRI error like grpc-go. */
export function criErrorText(error: CriError): string {
  return `rpc error: code = ${error.code} desc = ${error.message}`;
}
