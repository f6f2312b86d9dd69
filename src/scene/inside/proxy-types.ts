/** View types for kube-proxy and its rules. */

/** The actual state of an endpoint. `closed`: nothing listens on the port. */
export type TargetState = "up" | "unknown" | "no-power" | "gone" | "closed" | "hangs" | "cut";

export interface RuleView {
  readonly ip: string;
  /** "" if the address does not belong to a pod. */
  readonly pod: string;
  readonly node: string;
  readonly state: TargetState;
  readonly isDead: boolean;
  /** True if the round wrote this rule, or its request matched it. */
  readonly isLit: boolean;
}

/** The rules of one port of a Service. */
export interface RulesView {
  readonly address: string;
  readonly port: number;
  readonly isNodePort: boolean;
  /** True if only endpoints on this node get a rule. */
  readonly isLocal: boolean;
  readonly isSticky: boolean;
  /** Ready and total endpoints in kube-proxy's cache. */
  readonly ready: number;
  readonly known: number;
  /** A sample of the `total` rules, preferring highlighted and dead ones. */
  readonly rules: readonly RuleView[];
  readonly total: number;
  readonly dead: number;
}

export interface RulesChange {
  readonly kind: "change";
  /** The kind of the object in the watch event. */
  readonly watched: string;
  readonly before: number;
  /** The earlier rules, if the round removes one of them. */
  readonly replaced?: RulesView | undefined;
}

export interface RequestView {
  readonly kind: "request";
  readonly hasArrived: boolean;
  readonly outcome: "waiting" | "answered" | "refused" | "silent";
  /** 0 for a non-HTTP response. */
  readonly status: number;
}

export interface ProxyPicture {
  readonly kind: "proxy";
  /** Valid values of `detail`: `namespace/name`, plus `:port` except for a Service's first port. */
  readonly services: readonly string[];
  readonly chosen: string;
  readonly namespace: string;
  readonly service: string;
  readonly round: RulesChange | RequestView | undefined;
  /** The rules during the round, and the current ones. */
  readonly ofRound: RulesView | undefined;
  readonly now: RulesView | undefined;
  readonly hasChangedSince: boolean;
  /** True if no kube-proxy is running to update the rules. */
  readonly isOrphaned: boolean;
  /** A powered-off node that the API still reports as Ready. */
  readonly believed: string | undefined;
  /** Recent rounds. `rules` is undefined for a round that routed a request. */
  readonly rounds: readonly {
    readonly id: number;
    readonly at: number;
    readonly rules: number | undefined;
  }[];
}
