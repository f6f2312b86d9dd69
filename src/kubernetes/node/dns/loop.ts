/** CoreDNS's `loop` plugin: sends itself a query with a random name, and exits if that query keeps returning. */
import type { Exchange } from "../../../machine/kernel/exchange";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import type { DnsAnswer, DnsQuery } from "../../../machine/wire/dns";

/** A probe that gets no answer is repeated for this long (plugin/loop/setup.go). */
const PROBE_PERIOD: Micros = 30 * SECOND;
const PROBE_TIMEOUT: Micros = 2 * SECOND;
const MAX_SIGHTINGS = 2;

/** The plugin of one server block. */
export interface LoopProbe {
  /** Called for each incoming query. Exits the process if it detects a loop. */
  inspect(exchange: Exchange, query: DnsQuery): void;
}

export function startLoopProbe(process: Process, ip: string, port: number, zone: string): LoopProbe {
  const rng = process.kernel.rng("coredns-loop");
  const label = (): string => `${rng.between(1e8, 1e9)}${rng.between(1e8, 1e9)}`;
  const name = [label(), label(), zone].filter((part) => part !== "").join(".");
  let sightings = 0;

  function* probe(): Task {
    for (const end = process.now + PROBE_PERIOD; process.now < end; yield SECOND) {
      sightings = 0;
      const connection = process.connect(ip, port, { protocol: "UDP" });
      const result = yield* connection.call({ name, type: "HINFO" } satisfies DnsQuery, {
        timeout: PROBE_TIMEOUT,
      });
      connection.close();
      // The server is this process, so it responds with this type. SERVFAIL: no upstream server was reachable yet.
      if (result.ok && (result.value as DnsAnswer).code !== "SERVFAIL") return;
    }
  }
  process.spawn("loop", probe());

  return {
    inspect({ connection }, query) {
      if (query.name !== name || ++sightings <= MAX_SIGHTINGS) return;
      // Client ports are not simulated, so the port is synthetic.
      const from = `${connection.ip === ip ? ip : connection.source}:${rng.between(32_768, 61_000)}`;
      process.print(
        `[FATAL] plugin/loop: Loop (${from} -> :${port}) detected for zone "${zone}.", ` +
          `see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO ${name}."`,
      );
      process.exit(1, "Error");
    },
  };
}
