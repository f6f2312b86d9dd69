/** The parts of an application, and the calls between them. An object's id is `KIND/NAMESPACE/NAME`. */
import type { Version } from "../model/pods";
import type { PolicyDenial } from "../../shared/contracts/policy-denial";
import type { TraceRequest } from "../../shared/contracts/request-trace";
import type { Rejection } from "../../shared/contracts/rejection";
import type { Sample } from "../../shared/contracts/samples";
import type { CallFailure } from "../../cluster/traffic/call-counter";
import type { ScalingDecision } from "./scaling-decision";

export type { CallFailure };

export interface ApplicationQuery {
  readonly at?: number | undefined;
  /** Defaults to `default`, or to the first namespace with workloads if that has none. */
  readonly namespace?: string | null;
  /** Also asks for the scaling of this workload. By default, that of the one that was last scaled. */
  readonly scaling?: { readonly workload: string | null } | undefined;
}

/** A value of an autoscaler's metric. `text` has its unit, as in `92%` or `200Mi`. */
export interface MetricSample extends Sample {
  readonly text: string;
}

export interface MetricHistory {
  /** A resource such as `cpu`, or the name of another metric. */
  readonly name: string;
  /** Its time is that of its last change. */
  readonly target: MetricSample;
  /** The periods in which the autoscaler had measurements. */
  readonly periods: readonly { readonly samples: readonly MetricSample[]; readonly to: number }[];
  readonly current: MetricSample | undefined;
}

/** An autoscaler's recent past. Each sample holds until the next. */
export interface ScalingHistory {
  /** The id of its target, which may not exist. */
  readonly workload: string;
  /** The targets of all autoscalers in the displayed namespaces. */
  readonly workloads: readonly string[];
  readonly from: number;
  readonly to: number;
  readonly min: number;
  readonly max: number;
  /** Requests per second to the workload. Empty if it got none. */
  readonly load: readonly Sample[];
  readonly metrics: readonly MetricHistory[];
  readonly decision: ScalingDecision;
  readonly desired: readonly Sample[];
  readonly ready: readonly Sample[];
}

export interface ServicePort {
  readonly port: number;
  readonly targetPort: number | string;
  readonly nodePort?: number | undefined;
}

/** One path of an Ingress, or one backend of a route's rule. */
export interface RouteRule {
  /** "" matches any host. */
  readonly host: string;
  /** The path, and any other condition. "" for a default backend. */
  readonly match: string;
  /** The Service's id. Absent if the backend is something else, such as a redirect. */
  readonly to?: string | undefined;
  /** The number or name of the Service's port. */
  readonly port?: string | undefined;
  /** The backend's share of the rule's requests, if the rule has several. */
  readonly percent?: number | undefined;
  /** The written weight from which that share follows, and the index of the rule in the object. */
  readonly split?: { readonly weight: number; readonly group: number } | undefined;
  /** A request that the rule's host and path match. Absent while the route has no address. */
  readonly request?: TraceRequest | undefined;
}

/** A ConfigMap, Secret or claim that a workload's pods use. It holds no value of the object. */
export interface UsedObject {
  readonly id: string;
  /** The `data-entity` value. Absent if the object does not exist. */
  readonly mark?: string | undefined;
  readonly paths: readonly string[];
  /** `*` stands for all of the object's keys. */
  readonly variables: readonly string[];
  /** Claims only: the UIDs of the pods that name it. */
  readonly pods?: readonly string[];
  /** Bound claims only. */
  readonly storage?: "disk" | "folder" | "share" | undefined;
}

/** A NetworkPolicy that selects pods of a workload. */
export interface AppliedPolicy {
  readonly name: string;
  /** The `data-entity` value. */
  readonly mark: string;
  /** Its `policyTypes`. */
  readonly directions: readonly string[];
  /** The UIDs of the selected pods. */
  readonly pods: readonly string[];
}

export interface ApplicationNode {
  /** One of `users`, `KIND/NAMESPACE/NAME` and `address/HOST`. */
  readonly id: string;
  /** A `route` is an Ingress, HTTPRoute or GRPCRoute. An `address` is a name or IP of no Service or pod. */
  readonly role: "users" | "route" | "service" | "workload" | "address";
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** The `data-entity` value. Absent if the object does not exist. */
  readonly mark?: string | undefined;
  /** A Service's type, or `headless`. */
  readonly type?: string;
  readonly ports?: readonly ServicePort[];
  readonly externalName?: string | undefined;
  /** The id of the Service or address to which an ExternalName leads. */
  readonly aliasOf?: string | undefined;
  /** The ids of the workloads that a Service selects. */
  readonly selects?: readonly string[];
  /** The UIDs of a Service's terminating pods that get new connections, because it has no ready one. */
  readonly fallbackPods?: readonly string[];
  /** The address of the cloud's load balancer before a Service or route. */
  readonly balancer?: string | undefined;
  readonly rules?: readonly RouteRule[];
  /** The Gateway, class or workload that serves a route. */
  readonly controller?: string | undefined;
  /** The Gateway to which a route is attached. */
  readonly gateway?: { readonly name: string; readonly mark: string } | undefined;
  readonly policies?: readonly AppliedPolicy[];
  /** The paths of a workload's own hostPath volumes, if its pods are on several nodes. */
  readonly hostPaths?: readonly string[];
  readonly uses?: readonly UsedObject[];
  /** The versions of a workload's pods, by UID, if there are several. */
  readonly versions?: Readonly<Record<string, Version>>;
}

/** One kind of result that a pod gave in the last ten whole seconds. */
export interface PodResult {
  /** The pod's UID. */
  readonly pod: string;
  readonly failure: CallFailure | undefined;
  /** For a 404: the path that it received. */
  readonly path: string | undefined;
  readonly rejection?: Rejection | undefined;
}

/** The calls from one node to another. */
export interface CallEdge {
  readonly from: string;
  readonly to: string;
  /** If `to` is an ExternalName: the ids to which it leads, in order. */
  readonly onward?: readonly string[];
  /** For calls from a route: the index of its rule. */
  readonly rule?: number | undefined;
  /** Calls in the last ten whole seconds. */
  readonly total: number;
  readonly failed: number;
  /** Set beside the users' last responses: how many of those took this edge, and failed on it. */
  readonly ofResponses?: Readonly<Record<"total" | "failed", number>>;
  readonly perSecond: number;
  /** The most frequent recent failure or, if all calls fail, the failure at the latest stage. */
  readonly failure?: CallFailure | undefined;
  /** The port of the calls that fail so, and otherwise of the most frequent ones. */
  readonly port?: number;
  /** Set if the calls are failing, but some of the latest succeed. */
  readonly isPartial?: true;
  /** Set for `no-dns` if the caller asks its node's resolver, which responds that it does not know the name. */
  readonly usesNodeDns?: true;
  /** `affected`: both this edge and the target's own calls fail. `recovered`: the latest calls all succeeded. */
  readonly state: "idle" | "ok" | "recovered" | "affected" | "failing";
  /** An example of the counted requests. Absent if the caller has no running pod. */
  readonly request?: TraceRequest | undefined;
  /** Set while calls fail: the results of the pods that they reached, the newest first. */
  readonly results?: readonly PodResult[] | undefined;
  /** For a headless Service, whose caller chooses the pod: the uids of those that the calls reached. */
  readonly reachedPods?: readonly string[];
  /** Set if calls fail, and NetworkPolicies drop them. */
  readonly denial?: PolicyDenial | undefined;
}

export interface ApplicationGraph {
  readonly namespace: string;
  readonly namespaces: readonly string[];
  readonly nodes: readonly ApplicationNode[];
  readonly edges: readonly CallEdge[];
  /** Failing calls, from the outermost caller to the deepest failure. In a loop, the last one is `affected`. */
  readonly failureChain: readonly CallEdge[];
  /** The versions that can respond to the users, if there are several. */
  readonly versions: readonly Version[];
  /** The number of nodes omitted because of the limit. */
  readonly omitted: number;
  /** Set if the requested time is no longer retained. */
  readonly forgotten?: true;
}

export interface UserResponse {
  /** The time at which it arrived. */
  readonly at: number;
  readonly isOk: boolean;
  /** The UID of the pod that served it, behind any ingress controller. */
  readonly pod?: string | undefined;
  readonly version?: Version | undefined;
}

/** A real request, with each call that it caused. */
export interface SampledRequest extends UserResponse {
  readonly hops: readonly { readonly from: string; readonly to: string; readonly pod?: string | undefined }[];
}

/** The graph changes about once a second, and the rest with each request. */
export interface ApplicationView {
  readonly graph: ApplicationGraph;
  /** The users' last responses, oldest first. */
  readonly responses: readonly UserResponse[];
  /** At most five requests of the last second, oldest first. */
  readonly samples: readonly SampledRequest[];
  /** Set if the query asks for it, and the displayed namespaces have an autoscaler. */
  readonly scaling?: ScalingHistory | undefined;
}
