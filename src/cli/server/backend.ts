import type { StreamInput } from "../../shared/http/http";
import type { HttpRequestSpec } from "../../cluster/commands";
import type { StreamSink } from "../../cluster/machines/workstation";

/** An in-flight request. */
export interface Call {
  /** Cancels the request. The sink receives no further callbacks. */
  cancel(): void;
  /** Sends input on a streaming request (`exec`). */
  send?(input: StreamInput): void;
}

/** The target of forwarded requests: the operator's workstation in the simulation. */
export interface Backend {
  /** Sends a request and reports the result to `sink`. */
  stream(request: HttpRequestSpec, sink: StreamSink): Call;
  /** The cluster time of the latest output, in virtual microseconds. */
  now(): number;
}
