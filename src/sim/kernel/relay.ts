/** Helpers for programs that relay a connection's traffic over another connection. */
import { STREAM_END, type Connection, type Exchange } from "./connection";
import type { Process } from "./process";
import type { Task } from "./task";

/** The upstream connection of each incoming one. */
const onward = new WeakMap<Connection, Connection>();

/** Links two connections, so that each closes with the other. */
export function join(near: Connection, far: Connection): void {
  onward.set(near, far);
  near.closed.addWaiter({ settled: () => far.close() });
  far.closed.addWaiter({ settled: () => near.abort() });
}

function* passInput(from: Exchange, to: Exchange): Task {
  for (let item = yield* from.input.receive(); item !== STREAM_END; item = yield* from.input.receive())
    to.send(item);
}

/** Sends the response to the original client, then relays any stream in both directions. */
export function* passBack(process: Process, asked: Exchange, passed: Exchange, answer: unknown): Task {
  if (!passed.streaming) {
    asked.respond(answer);
    return;
  }
  asked.begin(answer);
  process.spawn("tunnel", passInput(asked, passed));
  yield* passed.passOn(asked);
  if (passed.endError === undefined) asked.end();
}

function* relay(process: Process, asked: Exchange, far: Connection): Task {
  const passed = far.start(asked.request, { timeout: 0 });
  asked.closed.addWaiter({ settled: () => passed.cancel() });
  const answer = yield* passed.response;
  if (answer.ok) yield* passBack(process, asked, passed, answer.value);
}

/** Relays a request. @returns false if its connection has no upstream */
export function isPassedOn(process: Process, exchange: Exchange): boolean {
  const far = onward.get(exchange.connection);
  if (far !== undefined) process.spawn("tunnel", relay(process, exchange, far));
  return far !== undefined;
}
