import type { HopBase, PacketAddresses, RouteHop, TraceHop } from "../../shared/contracts/request-trace";
import type { Host } from "../../machine/kernel/host";
import type { Address } from "../../machine/kernel/tracing";
import type { SpanRecord } from "./span-record";

/** A hop without the members that the list fills in. */
export type HopDetails<Hop = TraceHop> = Hop extends HopBase
  ? Omit<Hop, Exclude<keyof HopBase, "cause">>
  : never;

export const addressText = ({ ip, port }: Address): string => `${ip}:${port}`;

/** The hops of one call. Each hop's input addresses are the previous hop's output addresses. */
export class HopList {
  readonly hops: TraceHop[] = [];
  readonly #span: SpanRecord;
  readonly clientPort: number;
  readonly #initial: PacketAddresses;

  constructor(span: SpanRecord, sourceIp: string, destination: string) {
    this.#span = span;
    this.clientPort = span.clientPort ?? span.trace.nextClientPort();
    this.#initial = span.incoming ?? { source: `${sourceIp}:${this.clientPort}`, destination };
  }

  get packet(): PacketAddresses {
    const { source, destination } = this.hops.at(-1) ?? this.#initial;
    return { source, destination };
  }

  get failure(): TraceHop | undefined {
    const last = this.hops.at(-1);
    return last?.cause === undefined ? undefined : last;
  }

  add(host: Host, details: HopDetails, destination?: Address, sourceIp?: string): void {
    const { depth, caller } = this.#span;
    const before = this.packet;
    this.hops.push({
      ...details,
      host: host.name,
      time: host.kernel.now,
      source: sourceIp === undefined ? before.source : `${sourceIp}:${this.clientPort}`,
      destination: destination === undefined ? before.destination : addressText(destination),
      before,
      depth,
      caller,
    });
  }

  /** Removes the failure of a packet that is now retransmitted. */
  clearFailure(): void {
    if (this.failure !== undefined) this.hops.pop();
  }

  /** Adds a failed hop for the first broken link on the round trip. @returns true if a link is broken */
  addBrokenLink(route: readonly Host[]): boolean {
    const roundTrip = [...route, ...route.toReversed().slice(1)];
    for (const [index, to] of roundTrip.slice(1).entries()) {
      const from = roundTrip[index] ?? to;
      const reason = linkProblem(from, to);
      if (reason === undefined) continue;
      this.add(from, { kind: "route", to: to.name, cause: "unreachable", reason });
      return true;
    }
    return false;
  }
}

export function linkProblem(from: Host, to: Host): RouteHop["reason"] {
  if (!to.powered) return "powered-off";
  if (to.frozen) return "frozen";
  return from.kernel.network.fault(from, to)?.cut === true ? "link-cut" : undefined;
}
