/** kube-proxy's rules as netfilter chains (`pkg/proxy/iptables/proxier.go`), computed on demand. */
import { sha256 } from "../../../shared/encoding/digests";
import type { Host } from "../../kernel/host";
import { SECOND } from "../../kernel/time";
import type { Endpoint } from "./endpoints";
import { RuleTable } from "./rule-table";
import type { ServicePortInfo, Spoken } from "./service-ports";

/** One rule, as the arguments by which `iptables -A` adds it. */
export interface ChainRule {
  readonly chain: string;
  readonly source?: string | undefined;
  readonly destination?: string | undefined;
  readonly protocol?: string | undefined;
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
const tcp = (protocol: string, port: number): string => `-m ${protocol} --dport ${port}`;

/** What every node has, whatever Services there are. */
const FILTER: readonly ChainRule[] = [
  ...["INPUT", "FORWARD", "OUTPUT"].map((chain) => ({
    chain,
    when: "-m conntrack --ctstate NEW",
    comment: "kubernetes load balancer firewall",
    jump: "KUBE-PROXY-FIREWALL",
  })),
  { chain: "INPUT", comment: "kubernetes health check service ports", jump: "KUBE-NODEPORTS" },
  ...["FORWARD", "OUTPUT"].map((chain) => ({
    chain,
    when: "-m conntrack --ctstate NEW",
    comment: "kubernetes service portals",
    jump: "KUBE-SERVICES",
  })),
  { chain: "FORWARD", comment: "kubernetes forwarding rules", jump: "KUBE-FORWARD" },
  { chain: "KUBE-FORWARD", when: "-m conntrack --ctstate INVALID", jump: "DROP" },
  {
    chain: "KUBE-FORWARD",
    comment: "kubernetes forwarding rules",
    when: "-m mark --mark 0x4000/0x4000",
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

/** The rules that a node goes by, as kube-proxy writes them; undefined: it has none. */
export function tablesOn(host: Host): Tables | undefined {
  const table = RuleTable.of(host);
  if (table === undefined) return undefined;
  const filter = [...FILTER];
  const nat = [...NAT];
  const chains: ChainRule[] = [];
  for (const port of table.ports) {
    for (const spoken of port.spoken) {
      const rules = new PortRules(port, spoken, table.pods);
      filter.push(...rules.refusals());
      nat.push(...rules.ways());
      chains.push(...rules.chains(table.localOf(port)));
    }
  }
  nat.push({
    chain: "KUBE-SERVICES",
    comment: "kubernetes service nodeports; NOTE: this must be the last rule in this chain",
    when: "-m addrtype --dst-type LOCAL",
    jump: "KUBE-NODEPORTS",
  });
  return { filter, nat: [...nat, ...chains] };
}

/** The rules of one port of a Service. */
class PortRules {
  readonly #port: ServicePortInfo;
  readonly #pods: string;
  /** `default/web:http` */
  readonly #name: string;
  readonly #protocol: string;
  readonly #hash: string;

  constructor(port: ServicePortInfo, { name, protocol }: Spoken, pods: string) {
    this.#port = port;
    this.#pods = pods;
    this.#name = port.name.replace(/:[^:]*$/, "") + (name === "" ? "" : `:${name}`);
    this.#protocol = protocol.toLowerCase();
    this.#hash = hashed(this.#name + this.#protocol);
  }

  /** REJECT rules for a port without endpoints. */
  refusals(): readonly ChainRule[] {
    const { cluster, port, clusterIps, externalIps, nodePort } = this.#port;
    if (cluster.length > 0) return [];
    const common = { protocol: this.#protocol, comment: `${this.#name} has no endpoints`, jump: REJECT };
    return [
      ...[...clusterIps, ...externalIps].map((ip) => ({
        chain: "KUBE-SERVICES",
        destination: `${ip}/32`,
        when: tcp(this.#protocol, port),
        ...common,
      })),
      ...(nodePort === 0
        ? []
        : [{ chain: "KUBE-NODEPORTS", when: tcp(this.#protocol, nodePort), ...common }]),
    ];
  }

  /** How packets come to the Service's own chains. */
  ways(): readonly ChainRule[] {
    const { cluster, port, clusterIps, externalIps, nodePort, internalLocal, guarded } = this.#port;
    if (cluster.length === 0) return [];
    const protocol = this.#protocol;
    const to = (ip: string, what: string, jump: string): ChainRule => ({
      chain: "KUBE-SERVICES",
      destination: `${ip}/32`,
      protocol,
      comment: `${this.#name} ${what}`,
      when: tcp(protocol, port),
      jump,
    });
    const isBalanced = (ip: string): boolean => guarded?.ips.includes(ip) === true;
    return [
      ...clusterIps.map((ip) => to(ip, "cluster IP", this.#chain(internalLocal ? "SVL" : "SVC"))),
      ...externalIps.map((ip) => to(ip, "external IP", this.#chain(isBalanced(ip) ? "FW" : "EXT"))),
      ...(nodePort === 0
        ? []
        : [
            {
              chain: "KUBE-NODEPORTS",
              protocol,
              comment: this.#name,
              when: tcp(protocol, nodePort),
              jump: this.#chain("EXT"),
            },
          ]),
    ];
  }

  chains(local: readonly Endpoint[]): readonly ChainRule[] {
    const { cluster, internalLocal, externalLocal, guarded } = this.#port;
    if (cluster.length === 0) return [];
    const isOutside = this.#port.nodePort !== 0 || this.#port.externalIps.length > 0;
    const ends = [...cluster, ...local.filter((one) => !cluster.includes(one))];
    return [
      ...(guarded === undefined ? [] : this.#guard(guarded.ranges)),
      ...(isOutside ? this.#fromOutside() : []),
      ...ends.flatMap((endpoint) => this.#end(endpoint)),
      ...this.#shares("SVC", cluster),
      ...(internalLocal || (isOutside && externalLocal) ? this.#shares("SVL", local) : []),
    ];
  }

  #chain(kind: string): string {
    return `KUBE-${kind}-${this.#hash}`;
  }

  #endChain({ ip, port }: Endpoint): string {
    return `KUBE-SEP-${hashed(`${this.#name}${this.#protocol}${ip}:${port}`)}`;
  }

  #guard(sources: readonly string[]): readonly ChainRule[] {
    const chain = this.#chain("FW");
    const comment = `${this.#name} loadbalancer IP`;
    return sources.map((source) => ({ chain, source, comment, jump: this.#chain("EXT") }));
  }

  #fromOutside(): readonly ChainRule[] {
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
      { chain, jump: this.#chain("SVL") },
    ];
  }

  #end(endpoint: Endpoint): readonly ChainRule[] {
    const chain = this.#endChain(endpoint);
    const { ip, port } = endpoint;
    const keeps = this.#port.affinity > 0 ? `-m recent --set --name ${chain} --rsource ` : "";
    return [
      { chain, source: `${ip}/32`, comment: this.#name, jump: MARK },
      {
        chain,
        protocol: this.#protocol,
        comment: this.#name,
        when: `${keeps}-m ${this.#protocol}`,
        jump: `DNAT --to-destination ${ip}:${port}`,
      },
    ];
  }

  /** Each of those that are left gets its share, and the last one all that comes to it. */
  #shares(kind: "SVC" | "SVL", endpoints: readonly Endpoint[]): readonly ChainRule[] {
    const chain = this.#chain(kind);
    const { affinity, clusterIps, port } = this.#port;
    const comment = (endpoint: Endpoint): string => `${this.#name} -> ${endpoint.ip}:${endpoint.port}`;
    const masquerade = clusterIps.map((ip) => ({
      chain,
      source: `! ${this.#pods}`,
      destination: `${ip}/32`,
      protocol: this.#protocol,
      comment: `${this.#name} cluster IP`,
      when: tcp(this.#protocol, port),
      jump: MARK,
    }));
    const sticky = endpoints.map((endpoint) => {
      const end = this.#endChain(endpoint);
      const when = `-m recent --rcheck --seconds ${affinity / SECOND} --reap --name ${end} --rsource`;
      return { chain, comment: comment(endpoint), when, jump: end };
    });
    return [
      ...masquerade,
      ...(affinity > 0 ? sticky : []),
      ...endpoints.map((endpoint, i) => {
        const left = endpoints.length - i;
        const when = `-m statistic --mode random --probability ${(1 / left).toFixed(11)}`;
        return {
          chain,
          comment: comment(endpoint),
          ...(left === 1 ? {} : { when }),
          jump: this.#endChain(endpoint),
        };
      }),
      ...(kind === "SVL" && endpoints.length === 0
        ? [{ chain, comment: `${this.#name} has no local endpoints`, jump: "KUBE-MARK-DROP" }]
        : []),
    ];
  }
}
