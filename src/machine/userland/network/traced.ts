/** Traces the requests of command lines that a user typed. */
import type { Task } from "../../kernel/task";
import type { ClientResult } from "../../kernel/tracing";
import type { Group } from "../process/signals";
import type { ShellIo } from "../shell/shell-io";
import { urlText, type HttpFailure, type HttpOutcome, type Url } from "./http";

/** Without a limit, a load generator's loop would keep displacing the traces that the user wants to follow. */
const MAX_TRACES_PER_LINE = 20;

/** Each typed line and each background job has its own process group. */
const traceCounts = new WeakMap<Group, number>();

const CLIENT_ERRORS: Readonly<Record<HttpFailure, NonNullable<ClientResult["error"]>>> = {
  "unknown-host": "unresolved",
  "no-dns": "unresolved",
  refused: "refused",
  unreachable: "timeout",
  timeout: "timeout",
  reset: "reset",
  "no-tls": "tls",
  "old-tls": "tls",
  untrusted: "tls",
  "self-signed": "tls",
  expired: "tls",
  "not-yet-valid": "tls",
  misnamed: "tls",
};

export function clientResultOf(outcome: HttpOutcome): ClientResult {
  if (!outcome.ok) return { error: CLIENT_ERRORS[outcome.failure] };
  // A server that does not speak HTTP has no status.
  return outcome.status === 0 ? { error: "reset" } : { status: outcome.status, body: outcome.body };
}

/** Runs a request, and traces it unless it comes from a container's own program, a probe or a hook. */
export function* traceIfTyped(
  { process, place }: ShellIo,
  url: Url,
  request: Task<HttpOutcome>,
): Task<HttpOutcome> {
  const { kernel } = process;
  if (kernel.tracer === undefined || place.system.isUnattended === true) return yield* request;
  const count = traceCounts.get(place.group) ?? 0;
  if (count === MAX_TRACES_PER_LINE) return yield* request;
  traceCounts.set(place.group, count + 1);
  const trace = kernel.tracer().start(process, urlText(url));
  const outer = kernel.span;
  kernel.span = trace.span;
  try {
    const outcome = yield* request;
    kernel.span = outer;
    trace.end(clientResultOf(outcome));
    return outcome;
  } finally {
    trace.end({ error: "cancelled" });
  }
}
