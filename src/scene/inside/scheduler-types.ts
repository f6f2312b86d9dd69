/** What the page is told of a scheduler. */

export type QueueName = "active" | "backoff" | "unschedulable";

/** The first pods of each queue, and how many it has. */
export type QueuesView = Readonly<
  Record<QueueName, { readonly names: readonly string[]; readonly count: number }>
>;

export interface FeasibleNode {
  readonly name: string;
  /** Weighted, in the order of `plugins`. */
  readonly points: readonly number[];
  readonly total: number;
}

/** Nodes that were dropped for the same reason. */
export interface DroppedRow {
  /** Of the first. */
  readonly name: string;
  readonly count: number;
  readonly areMasters: boolean;
  readonly plugin: string;
  /** The taint, or else the plugin's own words. */
  readonly reason: string;
  /** Of the node that came closest. In millicores or bytes. */
  readonly short?: { readonly of: "cpu" | "memory"; readonly used: number; readonly all: number } | undefined;
}

export interface AttemptView {
  readonly pod: string;
  /** From 1 on. */
  readonly number: number;
  readonly asks: Readonly<Record<"cpu" | "memory", number>>;
  readonly nodeCount: number;
  readonly feasibleCount: number;
  /** Those that gave any points. */
  readonly plugins: readonly { readonly name: string; readonly weight: number }[];
  /** The best ones, by name. */
  readonly feasible: readonly FeasibleNode[];
  readonly dropped: readonly DroppedRow[];
  /** "" for none. */
  readonly chosen: string;
  /** The plugin that put it furthest ahead of the second; undefined where they are equal. */
  readonly decisive: string | undefined;
  readonly preemption: { readonly node: string; readonly victims: readonly string[] } | undefined;
  readonly binding: "volumes" | "sent" | "written" | "failed" | undefined;
  readonly error: string;
  readonly queues: QueuesView;
}

export interface SchedulerPicture {
  readonly kind: "scheduler";
  readonly attempt: AttemptView | undefined;
  /** As they are now. */
  readonly queues: QueuesView | undefined;
  readonly rounds: readonly {
    readonly id: number;
    readonly at: number;
    readonly pod: string;
    readonly node: string;
  }[];
}
