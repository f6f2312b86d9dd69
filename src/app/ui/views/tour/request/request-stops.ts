/** Turns a request trace into the stops of its tour. */
import { insideMessages } from "../../../../i18n/inside";
import { exactSpanText } from "../../../../i18n/units";
import type { PacketAddresses, RequestTrace, TraceHop } from "../../../../../shared/contracts/request-trace";
import { hopText, type HopText, type NameOf } from "../../../../i18n/hop-text";

export interface RequestStop extends HopText {
  /** The stop's hop. Absent for the final stop, which shows the response. */
  readonly hop?: TraceHop;
  readonly state: "done" | "failed";
  readonly before: PacketAddresses;
  readonly after: PacketAddresses;
}

/** Maps each `IP:PORT` to the name of its client, node or pod, as far as the trace records it. */
export function addressOwners({ hops }: RequestTrace, nameOf: NameOf): ReadonlyMap<string, string> {
  const owners = new Map<string, string>();
  const callers = new Set<string>();
  for (const hop of hops) {
    if (!callers.has(hop.caller)) owners.set(hop.before.source, nameOf(hop.caller));
    callers.add(hop.caller);
    if (hop.kind === "service" && hop.source !== hop.before.source) owners.set(hop.source, hop.host);
    if (hop.kind === "pod" && hop.pod) owners.set(hop.destination, nameOf(hop.pod));
  }
  // Every pod and machine has its own loopback addresses.
  return new Map([...owners].filter(([address]) => !address.startsWith("127.")));
}

const durationText = (micros: number): string =>
  micros < 1e6 ? `${Math.max(1, Math.round(micros / 1e3))}\u00A0ms` : exactSpanText(micros);

/** The result as the client saw it. */
function resultOf({ status, ok, error, startedAt, endedAt }: RequestTrace): string {
  const { response } = insideMessages().request;
  const result = status ? `HTTP ${status}` : ok ? response.open : response.errors[error ?? "cancelled"];
  return response.after(result, durationText(endedAt - startedAt));
}

function responseStop(trace: RequestTrace, nameOf: NameOf): RequestStop {
  const { response } = insideMessages().request;
  const { ok, status, hops } = trace;
  const sent = hops.find(({ kind }) => kind !== "dns")?.before;
  const addresses = {
    source: sent?.destination ?? trace.url,
    destination: sent?.source ?? nameOf(trace.from),
  };
  const isRewritten = hops.some(({ kind }) => kind === "service");
  const caption = status
    ? response.arrives(String(status), isRewritten ? response.rewritten : "")
    : response[ok ? "connected" : "missing"];
  return {
    name: response.name,
    title: response.title(nameOf(trace.from)),
    caption,
    state: ok ? "done" : "failed",
    before: addresses,
    after: addresses,
    facts: [
      ["result", resultOf(trace)],
      ["body", trace.body?.trim().replaceAll(/\s+/g, " ")],
    ],
  };
}

/** One stop per hop. A failed request ends at the hop that failed, and any other with the response. */
export function requestStops(trace: RequestTrace, nameOf: NameOf): readonly RequestStop[] {
  const words = insideMessages().request;
  const { failedHop, omittedHops } = trace;
  const hops = failedHop === undefined ? trace.hops : trace.hops.slice(0, failedHop + 1);
  const isChain = hops.filter(({ kind }) => kind === "pod").length > 1;
  const stops = hops.map((hop, at): RequestStop => {
    const own = hopText(hop, nameOf);
    const next = hops[at + 1];
    const staleRules = hops
      .slice(0, at)
      .findLast(({ kind, caller }) => kind === "service" && caller === hop.caller);
    const isMisdirected = at === failedHop && staleRules?.kind === "service" && staleRules.stale;
    const callsOn = hop.kind === "pod" && next !== undefined && next.depth > hop.depth;
    return {
      ...own,
      ...(isChain && hop.kind === "pod" && hop.pod && { name: nameOf(hop.pod) }),
      ...(callsOn && { caption: { ...own.caption, more: words.pod.callsOn } }),
      hop,
      state: hop.cause ? "failed" : "done",
      // A failed lookup has the address of the DNS server, which must not look like its answer.
      before: hop.kind === "dns" && hop.cause ? hop : hop.before,
      after: hop,
      facts: [
        ...own.facts,
        [
          "outdated",
          isMisdirected
            ? words.service[staleRules.proxyRunning ? "stale" : "proxyDown"](staleRules.host)
            : undefined,
        ],
        ["note", omittedHops && at === trace.hops.length - 1 ? words.omitted(omittedHops) : undefined],
        ["result", at === failedHop ? resultOf(trace) : undefined],
      ],
    };
  });
  return failedHop === undefined || stops.length === 0 ? [...stops, responseStop(trace, nameOf)] : stops;
}
