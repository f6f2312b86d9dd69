/** User-defined rules in a machine's `filter` table. Lost on power-off. */
import type { Host, HostFirewall, Packet } from "../../../../machine/kernel/host";
import { ECHO_PORT } from "../../../../machine/userland/network/dial";
import { matchesPacket, type PacketFields, type Rule } from "./rule";

export const FILTER_CHAINS: readonly string[] = ["INPUT", "FORWARD", "OUTPUT"];
/** Client ports are not simulated, so use a fixed port in the Linux ephemeral range. */
const CLIENT_PORT = "45678";

export interface Chain {
  readonly rules: Rule[];
  /** The number of user rules that precede kube-proxy's rules. */
  early: number;
  /** The default policy, or undefined for a user-defined chain. */
  policy: "ACCEPT" | "DROP" | undefined;
}

export const emptyChain = (policy?: Chain["policy"]): Chain => ({ rules: [], early: 0, policy });

type Verdict = "ACCEPT" | "DROP" | "REJECT" | undefined;
export type Chains = Map<string, Chain>;

const tables = new WeakMap<HostFirewall, Chains>();

export function chainsOn({ firewall: ownFilter }: Host): Chains {
  return (
    (ownFilter && tables.get(ownFilter)) ?? new Map(FILTER_CHAINS.map((name) => [name, emptyChain("ACCEPT")]))
  );
}

/** Installs the rules on a host. They also apply to established connections. */
export function enforce(host: Host, chains: Chains): void {
  host.firewall = (packet, isOpen) => judge(host, chains, packet, isOpen);
  tables.set(host.firewall, chains);
  for (const connection of Array.from(host.kernel.network.connections))
    if (connection.touches(host)) connection.filtersChanged();
}

function judge(
  host: Host,
  chains: Chains,
  { source, ip, ...packet }: Packet,
  isOpen: boolean,
): ReturnType<HostFirewall> {
  const isPing = packet.port === ECHO_PORT;
  const [protocol, port] = [isPing ? "icmp" : packet.protocol.toLowerCase(), String(packet.port)];
  const ctstate = isOpen ? "ESTABLISHED" : "NEW";
  const forth = { source, destination: ip, protocol, sport: CLIENT_PORT, dport: port, ctstate, icmp: "8" };
  const back = {
    source: ip,
    destination: source,
    protocol,
    sport: port,
    dport: CLIENT_PORT,
    ctstate: "ESTABLISHED",
    icmp: "0",
  };
  const verdict = stop(host, chains, forth);
  if (verdict === "REJECT" && !isPing) return "reject";
  return (verdict ?? stop(host, chains, back)) && "drop";
}

/** Evaluates a packet against the chains that it traverses. */
function stop(host: Host, chains: Chains, packet: Omit<PacketFields, "in" | "out">): Verdict {
  const { source, destination } = packet;
  const link = (ip: string): string => (ip === host.ip ? "lo" : host.ownsAddress(ip) ? "cni0" : "eth0");
  const fields = { ...packet, in: link(source), out: link(destination) };
  const own = [...(source === host.ip ? ["OUTPUT"] : []), ...(destination === host.ip ? ["INPUT"] : [])];
  const forward = chains.get("FORWARD");
  if (own.length === 0 && packet.ctstate === "ESTABLISHED" && host.packetRules && forward) {
    // KUBE-FORWARD accepts established connections, so only the rules before it can stop them.
    const early = new Map(chains).set("FORWARD", {
      ...forward,
      rules: forward.rules.slice(0, forward.early),
    });
    const verdict = through(early, "FORWARD", fields, new Set());
    return verdict === "ACCEPT" ? undefined : verdict;
  }
  return (own.length === 0 ? ["FORWARD"] : own)
    .map((name) => through(chains, name, fields, new Set()) ?? chains.get(name)?.policy)
    .find((verdict) => verdict !== "ACCEPT");
}

/** @param passed chains already visited for this packet, including those in progress */
function through(chains: Chains, name: string, packet: PacketFields, passed: Set<string>): Verdict {
  if (passed.has(name)) return undefined;
  passed.add(name);
  for (const rule of chains.get(name)?.rules ?? []) {
    const [target = ""] = matchesPacket(rule, packet) ? rule.jump : [];
    if (target === "RETURN") break;
    const verdict =
      target === "ACCEPT" || target === "DROP" || target === "REJECT"
        ? target
        : through(chains, target, packet, passed);
    if (verdict !== undefined) return verdict;
  }
  return undefined;
}
