/** A proxy's configuration subscription. */
import { SECOND, STREAM_END, type Task } from "./kernel";
import { namesOf, type Call } from "./runtime";
import { resolve } from "./shell";

/** Subscribes to `host:port`, reconnecting on failure. The last configuration stays in effect meanwhile. */
export function* subscribe(call: Call, server: string, request: object, take: (item: unknown) => void): Task {
  const { process } = call;
  const [host = "", port] = server.split(":");
  const names = namesOf(call);
  process.kernel.setQuiet(true);
  for (;;) {
    const found = yield* resolve(process, host, names, 5 * SECOND);
    if (found.ok) {
      const connection = process.connect(found.value.address, Number(port));
      const exchange = connection.start(request, { timeout: 5 * SECOND });
      const answer = yield* exchange.response;
      while (answer.ok) {
        const item = yield* exchange.inbox.receive();
        if (item === STREAM_END) break;
        take(item);
      }
      connection.close();
    }
    yield 1 * SECOND;
  }
}
