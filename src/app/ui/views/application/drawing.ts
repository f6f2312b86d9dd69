/** The parts of the picture, before they have places. The audit compares them with the cluster. */
import type { CallEdge, RouteRule } from "../../../../scene/application/types";
import type { Version } from "../../../../scene/model/pods";
import type { PodView } from "../../../../scene/model/pods";
import type { FieldToCheck } from "../../../../shared/contracts/request-trace";
import type { Change } from "../shared/kit/changes";

/** The value of `data-link-state`. A policy that drops calls is no fault, so its link is `blocked`. */
export type LinkState = "ok" | "idle" | "broken" | "blocked";

/** The reason why a link is broken or blocked. */
export interface Note {
  readonly text: string;
  readonly state: "broken" | "blocked";
  readonly check?: FieldToCheck | undefined;
}

/** A line below a workload's pods about a NetworkPolicy that selects them, or about their hostPath volumes. */
export interface Remark {
  readonly isOfFolder?: true;
  readonly text: string;
  /** The `data-entity` value, if the line is about one policy. */
  readonly mark?: string;
}

export interface Card {
  /** Unique in the picture. It differs from `id` for an object that several workloads use. */
  readonly key: string;
  readonly id: string;
  readonly role: "users" | "balancer" | "route" | "service" | "address" | "workload" | "used";
  readonly kind: string;
  readonly name: string;
  /** The namespace in whose frame it stands. Absent if the picture has only one. */
  readonly namespace?: string | undefined;
  /** The `data-entity` value. */
  readonly mark?: string | undefined;
  /** A workload has its count of ready pods, in a long and a short wording. */
  readonly lines: readonly string[];
  /** The number of a workload's pods that respond, if fewer do than are ready. */
  readonly responding?: number;
  readonly remarks?: readonly Remark[];
  /** The time of a CronJob's next run. */
  readonly nextRunAt?: number | undefined;
  /** For a claim with a separate folder on each node: the node of this one. */
  readonly node?: string;
  readonly rules?: readonly RouteRule[] | undefined;
  readonly notes: readonly Note[];
  readonly isMissing?: boolean;
  /** It holds the field to check. */
  readonly isFailing?: boolean;
  readonly change?: Change | undefined;
  /** The lines that a slide's step has changed. */
  readonly changedLines?: readonly string[];
}

export interface Link {
  /** The keys of two cards. */
  readonly from: string;
  readonly to: string;
  /** The UID of the pod at which the line ends, or for a claim begins. */
  readonly pod?: string;
  /** The index of the route's rule at which it begins. */
  readonly rule?: number;
  readonly meaning: "request" | "refers" | "mounts" | "former";
  readonly state: LinkState;
  /** It leads from an ExternalName to its target. */
  readonly isAlias?: boolean;
  /** It is broken only because its pod responds with an error, or too late. */
  readonly isPodError?: boolean;
  /** It is blocked only behind its Service, where the lines to the pods have the bar. */
  readonly isBlockedAtPods?: boolean;
  /** Requests that pass here succeed, so the line is green. */
  readonly isSucceeding?: boolean;
  /** The share of its rule's requests that a weighted backend should get, in percent. */
  readonly percent?: number | undefined;
  /** The calls that pass here. Selecting the line traces one. */
  readonly call?: CallEdge | undefined;
  /** Shown in the label of a workload's call. */
  readonly notes?: readonly Note[];
}

export interface DrawnPod {
  readonly pod: PodView;
  readonly version?: Version | undefined;
  /** A NetworkPolicy selects it. */
  readonly isIsolated?: boolean;
  /** It is from a slide's step before, and no longer exists. */
  readonly isGone?: boolean;
}

/** The two numbers that a Deployment's rollout keeps within limits. Terminating pods do not count. */
export interface Rollout {
  readonly total: number;
  readonly maxTotal: number;
  readonly terminating: number;
  readonly available: number;
  readonly minAvailable: number;
}

/** One row: a workload with its Services, its pods, and what those use. */
export interface Tier {
  readonly key: string;
  /** Its Services, and any other card in their column. */
  readonly fronts: readonly Card[];
  readonly workload: Card | undefined;
  /** `undefined` keeps a place free during a rollout. */
  readonly pods: readonly (DrawnPod | undefined)[];
  /** The number of pods that are counted instead of drawn. */
  readonly hiddenPods: number;
  /** The number of places that its rollout needs; 0 if its pods are settled. */
  readonly reserved: number;
  /** The desired number of pods. */
  readonly want: number;
  readonly rollout?: Rollout | undefined;
  readonly used: readonly Card[];
}

export interface Drawing {
  /** Users, their load balancer and the routes, in the order of a request. */
  readonly entries: readonly Card[];
  readonly tiers: readonly Tier[];
  readonly links: readonly Link[];
  /** The legend of the users' responses. */
  readonly versions: readonly Version[];
  /** The number of objects that are not drawn. */
  readonly omitted: number;
}

export const cardsOf = ({ entries, tiers }: Pick<Drawing, "entries" | "tiers">): Card[] => [
  ...entries,
  ...tiers.flatMap(({ fronts, workload, used }) => [...fronts, ...(workload ? [workload] : []), ...used]),
];

export const namespaceOf = ({ fronts, workload }: Tier): string | undefined =>
  (fronts[0] ?? workload)?.namespace;
