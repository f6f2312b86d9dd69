/** socat between TCP and one of TCP, stdio or a command. Always behaves as with `fork`. */
import type { Exchange } from "../../kernel/connection";
import { Future } from "../../kernel/future";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import { resolve } from "../network/resolver";
import type { ShellIo } from "../shell/shell-io";
import { reportToolError } from "./inputs";
import { respondWithText, nc } from "./network-tools";
import { options } from "./options";

const LISTENS = /^tcp4?-l(?:isten)?:(\d+)(?:,|$)/i;
const CONNECTS = /^tcp4?(?:-connect)?:([^:,]+):(\d+)(?:,|$)/i;
const BIND = /^tcp4?-l.*,bind=([^,]+)/i;
const STREAMS = /^(?:-|stdio|stdin|stdout)(?:,|$)/i;
const COMMAND = /^(?:system|exec):((?:[^\\,]|\\.)+)/is;
const KNOWN = "TCP-LISTEN:PORT with TCP:HOST:PORT, SYSTEM:COMMAND or -, and - with TCP:HOST:PORT";

/** The interval for re-resolving the target. Real socat resolves it for each connection. */
const LOOKS_AGAIN = 10 * SECOND;

function* forward(
  { process, place }: ShellIo,
  port: number,
  name: string,
  to: number,
  address?: string,
): Task<never> {
  let found = yield* resolve(process, name, place.system.names);
  process.listenProxy(
    port,
    (_, attempt) => (found.ok && attempt === 0 ? { ip: found.value.address, port: to } : undefined),
    undefined,
    [address],
  );
  for (;;) {
    yield LOOKS_AGAIN;
    found = yield* resolve(process, name, place.system.names);
  }
}

function* serve(io: ShellIo, port: number, command: string, address?: string): Task {
  const { process } = io;
  function* respond(exchange: Exchange): Task {
    respondWithText(exchange, yield* io.output(command));
  }
  process.listen(port, (exchange) => void process.spawn("fork", respond(exchange)), undefined, [address]);
  yield* new Future<void>(process.kernel);
}

export function* socat(io: ShellIo): Task<number> {
  const { rest, problem } = options(io.args, { flags: "dvxuU4", values: "tT" });
  if (problem !== undefined) return reportToolError(io, problem);
  if (rest.length !== 2)
    return reportToolError(io, `exactly 2 addresses required (there are ${rest.length})`);
  const among = (form: RegExp): readonly string[] => rest.flatMap((one) => form.exec(one) ?? []);
  const [[, port], [, name, to = ""], [, command]] = [among(LISTENS), among(CONNECTS), among(COMMAND)];
  const [, address] = among(BIND);
  const other = port === undefined ? name && [name, to] : ["-lk", "-s", address ?? "0.0.0.0", "-p", port];
  if (other && among(STREAMS).length > 0) return yield* nc({ ...io, args: other });
  const number = Number(port);
  if (!(number > 0 && number < 65_536) || (name ?? command) === undefined)
    return reportToolError(io, `Kubarium supports only ${KNOWN}`);
  const { process } = io;
  if (process.host.isTaken(process.ip, number))
    return reportToolError(io, `bind(0.0.0.0:${port}): Address already in use`);
  try {
    if (name !== undefined) yield* forward(io, number, name, Number(to), address);
    else yield* serve(io, number, command?.replaceAll(/\\([:,])/g, "$1") ?? "", address);
    return 0;
  } finally {
    process.unlisten(number);
  }
}
