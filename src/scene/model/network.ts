import type { BackendProblem } from "../../cluster/diagnosis/backends";
import type { Leg } from "../../shared/contracts/flights";

/** A Service, Ingress or Gateway. */
export interface ServiceView {
  /** `namespace/name`, prefixed with the kind for an Ingress or Gateway. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** The Service's type, or the kind. */
  readonly type: string;
  readonly clusterIP: string;
  /** External addresses; `pending` while a load balancer is being provisioned. */
  readonly external: readonly string[];
  /** The node port of a LoadBalancer Service that has no address, and no cloud to provide one. */
  readonly fallbackNodePort?: number;
  readonly selector: string;
  readonly readyEndpoints: number;
  /** Set if the Service has a selector, and no pod has those labels. */
  readonly matchesNoPod?: true;
  /** Services only: UIDs of the pods that the EndpointSlices list as ready. */
  readonly pods?: readonly string[];
  /** Ingresses and Gateways only: ids of the backend Services. */
  readonly backends?: readonly string[];
  /** Ingresses and Gateways only: the backends that cannot receive requests, if there are any. */
  readonly brokenBackends?: readonly BackendProblem[];
  /** Ingresses and Gateways only: `HOST/PATH` of each rule. The host is empty if any matches. */
  readonly sites?: readonly string[];
  readonly ports: string;
  /** Headless Services only: the numeric `targetPort` of each port. Clients must dial it, as no rule rewrites it. */
  readonly targetPorts?: Readonly<Record<string, number>>;
}

/** A NetworkPolicy and the pods it selects. */
export interface PolicyView {
  /** The namespace and name, for example `default/deny-all`. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** UIDs of the pods that the policy selects. */
  readonly pods: readonly string[];
}

/** A cut or degraded link between two hosts. */
export interface LinkView {
  readonly id: string;
  readonly a: string;
  readonly b: string;
  /** `cutAB` blocks traffic from `a` to `b`, and `cutBA` the reverse direction. */
  readonly cutAB: boolean;
  readonly cutBA: boolean;
  readonly lossPpm: number;
  readonly delay: number;
}

/** The message category. */
export type MessageShape =
  | "write"
  | "read"
  | "response"
  | "watch"
  | "raft"
  | "raft-reply"
  | "heartbeat"
  /** User requests and their responses. */
  | "traffic"
  /** Probes, health checks, metrics, cloud API calls and pod-to-pod requests. */
  | "call"
  | "cri";

export type MessageToken = Pick<Leg, "kind" | "label">;

/** A message on the simulated network, which is in flight between `sent` and `received` (virtual time). */
export interface MessageView {
  readonly id: number;
  readonly cause: number;
  /** Process ids `host/name`; outside: `users/users`, `workstation/kubectl`, `cloud/cloud`. */
  readonly from: string;
  readonly to: string;
  /** Intermediate hosts, such as `load-balancer` and the node that translated the destination address. */
  readonly via: readonly string[];
  readonly sent: number;
  readonly received: number;
  readonly shape: MessageShape;
  /** HTTP status for responses, else 0; for raft replies 1 = accepted, -1 = rejected. */
  readonly code: number;
  /** Lost in transit. */
  readonly dropped: boolean;
  /** The NetworkPolicies that blocked the message, at the sender's or the receiver's node. */
  readonly stopped?: { readonly by: readonly string[]; readonly at: "sender" | "receiver" };
  /** True for heartbeats, renewals, unchanged status updates and their effects. */
  readonly quiet: boolean;
  /** The display label, for example "PATCH pods/web-2 status · rev 418". */
  readonly label: string;
  /** Set for what the map can show as a token: writes, watch events, and the copies and votes of etcd. */
  readonly token?: MessageToken;
  /** The object to highlight: `pods/default/web-2`. */
  readonly subject: string;
}
