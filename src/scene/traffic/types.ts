/** Types for the graph of observed calls. */
import type { TraceRequest } from "../../shared/contracts/request-trace";
import type { CallFailure } from "../../sim/cluster/traffic/call-counter";

export type { CallFailure };

export interface TrafficQuery {
  readonly at?: number | undefined;
  /** Defaults to `default`, or to the first namespace with workloads if that has none. */
  readonly namespace?: string | null;
}

export interface TrafficNode {
  /** `users`, `KIND/NAMESPACE/NAME` or `address/HOST`. */
  readonly id: string;
  /** An `address` is a name or IP that belongs to no Service or pod. */
  readonly role: "users" | "service" | "workload" | "address";
  /** A workload's kind, or a Service's type with `headless` as one more. */
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** The `data-entity` value. */
  readonly mark?: string | undefined;
  readonly ports?: readonly number[];
  /** The ids of the workloads that a Service selects. */
  readonly selects?: readonly string[];
  /** The Ingresses and Gateways that are published at a Service's address, as `KIND NAME`. */
  readonly publishes?: readonly string[];
}

export interface TrafficEdge {
  readonly from: string;
  readonly to: string;
  /** Calls in the last ten whole seconds. */
  readonly total: number;
  readonly failed: number;
  readonly perSecond: number;
  /** The most frequent recent failure or, if all calls fail, that of the calls that came furthest. */
  readonly failure?: CallFailure | undefined;
  /** `affected`: it fails, and so do the target's own calls. `recovered`: its latest calls all succeeded. */
  readonly state: "idle" | "ok" | "recovered" | "affected" | "failing";
  /** A request like those counted. Absent if the caller has no running pod. */
  readonly request?: TraceRequest | undefined;
}

export interface TrafficGraph {
  readonly namespace: string;
  readonly namespaces: readonly string[];
  readonly nodes: readonly TrafficNode[];
  readonly edges: readonly TrafficEdge[];
  /** Failing calls, from the outermost caller to the deepest failure. In a loop, the last one is `affected`. */
  readonly failureChain: readonly TrafficEdge[];
  /** Nodes past the limit. */
  readonly omitted: number;
  /** Set if the requested time is no longer retained. */
  readonly forgotten?: true;
}
