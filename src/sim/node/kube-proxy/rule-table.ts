import { compareText } from "../../../shared/text/compare";
import { addressBits, isWithin, type Block } from "../../api/notation/cidr";
import type { Host, Translation } from "../../kernel/host";
import type { Process } from "../../kernel/process";
import type { Rng } from "../../kernel/rng";
import type { Micros } from "../../kernel/time";
import { usable, type Endpoint } from "./endpoints";
import type { ServicePortInfo } from "./service-ports";
import type { RequestRound } from "./rounds";

/** What happens to a new connection. */
export interface Rule {
  readonly service: string;
  readonly port: ServicePortInfo;
  /** The candidate endpoints. If empty, `none` applies. */
  readonly endpoints: readonly Endpoint[];
  readonly none: "reject" | "drop";
  /** Traffic forwarded to another node gets this node's source address, so that replies return through it. */
  readonly masquerade: boolean;
  readonly affinity: Micros;
  /** Connections from other sources are dropped. */
  readonly sources?: readonly Block[];
}

interface Sticky {
  readonly endpoint: Endpoint;
  used: Micros;
}

/** Rules by address and port. Nested maps avoid building a key for every connection. */
type Rules = Map<string, Map<number, Rule>>;

export function isAmong(blocks: readonly Block[], ip: string): boolean {
  const bits = addressBits(ip) ?? "";
  return blocks.some((block) => isWithin(bits, block));
}

function put(rules: Rules, ip: string, port: number, rule: Rule): void {
  let ofIp = rules.get(ip);
  if (ofIp === undefined) rules.set(ip, (ofIp = new Map()));
  ofIp.set(port, rule);
}

/** Takes the rule of a port away, unless another Service has that port by now. */
function drop(rules: Map<number, Rule> | undefined, port: number, { name }: ServicePortInfo): void {
  if (rules?.get(port)?.service === name) rules.delete(port);
}

const installed = new WeakMap<Host, RuleTable>();

/**
 * The packet rules of one node: kernel state that stays when kube-proxy dies (`pkg/proxy/iptables/proxier.go`
 * syncProxyRules, `pkg/proxy/topology.go` CategorizeEndpoints).
 */
export class RuleTable {
  readonly pods: string;
  /** For rounds alone: who wrote these rules, and the requests that somebody follows to them. */
  writer: Process | undefined;
  readonly traced = new Set<RequestRound>();
  /** The time of each Service's last change, for traces. */
  readonly writtenAt = new Map<string, Micros>();
  readonly #host: Host;
  readonly #nodeName: string;
  readonly #rng: Rng;
  /** For connections from here: by cluster address, and by addresses outside. */
  readonly #internal: Rules = new Map();
  /** For connections that come in to addresses outside the cluster. */
  readonly #external: Rules = new Map();
  readonly #nodePortsInternal = new Map<number, Rule>();
  readonly #nodePortsExternal = new Map<number, Rule>();
  readonly #sticky = new Map<string, Sticky>();
  readonly #programmed = new Map<string, readonly ServicePortInfo[]>();

  /** @param pods where the cluster's pods have their addresses */
  constructor(host: Host, nodeName: string, pods = "10.244.0.0/16") {
    this.pods = pods;
    this.#host = host;
    this.#nodeName = nodeName;
    this.#rng = host.kernel.rng(`netfilter/${host.name}`);
  }

  /** The table that a host goes by. */
  static of(host: Host): RuleTable | undefined {
    return host.packetRules === undefined ? undefined : installed.get(host);
  }

  /** Makes these rules the host's. */
  install(): void {
    installed.set(this.#host, this);
    this.#host.packetRules = (dst, incoming, source) => this.translate(dst, incoming, source);
  }

  /** What there are rules for, by Service. */
  get ports(): readonly ServicePortInfo[] {
    return [...this.#programmed].sort(([a], [b]) => compareText(a, b)).flatMap(([, ports]) => ports);
  }

  portsOf(key: string): readonly ServicePortInfo[] {
    return this.#programmed.get(key) ?? [];
  }

  /** The endpoints that are on this node. */
  localOf(port: ServicePortInfo): readonly Endpoint[] {
    return this.#rule(port, true, false).endpoints;
  }

  /** How many ready endpoints are on this node. */
  readyHere({ all }: ServicePortInfo): number {
    return all.filter((endpoint) => endpoint.ready && endpoint.nodeName === this.#nodeName).length;
  }

  /** Services that have rules. */
  get services(): IterableIterator<string> {
    return this.#programmed.keys();
  }

  /** Rules of a service by its key; an empty list takes them away. False: nothing had to be changed. */
  program(key: string, ports: readonly ServicePortInfo[]): boolean {
    const before = this.#programmed.get(key);
    if (before === ports || (before === undefined && ports.length === 0)) return false;
    for (const port of before ?? []) this.#remove(port);
    for (const port of ports) this.#add(port);
    if (ports.length === 0) this.#programmed.delete(key);
    else this.#programmed.set(key, ports);
    if (ports.length === 0) this.writtenAt.delete(key);
    else this.writtenAt.set(key, this.#host.kernel.now);
    return true;
  }

  /** Where a connection to an address goes; undefined: there is no rule for it. */
  translate(dst: { ip: string; port: number }, incoming: boolean, source: string): Translation | undefined {
    const rule = this.ruleFor(dst, incoming);
    if (rule === undefined) return undefined;
    if (rule.sources !== undefined && !isAmong(rule.sources, source)) return "drop";
    const endpoint = this.#choose(rule, source);
    if (this.traced.size > 0) this.#trace(rule, source, endpoint);
    if (endpoint === undefined) return rule.none;
    return { ip: endpoint.ip, port: endpoint.port, masquerade: rule.masquerade || undefined };
  }

  #trace({ service }: Rule, source: string, endpoint: Endpoint | undefined): void {
    const round = [...this.traced].find((one) => one.source === source && one.port?.name === service);
    if (!round) return;
    this.traced.delete(round);
    round.port = this.portsOf(round.subject).find(({ name }) => name === service);
    round.matchedAt = this.#host.kernel.now;
    round.target = endpoint?.ip;
  }

  ruleFor(dst: { ip: string; port: number }, incoming: boolean): Rule | undefined {
    if (dst.ip === this.#host.ip) {
      return (incoming ? this.#nodePortsExternal : this.#nodePortsInternal).get(dst.port);
    }
    const external = incoming ? this.#external.get(dst.ip)?.get(dst.port) : undefined;
    return external ?? this.#internal.get(dst.ip)?.get(dst.port);
  }

  #choose(rule: Rule, source: string): Endpoint | undefined {
    const { endpoints, affinity } = rule;
    const n = endpoints.length;
    if (n === 0) return undefined;
    if (affinity === 0) return n === 1 ? endpoints[0] : endpoints[this.#rng.below(n)];
    const { now } = this.#host.kernel;
    const key = `${rule.service}|${source}`;
    const sticky = this.#sticky.get(key);
    if (sticky !== undefined && now - sticky.used < affinity) {
      const same = endpoints.find((e) => e.ip === sticky.endpoint.ip && e.port === sticky.endpoint.port);
      if (same !== undefined) {
        sticky.used = now;
        return same;
      }
    }
    const endpoint = endpoints[this.#rng.below(n)] as Endpoint;
    this.#sticky.set(key, { endpoint, used: now });
    return endpoint;
  }

  #add(port: ServicePortInfo): void {
    const internal = this.#rule(port, port.internalLocal, false);
    for (const ip of port.clusterIps) put(this.#internal, ip, port.port, internal);
    // From inside the cluster, addresses outside are short-cut, whatever the policy for outside traffic is.
    const cluster = this.#rule(port, false, !port.externalLocal);
    const external = port.externalLocal ? this.#rule(port, true, false) : cluster;
    for (const ip of [...port.externalIps, ...port.loadBalancerIps]) {
      const sources = port.loadBalancerIps.includes(ip) ? port.guarded?.sources : undefined;
      const guarded = (rule: Rule): Rule => (sources === undefined ? rule : { ...rule, sources });
      put(this.#internal, ip, port.port, guarded(cluster));
      put(this.#external, ip, port.port, guarded(external));
    }
    if (port.nodePort === 0) return;
    this.#nodePortsInternal.set(port.nodePort, cluster);
    this.#nodePortsExternal.set(port.nodePort, external);
  }

  #remove(port: ServicePortInfo): void {
    for (const ip of [...port.clusterIps, ...port.externalIps, ...port.loadBalancerIps])
      for (const rules of [this.#internal, this.#external]) {
        drop(rules.get(ip), port.port, port);
        if (rules.get(ip)?.size === 0) rules.delete(ip);
      }
    drop(this.#nodePortsInternal, port.nodePort, port);
    drop(this.#nodePortsExternal, port.nodePort, port);
  }

  #rule(port: ServicePortInfo, local: boolean, masquerade: boolean): Rule {
    const { name: service, affinity } = port;
    if (!local) return { service, port, endpoints: port.cluster, none: "reject", masquerade, affinity };
    const endpoints = usable(port.all.filter((e) => e.nodeName === this.#nodeName));
    const none = port.cluster.length === 0 ? "reject" : "drop";
    return { service, port, endpoints, none, masquerade, affinity };
  }
}
