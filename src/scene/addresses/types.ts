/** View types for the map's addresses and Service rules. */
import type { BalancerState } from "../../kubernetes/cloud/balancer-history";

export interface AddressesQuery {
  readonly at?: number | undefined;
  /** `namespace/name`. */
  readonly service: string;
  /** The machines to describe, in the order in which they are drawn. */
  readonly nodes: readonly string[];
  /** The machines to expand first, the most important first. */
  readonly preferred: readonly string[];
  readonly maxExpanded: number;
  /** If not all machines fit, only the preferred ones are expanded. */
  readonly isPathOnly?: boolean;
  /** A traced packet's destination before and after the rules of `host`. That rule is always listed. */
  readonly match?: RuleMatch | undefined;
  /** With a traced request, its entry and its HTTP rules are read at the time at which it passed them. */
  readonly traced?: TracedEntry | undefined;
}

export interface RouterName {
  readonly api: "Ingress" | "HTTPRoute";
  /** `namespace/name`. */
  readonly object: string;
}

export interface TracedEntry {
  readonly at: number;
  /** The Service through which the request enters from outside, if it does. */
  readonly service: string | undefined;
  readonly router: RouterName | undefined;
}

/** The ways from outside to a Service. */
export interface EntryView {
  readonly service: string;
  readonly nodePorts: readonly number[];
  /** The actual state of the cloud's load balancer. */
  readonly balancer: BalancerState | undefined;
}

export interface HttpRule {
  /** "" for any host. */
  readonly host: string;
  /** "" for the default backend. */
  readonly path: string;
  /** The path also matches the paths below it. */
  readonly isPrefix?: boolean;
  /** Each as `SERVICE:PORT`. */
  readonly backends: readonly string[];
}

export interface RuleMatch {
  readonly host: string;
  readonly address: string;
  readonly endpoint: string | undefined;
}

export interface RuleRow {
  /** An endpoint as `IP:PORT`, or else `reject` or `drop`. */
  readonly target: string;
  /** Compared with the stored objects: `stale` is only in the kernel, and `missing` only in the objects. */
  readonly state: "current" | "stale" | "missing";
}

/** The rules for the addresses of one port that have the same targets. */
export interface RuleGroup {
  /** `IP:PORT`, followed by the protocol unless it is TCP. */
  readonly addresses: readonly string[];
  readonly protocol: string;
  /** Set if a traffic policy of `Local` applies: to all clients, or to those outside the node. */
  readonly local: "internal" | "external" | undefined;
  /** The number of endpoints in the kernel, which get equal shares of new clients. */
  readonly endpointCount: number;
  readonly rows: readonly RuleRow[];
  readonly omittedRows: number;
}

export interface NodeAddresses {
  readonly name: string;
  /** "" without a Node object or an allocated range. */
  readonly podCidr: string;
  /** `none`: the kernel has no Service rules at all. `unknown`: those of that time are not retained. */
  readonly table: "installed" | "none" | "unknown";
  readonly isOutdated: boolean;
  readonly isExpanded: boolean;
  /** Empty unless the machine is expanded. */
  readonly groups: readonly RuleGroup[];
  readonly omittedAddresses: number;
}

export interface AddressesView {
  readonly service: string;
  readonly nodes: readonly NodeAddresses[];
  /** Absent if the Service has neither a node port nor a load balancer. */
  readonly entry: EntryView | undefined;
  /** The rules of the query's `router`. */
  readonly httpRules: readonly HttpRule[];
}
