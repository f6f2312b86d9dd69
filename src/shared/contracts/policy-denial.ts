/** Why NetworkPolicies drop a connection, as plain data. The peer is the end that the policy does not select. */

/** Why the rule that comes nearest to allowing a connection does not match it. Selectors are in kubectl's notation. */
export type RuleMismatch =
  /** No policy of the pod has a rule for this direction. With `hasOtherRules`, each has rules for the other one. */
  | Readonly<{ cause: "no-rules"; hasOtherRules?: true }>
  /** No rule comes near: the nearest matches neither the peer nor the port. */
  | Readonly<{ cause: "no-match" }>
  /** A DNS query is dropped, and no egress rule names its port. */
  | Readonly<{ cause: "dns" }>
  /** A DNS query is dropped, and its port is in a rule for other ports and other targets. */
  | Readonly<{ cause: "dns-in-other-rule" }>
  /** `allowed` has the rule's numbers, ranges and names. */
  | Readonly<{ cause: "port"; allowed: readonly string[] }>
  | Readonly<{ cause: "protocol"; allowed: string }>
  | Readonly<{ cause: "pod-labels"; selector: string }>
  /** `labels` are the namespace's under the selector's keys, or else the one with its name. */
  | Readonly<{ cause: "namespace-labels"; selector: string; namespace: string; labels: string }>
  /** A `podSelector` without a `namespaceSelector` matches only in `namespace`, the policy's own. */
  | Readonly<{ cause: "own-namespace"; namespace: string }>
  /** One entry has a `podSelector` and a `namespaceSelector`, and only one of them matches. */
  | Readonly<{ cause: "both-selectors"; unmatched: "pod"; selector: string }>
  | Readonly<{ cause: "both-selectors"; unmatched: "namespace"; selector: string; labels: string }>
  /** With `isExcepted`, the address is in the block, but also in one of its exceptions. */
  | Readonly<{ cause: "ip-block"; ip: string; cidr: string; isExcepted: boolean }>
  /** The rule has selectors, but the peer's address belongs to no pod. */
  | Readonly<{ cause: "not-a-pod"; ip: string }>;

export type PolicyDenial = RuleMismatch &
  Readonly<{
    direction: "ingress" | "egress";
    /** The `namespace/name` of the policy with the nearest rule. */
    policy: string;
    /** The field to check in that policy, such as `spec.ingress[0].from[1].podSelector`. */
    field: string;
    /** The connection's port, after any Service has translated it. */
    port: number;
    protocol: string;
  }>;
