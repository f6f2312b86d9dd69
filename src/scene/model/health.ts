import type { Version } from "./pods";
import type { FaultName } from "../../shared/contracts/faults";
import type { MasterProcedure } from "../../shared/contracts/masters";

export interface FaultView {
  readonly fault: FaultName;
  /** A machine, `host/process`, a zone, or "". */
  readonly target: string;
}

export interface HealthView {
  readonly etcdUp: number;
  /** Number of voting etcd members. */
  readonly etcdTotal: number;
  /** The number of separate etcd clusters, if several run. The counts above are those of the most advanced one. */
  readonly etcdClusters?: number;
  /** Masters that are being added or removed, in order; absent if there are none. */
  readonly masterProcedures?: readonly MasterProcedure[];
  /** The versions of the kubelets and API servers, oldest first; absent while they are all the same. */
  readonly versions?: readonly string[];
  /** Write availability: `ok`, or the missing prerequisite (leader, quorum, API server or space). */
  readonly writes: "ok" | "electing" | "no-quorum" | "no-api" | "no-space";
  /** Active faults, oldest first; absent if there are none. */
  readonly faults?: readonly FaultView[];
  /** A leader exists and a majority follows it: writes succeed. */
  readonly quorum: boolean;
  readonly apiUp: number;
  readonly apiTotal: number;
  /** Current write latency in microseconds; set only when slow. */
  readonly writeTime?: number;
  readonly nodesReady: number;
  readonly nodesTotal: number;
  /** Workers that are down, hung or partitioned but still recorded as Ready. */
  readonly nodesReallyDown: number;
  /** Desired pods that are recorded as Ready. */
  readonly podsReady: number;
  readonly podsWanted: number;
  readonly podsReallyReady: number;
  /** True if nearly all pods run stand-ins, so they need not be marked individually. */
  readonly mostStandIn?: boolean;
}

/** An HTTP error that a workload's pod produced itself. */
export interface HttpErrorSource {
  /** The workload's id and name. */
  readonly workload: string;
  readonly name: string;
  readonly status: number;
  /** For a 404: the path that the pod received. */
  readonly path?: string;
}

export type FailureCause = DeliveryFailure | (HttpErrorSource & { readonly key: "http-error" });

/** Why a user's request reached no working pod. `name` is that of the machine, the pod or the Service. */
export interface DeliveryFailure {
  readonly key:
    | "machine-down"
    | "machine-unreachable"
    | "pod-down"
    | "pod-stopping"
    | "pod-gone"
    | "no-endpoints";
  readonly name: string;
}

export interface TrafficView {
  readonly requestsPerSecond: number;
  /** The Ingress or Gateway address that users request; "" for the Service's own address. */
  readonly site: string;
  /** Id of the Service that serves the users, which may not exist. "" if their Ingress is gone or names none. */
  readonly service?: string;
  /** Id of the Service or Ingress that users were sent to. Absent until they are sent anywhere: they call `web`. */
  readonly target?: string;
  /** Set if `target` is gone or has no address, so that users send nothing. */
  readonly hasNoAddress?: true;
  /** Success rate of requests to the current target over the last 10 virtual seconds, 0..1; -1 without requests. */
  readonly okShare: number;
  /** Whether each of the last responses that `okShare` counts was a success, oldest first; absent for none. */
  readonly responses?: readonly boolean[];
  /** The version that served each success among `responses`; absent if their workloads have only one. */
  readonly servedBy?: readonly Version[];
  /** The number of all requests that have failed; absent for none. */
  readonly failures?: number;
  readonly lastError: string;
  /** The recorded cause of `lastError`, if it is known. */
  readonly cause?: FailureCause;
  /** Set if the failures that `okShare` still counts have ended. */
  readonly hasRecovered?: true;
  /** The addresses at which recent requests failed, usually those of pods; absent if there are none. */
  readonly failingIps?: readonly string[];
  /** Set if all requests of the last 10 s failed, or the last 12 of them. */
  readonly isDown?: true;
  /** NetworkPolicies that block all user traffic; empty while any gets through. */
  readonly shutOutBy: readonly string[];
}

export interface CloudView {
  readonly present: boolean;
  readonly up: boolean;
  readonly machines: number;
  readonly loadBalancers: number;
  readonly routes: number;
}
