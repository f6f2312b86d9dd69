/** Types for the graph of ownership, selectors and references in one namespace. */

export interface ObjectsQuery {
  readonly at?: number | undefined;
  /** Defaults to the namespace of the selection or caption, else `lastNamespace`. */
  readonly namespace?: string | null;
  readonly lastNamespace?: string | undefined;
  /** The expanded workload, in a namespace with too many to draw. */
  readonly workload?: string | null;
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
  | "config";

/** One-line summary of an object. */
export type Summary =
  | { readonly key: "wants" | "keeps"; readonly want: number; readonly image: string }
  | { readonly key: "endpoints"; readonly ready: number; readonly unready: number; readonly ending: number }
  | { readonly key: "text"; readonly text: string };

/** Reason for a dangling edge. `near` holds the closest pod labels under the selector's keys. */
export type Missing =
  | { readonly key: "no-object" | "optional" | "owner-gone" }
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
  readonly note?: "yours" | "old" | "new" | "ending" | "orphan" | undefined;
  /** Set for pods without a controller, whose labels determine which controller would adopt them. */
  readonly labels?: string;
  readonly summary?: Summary;
  readonly missing?: Missing;
}

export type EdgeType = "owns" | "selects" | "lists" | "routes" | "attaches" | "uses" | "scales";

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

/** A drawn card: one object, or several with the same owner. */
export interface Card extends ObjectNode {
  /** The card to place this one next to: its owner, or the workload that a rule targets. */
  readonly parent?: string | undefined;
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
  readonly namespace: string;
  readonly namespaces: readonly string[];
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
