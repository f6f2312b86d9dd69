/** The objects of one namespace as a graph: who owns whom, and who finds whom. */

export interface ObjectsQuery {
  readonly at?: number | undefined;
  /** Without one: that of what is selected or told, else `lastNamespace`. */
  readonly namespace?: string | null;
  readonly lastNamespace?: string | undefined;
  /** The one that is open in a namespace with many. */
  readonly workload?: string | null;
  /** As `data-entity` has it. */
  readonly selected?: string;
  /** Ids, as captions have them in `about`. */
  readonly told?: readonly string[];
  /** The `version` that the page has. While it holds, the answer is null. */
  readonly known?: string | undefined;
}

/** It decides the column. An `owner` is any other kind that owns or is owned. */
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

/** The one thing to know about an object. */
export type Summary =
  | { readonly key: "wants" | "keeps"; readonly want: number; readonly image: string }
  | { readonly key: "endpoints"; readonly ready: number; readonly unready: number; readonly ending: number }
  | { readonly key: "text"; readonly text: string };

/** Why an edge leads nowhere. `near`: what pods have instead, under the selector's keys. */
export type Missing =
  | { readonly key: "no-object" | "optional" | "owner-gone" }
  | { readonly key: "no-pod"; readonly near: string }
  | { readonly key: "no-port" | "no-key"; readonly part: string };

export interface ObjectNode {
  /** Its uid, where there is one. */
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  /** As sentences call it. */
  readonly shortName: string;
  readonly role: Role;
  /** As facts name it: `replicasets/default/web-1`. This and the next two are "" for what is missing. */
  readonly subject: string;
  readonly apiVersion: string;
  /** As `data-entity` has it. */
  readonly mark: string;
  readonly note?: "yours" | "old" | "new" | "ending" | "orphan" | undefined;
  /** Of a pod without an owner: they alone say who would take it. */
  readonly labels?: string;
  readonly summary?: Summary;
  readonly missing?: Missing;
}

export type EdgeType = "owns" | "selects" | "lists" | "routes" | "attaches" | "uses" | "scales";

export interface ObjectEdge {
  readonly from: string;
  readonly to: string;
  readonly type: EdgeType;
  /** Of an endpoint that gets no requests. */
  readonly state?: "unready" | "ending" | undefined;
}

export interface ObjectGraph {
  /** The oldest first. */
  readonly nodes: ReadonlyMap<string, ObjectNode>;
  readonly edges: readonly ObjectEdge[];
}

/** What is drawn: an object, or several of one owner. */
export interface Card extends ObjectNode {
  /** The card that it stands with: its owner, or the workload that a rule is about. */
  readonly parent?: string | undefined;
  readonly folded?: {
    readonly as: "squares" | "pile";
    readonly count: number;
    /** May be fewer than `count`. */
    readonly members: readonly ObjectNode[];
  };
}

export interface WorkloadRow {
  /** `Deployment/web`; `Pod` for all pods without an owner; `rest` for what belongs to no workload. */
  readonly id: string;
  readonly pods: number;
  readonly deadEnds: number;
}

export interface ObjectsView {
  readonly version: string;
  readonly namespace: string;
  readonly namespaces: readonly string[];
  /** Empty unless there are too many to draw at once. */
  readonly workloads: readonly WorkloadRow[];
  readonly cards: readonly Card[];
  readonly edges: readonly ObjectEdge[];
  /** Cards past the limit. */
  readonly omitted: number;
  /** Records of that time are not kept. */
  readonly forgotten?: true;
}
