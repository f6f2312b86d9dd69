/** Types for the graph of ownership, selectors and references in a namespace. */
import type { HiddenKind } from "../../shared/contracts/views";

export interface ObjectsQuery {
  readonly at?: number | undefined;
  /** Up to three, separated by commas. Defaults to the namespace of the selection or caption, else `lastNamespace`. */
  readonly namespace?: string | null;
  readonly lastNamespace?: string | undefined;
  /** A caption does not lead to these namespaces. */
  readonly ignoredNamespaces?: readonly string[];
  /** The expanded workload, in a namespace with too many to draw. */
  readonly workload?: string | null;
  readonly hiddenKinds?: readonly HiddenKind[] | undefined;
  /** A slide has fewer details, and no pile for a few old ReplicaSets. */
  readonly isOnSlide?: boolean;
  /** The selection, in `data-entity` format. */
  readonly selected?: string;
  /** Ids from the caption's `about`. */
  readonly narratedIds?: readonly string[];
  /** The `version` that the page has. The response is null if it is still current. */
  readonly known?: string | undefined;
}

/** Determines the column. `owner` covers every other kind that owns or is owned. */
export type Role =
  | "owner"
  | "set"
  | "pod"
  | "slice"
  | "service"
  | "route"
  | "rule"
  | "policy"
  | "claim"
  | "config"
  | "subject"
  | "binding"
  | "rbac-role"
  | "limit";

/** A pod's label, or one requirement of a selector. */
export interface Chip {
  /** In kubectl's syntax: `app=web`, `tier in (api,db)`. */
  readonly text: string;
  /** Set if a drawn selector uses the label's key, and matches the pod as a whole. */
  readonly matches?: true;
  /** Set for a requirement that no pod of the namespace meets. A workload's selector is not tested. */
  readonly unmet?: true;
  /** Set for a hash or UID that Kubernetes computed. */
  readonly generated?: true;
  /** The number of pods with this label, in a group where only some have it. */
  readonly count?: number;
}

/** Verbs and their resources, or a limit and its values. */
export interface TableRow {
  readonly heads: readonly string[];
  readonly items: readonly string[];
}

/** One-line summary of an object. */
export type Summary =
  | { readonly key: "wants" | "keeps" | "replicas"; readonly want: number; readonly image: string }
  | { readonly key: "endpoints"; readonly ready: number; readonly unready: number; readonly ending: number }
  /** `cpu` has the target utilization and the last reported one, in percent of the requests. */
  | {
      readonly key: "autoscaler";
      readonly min: number;
      readonly max: number;
      readonly cpu?: { readonly target: number; readonly current: number | undefined };
    }
  | { readonly key: "succeeded"; readonly count: number; readonly total: number }
  | { readonly key: "table"; readonly rows: readonly TableRow[] }
  /** Where a binding applies; "" is the whole cluster. */
  | { readonly key: "scope"; readonly namespace: string }
  /** The number of pods that run as a ServiceAccount, and the short name of the first. */
  | { readonly key: "used-by"; readonly pods: number; readonly first: string }
  /** The newest revision of a Helm release, whose card stands for all of its Secrets. */
  | { readonly key: "release"; readonly version: number; readonly status: string }
  | { readonly key: "text"; readonly text: string };

/** Reason for a dangling edge. `near` holds the closest pod labels under the selector's keys. */
export type Missing =
  | { readonly key: "no-object" | "optional" | "owner-gone" | "released" }
  | { readonly key: "no-pod"; readonly near: string }
  | { readonly key: "no-port" | "no-key"; readonly part: string };

export interface ObjectNode {
  /** The object's UID, if it has one. */
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  /** The name used in captions. */
  readonly shortName: string;
  readonly role: Role;
  /** The fact subject: `replicasets/default/web-1`. This and the next two fields are "" for missing objects. */
  readonly subject: string;
  readonly apiVersion: string;
  /** The `data-entity` value. */
  readonly mark: string;
  readonly note?: "yours" | "old" | "new" | "ending" | "orphan" | "unowned" | "built-in" | undefined;
  readonly summary?: Summary;
  readonly missing?: Missing;
}

export type EdgeType =
  | "owns"
  | "selects"
  | "lists"
  | "routes"
  | "attaches"
  | "uses"
  | "scales"
  | "grants"
  | "grants-to";

export interface ObjectEdge {
  readonly from: string;
  readonly to: string;
  readonly type: EdgeType;
  /** Set for endpoints that get no traffic. */
  readonly state?: "unready" | "ending" | undefined;
}

export interface ObjectGraph {
  /** The graph's nodes, oldest first. */
  readonly nodes: ReadonlyMap<string, ObjectNode>;
  readonly edges: readonly ObjectEdge[];
}

/** A request that authorization refused. `namespace` is "" at the cluster scope. */
export interface RefusedRequest {
  readonly verb: string;
  readonly resource: string;
  readonly namespace: string;
}

/** A drawn card: one object, or several with the same owner. */
export interface Card extends ObjectNode {
  /** The card to place this one next to: its owner, or the workload that a rule targets. */
  readonly parent?: string | undefined;
  /** The displayed namespace in whose area the card is drawn. */
  readonly area?: string;
  /** On a slide: an EndpointSlice's ready addresses, and the addresses of its Service and its pods. */
  readonly addresses?: readonly string[];
  readonly labels?: readonly Chip[];
  /** An empty selector matches every pod. */
  readonly selector?: readonly Chip[];
  /** For a NetworkPolicy, the selectors of the pods that may connect, if they are all that it allows. */
  readonly allowed?: readonly (readonly Chip[])[];
  /** The ids of the pods, or whole groups of pods, that the selector matches or that use the ServiceAccount. */
  readonly targets?: readonly string[];
  /** For a ServiceAccount, the requests of its pods that are currently refused. */
  readonly refused?: readonly RefusedRequest[];
  /** For a ResourceQuota, the limits that leave no room. */
  readonly exhausted?: readonly string[];
  /** The page sets it for a broken link that starts here, and has no dead end. */
  readonly linkReason?: string;
  readonly folded?: {
    readonly as: "squares" | "pile";
    readonly count: number;
    /** The listed objects, which may be fewer than `count`. */
    readonly members: readonly ObjectNode[];
  };
}

export interface WorkloadRow {
  /** For example `Deployment/web`; `Pod` for all ownerless pods; `rest` for objects outside any workload. */
  readonly id: string;
  readonly pods: number;
  readonly deadEnds: number;
}

export interface ObjectsView {
  readonly version: string;
  /** The displayed namespaces, separated by commas. */
  readonly namespace: string;
  readonly namespaces: readonly string[];
  readonly hiddenKinds: readonly HiddenKind[];
  /** The workload list. Empty unless there are too many workloads to draw at once. */
  readonly workloads: readonly WorkloadRow[];
  readonly cards: readonly Card[];
  readonly edges: readonly ObjectEdge[];
  /** The number of cards omitted because of the limit. */
  readonly omitted: number;
  /** Set if records for the requested time are no longer retained. */
  readonly forgotten?: true;
}

/** A stored object, as search lists it. */
export interface ObjectName {
  readonly kind: string;
  readonly name: string;
  /** Empty for a cluster-scoped object. */
  readonly namespace: string;
  /** The `data-entity` value. */
  readonly mark: string;
}
