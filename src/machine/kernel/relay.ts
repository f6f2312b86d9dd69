/** Helpers for programs that relay a connection's traffic over another connection. */
import { STREAM_END, type Connection, type Exchange } from "./connection";
import type { Process } from "./process";
import type { Task } from "./task";

/** The upstream connection of each incoming one. */
const upstreams = new WeakMap<Connection, Connection>();

/** Links two connections, so that each closes with the other. */
export function linkConnections(near: Connection, far: Connection): void {
  upstreams.set(near, far);
  near.closed.addWaiter({ settled: () => far.close() });
  far.closed.addWaiter({ settled: () => near.abort() });
}

function* relayInput(from: Exchange, to: Exchange): Task {
  for (let item = yield* from.input.receive(); item !== STREAM_END; item = yield* from.input.receive())
    to.send(item);
}

/** Sends the response to the original client, then relays any stream in both directions. */
export function* relayResponse(
  process: Process,
  incoming: Exchange,
  outgoing: Exchange,
  response: unknown,
): Task {
  if (!outgoing.streaming) {
    incoming.respond(response);
    return;
  }
  incoming.begin(response);
  process.spawn("tunnel", relayInput(incoming, outgoing));
  yield* outgoing.pipeTo(incoming);
  if (outgoing.endError === undefined) incoming.end();
}

function* relay(process: Process, incoming: Exchange, far: Connection): Task {
  const outgoing = far.start(incoming.request, { timeout: 0 });
  incoming.closed.addWaiter({ settled: () => outgoing.cancel() });
  const response = yield* outgoing.response;
  if (response.ok) yield* relayResponse(process, incoming, outgoing, response.value);
}

/** Relays a request. @returns false if its connection has no upstream */
export function tryRelay(process: Process, exchange: Exchange): boolean {
  const far = upstreams.get(exchange.connection);
  if (far !== undefined) process.spawn("tunnel", relay(process, exchange, far));
  return far !== undefined;
}
