/** Types for the graph of observed calls. */
import type { TraceRequest } from "../../shared/contracts/request-trace";
import type { CallFailure } from "../../cluster/traffic/call-counter";

export type { CallFailure };

export interface TrafficQuery {
  readonly at?: number | undefined;
  /** Defaults to `default`, or to the first namespace with workloads if that has none. */
  readonly namespace?: string | null;
}

export interface TrafficNode {
  /** One of `users`, `KIND/NAMESPACE/NAME` and `address/HOST`. */
  readonly id: string;
  /** An `address` is a name or IP that belongs to no Service or pod. */
  readonly role: "users" | "service" | "workload" | "address";
  /** The workload's kind, the Service's type, or `headless`. */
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
  /** The most frequent recent failure or, if all calls fail, the failure at the latest stage. */
  readonly failure?: CallFailure | undefined;
  /** `affected`: both this edge and the target's own calls fail. `recovered`: the latest calls all succeeded. */
  readonly state: "idle" | "ok" | "recovered" | "affected" | "failing";
  /** An example of the counted requests. Absent if the caller has no running pod. */
  readonly request?: TraceRequest | undefined;
}

export interface TrafficGraph {
  readonly namespace: string;
  readonly namespaces: readonly string[];
  readonly nodes: readonly TrafficNode[];
  readonly edges: readonly TrafficEdge[];
  /** Failing calls, from the outermost caller to the deepest failure. In a loop, the last one is `affected`. */
  readonly failureChain: readonly TrafficEdge[];
  /** The number of nodes omitted because of the limit. */
  readonly omitted: number;
  /** Set if the requested time is no longer retained. */
  readonly forgotten?: true;
}
