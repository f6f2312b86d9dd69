import type { LoopView } from "./types";
import type { Reason, Why } from "./why/reasons";

/** What the inspector asks for. */
export type InspectTarget =
  | { readonly kind: "pod"; readonly uid: string }
  | { readonly kind: "host"; readonly host: string }
  | { readonly kind: "process"; readonly host: string; readonly process: string }
  | { readonly kind: "workload"; readonly id: string }
  | { readonly kind: "service"; readonly id: string }
  | { readonly kind: "policy"; readonly id: string }
  /** Of any kind, as facts name it: `configmaps/default/settings`. */
  | { readonly kind: "object"; readonly id: string }
  | { readonly kind: "volume"; readonly id: string };

/** What a row of the summary is about. */
export type RowKey =
  | "kind"
  | "name"
  | "namespace"
  | "created"
  | "revision"
  | "labels"
  /** Node and address of a pod; "" for none yet. */
  | "node"
  | "ip"
  | "phase"
  /** When it must have ended, once it was deleted. */
  | "end"
  | "qos-class"
  | "image"
  /** Containers in which something stands in for a program that is not known. */
  | "stand-in"
  | "size"
  | "class"
  | "access"
  /** The volume behind a claim, and what becomes of it without the claim; "" for none yet. */
  | "volume"
  | "policy"
  /** Machines that have its disk; "" for none. */
  | "attached"
  | "address"
  /** Since when a machine has power, and a process runs; "" when not. */
  | "power"
  | "state"
  | "boots"
  | "processes"
  | "cpu"
  | "memory"
  | "pid";

/** With a name: a field that a component shows of itself. */
export type Row = readonly [key: RowKey, value: string] | readonly [key: "own", value: string, name: string];

export type ActKey =
  | "started"
  | "elected"
  | "resigned"
  | "created"
  | "updated"
  | "deleted"
  | "accepted"
  | "stored"
  | "reported"
  | "placed"
  | "unplaced"
  | "container-start"
  | "container-exit"
  | "rules"
  | "healthy"
  | "unhealthy"
  | "balanced"
  | "forwarded"
  | "endpoints";

/** Something that a part did, with the names that its sentence needs. */
export type Act = readonly [key: ActKey, first?: string, second?: string];

export interface Activity {
  /** Why it does not work now: it is down, cut off, or stands by. */
  readonly state: readonly Reason[];
  /** Undefined when the trace does not tell. `ago` is in microseconds. */
  readonly last: { readonly act: Act; readonly ago: number } | undefined;
}

/** What ties an object to others; "" for nothing. */
export type Relation = readonly [
  key: "owner" | "selector" | "clusterIP" | "external" | "ports" | "endpoints",
  value: string,
];

/** Answer to `inspect`. */
export interface Inspection {
  readonly title: string;
  /** The machine on which the process of that title is. */
  readonly host?: string;
  readonly summary: readonly Row[];
  /** The object as recorded in etcd; null where there is none (a process, a host without Node). */
  readonly object: unknown;
  readonly conditions: readonly {
    readonly type: string;
    readonly status: string;
    readonly reason: string;
    readonly message: string;
    readonly since: number;
  }[];
  readonly events: readonly {
    readonly at: number;
    readonly type: string;
    readonly reason: string;
    readonly message: string;
    readonly count: number;
    readonly source: string;
  }[];
  readonly why: Why;
  readonly activity?: Activity;
  readonly relations?: readonly Relation[];
  /** What the object says, in plain words. */
  readonly says?: readonly Reason[];
  /** Of a process that controls something. */
  readonly loops?: readonly LoopView[];
}
