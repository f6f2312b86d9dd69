import type { IngressMatch, PacketAddresses, TraceHop } from "../../shared/contracts/request-trace";
import type { Connection } from "../../machine/kernel/connection";
import type { Process } from "../../machine/kernel/process";
import type { ConnectionObserver, Span, SpanEvents } from "../../machine/kernel/tracing";
import { ConnectionRecord } from "./connection-record";
import { addressText, HopList } from "./hop-list";
import { LookupRecord } from "./lookup-record";
import { policyHop } from "./policy-hop";
import type { TraceRecord } from "./trace-record";

export interface CallPath {
  readonly hops: readonly TraceHop[];
  /** The deepest failure, if the call failed. */
  readonly failure?: TraceHop | undefined;
}

/** A DNS lookup, a connection or a tunnel. */
export interface CallRecord {
  /** Ends the call if it is still in flight. */
  path(): CallPath;
}

/** The calls that one process makes for a request. */
export class SpanRecord implements Span {
  readonly trace: TraceRecord;
  readonly depth: number;
  readonly caller: string;
  readonly process: Process;
  /** Set if the process is an ingress controller. */
  ingress: IngressMatch | undefined;
  /** The incoming packet's addresses, if the process is a relay. */
  incoming: PacketAddresses | undefined;
  /** The client port to reuse at the end of a tunnel, because the tunnel's last hop already shows it. */
  clientPort: number | undefined;
  readonly #calls: CallRecord[] = [];
  /** The lookup whose query is about to be sent. */
  #querying: LookupRecord | undefined;
  readonly #lookups = new Map<string, LookupRecord>();

  constructor(trace: TraceRecord, depth: number, caller: string, process: Process) {
    this.trace = trace;
    this.depth = depth;
    this.caller = caller;
    this.process = process;
  }

  get isEmpty(): boolean {
    return this.#calls.length === 0;
  }

  /** The span of the server that this span's process calls. A relay's span continues the same call. */
  child(server: Process, caller?: string): SpanRecord {
    return new SpanRecord(
      this.trace,
      this.depth + (caller === undefined ? 0 : 1),
      caller ?? this.caller,
      server,
    );
  }

  add<Call extends CallRecord>(call: Call): Call {
    const lookup = this.#querying;
    this.#querying = undefined;
    if (lookup !== undefined) lookup.transport = call;
    else this.#calls.push(call);
    return call;
  }

  observe(connection: Connection): ConnectionObserver | undefined {
    const isOwn = this.incoming === undefined && typeof connection.port === "number";
    return isOwn && this.trace.acceptsCalls ? this.add(new ConnectionRecord(this, connection)) : undefined;
  }

  emit<Name extends keyof SpanEvents>(name: Name, event: SpanEvents[Name]): void {
    if (this.incoming === undefined && this.trace.acceptsCalls) this.#handlers[name](event);
  }

  readonly #handlers: { readonly [Name in keyof SpanEvents]: (event: SpanEvents[Name]) => void } = {
    "lookup-start": ({ name }) => this.#lookups.set(name, this.add(new LookupRecord(this, name))),
    "query-start": ({ name, query, server }) => {
      this.#querying = this.#lookups.get(name);
      this.#querying?.onQuery(query, server);
    },
    "query-end": ({ name, code }) => this.#lookups.get(name)?.onResponse(code),
    "lookup-end": (event) => this.#lookups.get(event.name)?.onEnd(event),
    ingress: (match) => (this.ingress = match),
    external: (event) => this.#addExternal(event),
  };

  #addExternal({ packet, filteredBy, isBlocked }: SpanEvents["external"]): void {
    const { host } = this.process;
    const list = new HopList(this, packet.source, addressText(packet));
    const policy = policyHop(host, packet, false, filteredBy);
    if (policy !== undefined) list.add(host, policy);
    if (!isBlocked) list.add(host, { kind: "pod", endsIn: "internet" });
    else if (!list.failure) list.add(host, { kind: "route", cause: "unreachable", reason: "firewall" });
    this.add({ path: () => ({ hops: list.hops, failure: list.failure }) });
  }

  /** The hops of all calls, and the failure of the last call that failed. */
  path(): CallPath {
    const paths = this.#calls.map((call) => call.path());
    const hops = paths.flatMap((path) => path.hops);
    return { hops: hops.map(withCallAddresses), failure: paths.findLast(({ failure }) => failure)?.failure };
  }
}

/** A resolver knows no ports, so a successful lookup takes its addresses from the connection that follows it. */
function withCallAddresses(hop: TraceHop, index: number, hops: readonly TraceHop[]): TraceHop {
  const next = hops[index + 1];
  if (hop.kind !== "dns" || hop.cause !== undefined || next?.depth !== hop.depth) return hop;
  const { source, destination } = next.before;
  const [ip = "", port] = destination.split(":");
  if (!hop.addresses.includes(ip)) return hop;
  return { ...hop, source, destination, before: { source, destination: `${hop.name}:${port}` } };
}
