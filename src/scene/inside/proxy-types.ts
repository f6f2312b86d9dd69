/** Inside kube-proxy, and the rules that it has written. */

/** What is really at an address. `closed`: nothing listens at the port. */
export type TargetState = "up" | "unknown" | "no-power" | "gone" | "closed" | "hangs" | "cut";

export interface RuleView {
  readonly ip: string;
  /** "" for an address that is no pod's. */
  readonly pod: string;
  readonly node: string;
  readonly state: TargetState;
  readonly isDead: boolean;
  /** The round has written it, or its request took it. */
  readonly isLit: boolean;
}

/** The rules of one port of a Service. */
export interface RulesView {
  readonly address: string;
  readonly port: number;
  readonly isNodePort: boolean;
  /** Only pods of this machine get a rule. */
  readonly isLocal: boolean;
  readonly isSticky: boolean;
  /** Of the addresses in its own copy. */
  readonly ready: number;
  readonly known: number;
  /** A few of `total`: first of all those that are lit or dead. */
  readonly rules: readonly RuleView[];
  readonly total: number;
  readonly dead: number;
}

export interface RulesChange {
  readonly kind: "change";
  /** The kind that the watch brought. */
  readonly watched: string;
  readonly before: number;
}

export interface RequestView {
  readonly kind: "request";
  readonly hasArrived: boolean;
  readonly outcome: "waiting" | "answered" | "refused" | "silent";
  /** 0: the answer was no HTTP. */
  readonly status: number;
}

export interface ProxyPicture {
  readonly kind: "proxy";
  /** As `detail` takes them: `namespace/name`, and `:port` for all but a Service's first. */
  readonly services: readonly string[];
  readonly chosen: string;
  readonly namespace: string;
  readonly service: string;
  readonly round: RulesChange | RequestView | undefined;
  /** The rules in the round, and those of this moment. */
  readonly ofRound: RulesView | undefined;
  readonly now: RulesView | undefined;
  readonly hasChangedSince: boolean;
  /** No kube-proxy runs that would change them. */
  readonly isOrphaned: boolean;
  /** A machine without power that the API still calls Ready. */
  readonly believed: string | undefined;
  /** `rules`: undefined for a request. */
  readonly rounds: readonly {
    readonly id: number;
    readonly at: number;
    readonly rules: number | undefined;
  }[];
}
