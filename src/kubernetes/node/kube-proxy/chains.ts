/** kube-proxy's rules as netfilter chains (`pkg/proxy/iptables/proxier.go`), computed on demand. */
import { sha256 } from "../../../shared/encoding/digests";
import { compareText } from "../../../shared/text/compare";
import type { Host } from "../../../machine/kernel/host";
import { SECOND } from "../../../machine/kernel/time";
import type { Endpoint } from "./endpoints";
import { isAmong, RuleTable } from "./rule-table";
import type { ServicePortInfo } from "./service-ports";

/** The `iptables -A` arguments of one rule. */
export interface ChainRule {
  readonly chain: string;
  readonly source?: string | undefined;
  readonly destination?: string | undefined;
  readonly protocol?: string | undefined;
  /** Matches that precede the comment. */
  readonly beforeComment?: string;
  readonly comment?: string | undefined;
  /** Further conditions. */
  readonly when?: string;
  /** The target and its options. */
  readonly jump: string;
}

export interface Tables {
  readonly filter: readonly ChainRule[];
  readonly nat: readonly ChainRule[];
}

const BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

/** A chain name suffix: the first 16 characters of a base32 hash. */
function hashed(text: string): string {
  const digest = BigInt(`0x${sha256(Array.from(text, (c) => c.charCodeAt(0))).slice(0, 20)}`);
  return Array.from({ length: 16 }, (_, i) => BASE32[Number((digest >> BigInt(75 - 5 * i)) & 31n)]).join("");
}

const MARK = "KUBE-MARK-MASQ";
const REJECT = "REJECT --reject-with icmp-port-unreachable";
const LOOPBACK = "127.0.0.0/8";
const TO_THIS_NODE = "-m addrtype --dst-type LOCAL";
const BY_SOURCE = "--mask 255.255.255.255 --rsource";
/** The kernel stores a probability as a fraction of 2^31, so a third is printed as 0.33333333349. */
const PROBABILITY_SCALE = 0x8000_0000;

/** iptables prints two spaces before the name. */
const counter = (name: string): string => `-m nfacct --nfacct-name  ${name}`;
const addressOf = ({ ip, port }: Endpoint): string => `${ip}:${port}`;
const onlyIf = (condition: boolean, ...rules: ChainRule[]): ChainRule[] => (condition ? rules : []);

const newConnectionJumps = (chains: readonly string[], comment: string, jump: string): ChainRule[] =>
  chains.map((chain) => ({ chain, beforeComment: "-m conntrack --ctstate NEW", comment, jump }));

/** Rules that do not depend on Services. */
const FILTER: readonly ChainRule[] = [
  ...newConnectionJumps(
    ["INPUT", "FORWARD", "OUTPUT"],
    "kubernetes load balancer firewall",
    "KUBE-PROXY-FIREWALL",
  ),
  { chain: "INPUT", comment: "kubernetes health check service ports", jump: "KUBE-NODEPORTS" },
  { chain: "FORWARD", comment: "kubernetes forwarding rules", jump: "KUBE-FORWARD" },
  ...newConnectionJumps(["FORWARD", "OUTPUT"], "kubernetes service portals", "KUBE-SERVICES"),
  ...newConnectionJumps(
    ["INPUT", "FORWARD"],
    "kubernetes externally-visible service portals",
    "KUBE-EXTERNAL-SERVICES",
  ),
  ...["INPUT", "OUTPUT"].map((chain) => ({ chain, jump: "KUBE-FIREWALL" })),
  {
    chain: "KUBE-FIREWALL",
    source: `! ${LOOPBACK}`,
    destination: LOOPBACK,
    comment: "block incoming localnet connections",
    when: "-m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT",
    jump: "DROP",
  },
  {
    chain: "KUBE-FORWARD",
    when: `-m conntrack --ctstate INVALID ${counter("ct_state_invalid_dropped_pkts")}`,
    jump: "DROP",
  },
  {
    chain: "KUBE-FORWARD",
    comment: "kubernetes forwarding rules",
    when: "-m mark --mark 0x4000/0x4000",
    jump: "ACCEPT",
  },
  {
    chain: "KUBE-FORWARD",
    comment: "kubernetes forwarding conntrack rule",
    when: "-m conntrack --ctstate RELATED,ESTABLISHED",
    jump: "ACCEPT",
  },
];

const NAT: readonly ChainRule[] = [
  ...["PREROUTING", "OUTPUT"].map((chain) => ({
    chain,
    comment: "kubernetes service portals",
    jump: "KUBE-SERVICES",
  })),
  { chain: "POSTROUTING", comment: "kubernetes postrouting rules", jump: "KUBE-POSTROUTING" },
  { chain: MARK, jump: "MARK --set-xmark 0x4000/0x4000" },
  { chain: "KUBE-POSTROUTING", when: "-m mark ! --mark 0x4000/0x4000", jump: "RETURN" },
  { chain: "KUBE-POSTROUTING", jump: "MARK --set-xmark 0x4000/0x0" },
  {
    chain: "KUBE-POSTROUTING",
    comment: "kubernetes service traffic requiring SNAT",
    jump: "MASQUERADE --random-fully",
  },
];

/** Returns a node's kube-proxy rules, if it has any. */
export function tablesOn(host: Host): Tables | undefined {
  const table = RuleTable.of(host);
  if (table === undefined) return undefined;
  const filter = [...FILTER];
  const nat = [...NAT];
  for (const port of table.ports) {
    const rules = new PortRules(port, table);
    filter.push(...rules.filter());
    nat.push(...rules.nat(host.ip));
  }
  nat.push({
    chain: "KUBE-SERVICES",
    comment: "kubernetes service nodeports; NOTE: this must be the last rule in this chain",
    when: TO_THIS_NODE,
    jump: "KUBE-NODEPORTS",
  });
  return { filter, nat };
}

/** The rules of one port of a Service. */
class PortRules {
  readonly #port: ServicePortInfo;
  readonly #pods: string;
  /** `default/web:http` */
  readonly #name: string;
  readonly #protocol: string;
  readonly #hash: string;
  readonly #local: readonly Endpoint[];
  /** Whether the internal and the external traffic policy leave this node any endpoint to use. */
  readonly #servesInternal: boolean;
  readonly #servesExternal: boolean;

  constructor(port: ServicePortInfo, table: RuleTable) {
    const { portName: name, protocol } = port;
    this.#port = port;
    this.#pods = table.pods;
    this.#name = port.name.replace(/:[^:]*$/, "") + (name === "" ? "" : `:${name}`);
    this.#protocol = protocol.toLowerCase();
    this.#hash = hashed(this.#name + this.#protocol);
    this.#local = table.localOf(port);
    this.#servesInternal = (port.internalLocal ? this.#local : port.cluster).length > 0;
    this.#servesExternal = (port.externalLocal ? this.#local : port.cluster).length > 0;
  }

  /** Drops or rejects packets that `nat` leaves untranslated, and accepts health checks. */
  filter(): ChainRule[] {
    const { cluster, clusterIps, externalIps, loadBalancerIps, nodePort, healthCheckPort, guarded } =
      this.#port;
    const [reason, jump] =
      cluster.length > 0 ? ["has no local endpoints", "DROP"] : ["has no endpoints", REJECT];
    const chain = "KUBE-EXTERNAL-SERVICES";
    return [
      ...onlyIf(!this.#servesInternal, ...this.#matchIps("KUBE-SERVICES", clusterIps, reason, jump)),
      ...onlyIf(
        !this.#servesExternal,
        ...this.#matchIps(chain, [...externalIps, ...loadBalancerIps], reason, jump),
      ),
      ...onlyIf(!this.#servesExternal && nodePort !== 0, {
        chain,
        protocol: this.#protocol,
        comment: `${this.#name} ${reason}`,
        when: `${TO_THIS_NODE} ${this.#matchPort(nodePort)}`,
        jump,
      }),
      ...onlyIf(
        guarded !== undefined && cluster.length > 0,
        ...this.#matchIps(
          "KUBE-PROXY-FIREWALL",
          loadBalancerIps,
          `traffic not accepted by ${this.#chain("FW")}`,
          "DROP",
        ),
      ),
      ...onlyIf(healthCheckPort !== 0, {
        chain: "KUBE-NODEPORTS",
        protocol: "tcp",
        comment: `${this.#name} health check node port`,
        when: `-m tcp --dport ${healthCheckPort}`,
        jump: "ACCEPT",
      }),
    ];
  }

  nat(nodeIp: string): ChainRule[] {
    const { cluster, nodePort, externalIps, loadBalancerIps, internalLocal, externalLocal } = this.#port;
    if (cluster.length === 0) return [];
    const isExposed = nodePort !== 0 || externalIps.length > 0 || loadBalancerIps.length > 0;
    const clusterWide = !internalLocal || isExposed ? cluster : [];
    const local = internalLocal || (isExposed && externalLocal) ? this.#local : [];
    return [
      ...(this.#servesInternal ? this.#clusterIpRules() : []),
      ...(isExposed
        ? [...this.#externalJumps(), ...this.#firewallChain(nodeIp), ...this.#externalChain()]
        : []),
      ...this.#balancingChain("SVC", clusterWide),
      ...this.#balancingChain("SVL", local),
      ...[...new Set([...clusterWide, ...local])].flatMap((endpoint) => this.#endpointChain(endpoint)),
    ];
  }

  #chain(kind: string): string {
    return `KUBE-${kind}-${this.#hash}`;
  }

  #endpointChainName(address: string): string {
    return `KUBE-SEP-${hashed(this.#name + this.#protocol + address)}`;
  }

  #matchPort(port: number): string {
    return `-m ${this.#protocol} --dport ${port}`;
  }

  #matchIps(
    chain: string,
    ips: readonly string[],
    remark: string,
    jump: string,
    source?: string,
  ): ChainRule[] {
    return ips.map((ip) => ({
      chain,
      source,
      destination: `${ip}/32`,
      protocol: this.#protocol,
      comment: `${this.#name} ${remark}`,
      when: this.#matchPort(this.#port.port),
      jump,
    }));
  }

  #clusterIpRules(): ChainRule[] {
    const { clusterIps, internalLocal } = this.#port;
    const chain = this.#chain(internalLocal ? "SVL" : "SVC");
    return [
      ...this.#matchIps("KUBE-SERVICES", clusterIps, "cluster IP", chain),
      ...this.#matchIps(chain, clusterIps, "cluster IP", MARK, `! ${this.#pods}`),
    ];
  }

  #externalJumps(): ChainRule[] {
    const { externalIps, loadBalancerIps, nodePort, guarded } = this.#port;
    const [when, jump] = [this.#matchPort(nodePort), this.#chain("EXT")];
    const rule = { chain: "KUBE-NODEPORTS", protocol: this.#protocol, comment: this.#name, when, jump };
    const counted = {
      ...rule,
      destination: LOOPBACK,
      when: `${when} ${counter("localhost_nps_accepted_pkts")}`,
    };
    return [
      ...this.#matchIps("KUBE-SERVICES", externalIps, "external IP", jump),
      ...this.#matchIps(
        "KUBE-SERVICES",
        loadBalancerIps,
        "loadbalancer IP",
        guarded ? this.#chain("FW") : jump,
      ),
      ...onlyIf(nodePort !== 0, counted, rule),
    ];
  }

  #firewallChain(nodeIp: string): ChainRule[] {
    const { guarded, loadBalancerIps } = this.#port;
    if (guarded === undefined || loadBalancerIps.length === 0) return [];
    const chain = this.#chain("FW");
    const comment = `${this.#name} loadbalancer IP`;
    // A node that holds the load balancer's IP uses it as the source of its own requests.
    const own = isAmong(guarded.sources, nodeIp) ? loadBalancerIps.map((ip) => `${ip}/32`) : [];
    return [
      ...[...guarded.ranges, ...own].map((source) => ({ chain, source, comment, jump: this.#chain("EXT") })),
      { chain, comment: `other traffic to ${this.#name} will be dropped by KUBE-PROXY-FIREWALL`, jump: "" },
    ];
  }

  #externalChain(): ChainRule[] {
    const chain = this.#chain("EXT");
    const of = (what: string): string => `${what} for ${this.#name} external destinations`;
    if (!this.#port.externalLocal)
      return [
        { chain, comment: of("masquerade traffic"), jump: MARK },
        { chain, jump: this.#chain("SVC") },
      ];
    const isLocal = "-m addrtype --src-type LOCAL";
    return [
      { chain, source: this.#pods, comment: of("pod traffic"), jump: this.#chain("SVC") },
      { chain, comment: of("masquerade LOCAL traffic"), when: isLocal, jump: MARK },
      { chain, comment: of("route LOCAL traffic"), when: isLocal, jump: this.#chain("SVC") },
      ...onlyIf(this.#servesExternal, { chain, jump: this.#chain("SVL") }),
    ];
  }

  #endpointChain(endpoint: Endpoint): ChainRule[] {
    const address = addressOf(endpoint);
    const chain = this.#endpointChainName(address);
    const affinity = this.#port.affinity > 0 ? `-m recent --set --name ${chain} ${BY_SOURCE} ` : "";
    return [
      { chain, source: `${endpoint.ip}/32`, comment: this.#name, jump: MARK },
      {
        chain,
        protocol: this.#protocol,
        comment: this.#name,
        when: `${affinity}-m ${this.#protocol}`,
        jump: `DNAT --to-destination ${address}`,
      },
    ];
  }

  /** With n endpoints remaining, a rule matches with probability 1/n, so all get an equal share. */
  #balancingChain(kind: "SVC" | "SVL", endpoints: readonly Endpoint[]): ChainRule[] {
    const addresses = endpoints.map(addressOf).sort(compareText);
    const seconds = this.#port.affinity / SECOND;
    const jumps = (match: (jump: string, remaining: number) => string): ChainRule[] =>
      addresses.map((address, i) => {
        const jump = this.#endpointChainName(address);
        const when = match(jump, addresses.length - i);
        return { chain: this.#chain(kind), comment: `${this.#name} -> ${address}`, when, jump };
      });
    const sticky = (jump: string): string =>
      `-m recent --rcheck --seconds ${seconds} --reap --name ${jump} ${BY_SOURCE}`;
    return [...(seconds > 0 ? jumps(sticky) : []), ...jumps((_, remaining) => matchOneIn(remaining))];
  }
}

function matchOneIn(count: number): string {
  // kube-proxy passes ten digits.
  const stored = Math.round(Number((1 / count).toFixed(10)) * PROBABILITY_SCALE) / PROBABILITY_SCALE;
  return count === 1 ? "" : `-m statistic --mode random --probability ${stored.toFixed(11)}`;
}
