/** View types for the scheduler. */

export type QueueName = "active" | "backoff" | "unschedulable";

/** The first pod names and the length of each queue. */
export type QueuesView = Readonly<
  Record<QueueName, { readonly names: readonly string[]; readonly count: number }>
>;

export interface FeasibleNode {
  readonly name: string;
  /** The weighted scores, in the order of `plugins`. */
  readonly points: readonly number[];
  /** The sum of `points`. */
  readonly total: number;
}

/** Nodes that were filtered out for the same reason. */
export interface DroppedRow {
  /** The name of a representative node. */
  readonly name: string;
  readonly count: number;
  readonly areMasters: boolean;
  readonly plugin: string;
  /** The taint, or else the plugin's message. */
  readonly reason: string;
  /** The insufficient resource on the node that came closest, in millicores or bytes. */
  readonly short?: { readonly of: "cpu" | "memory"; readonly used: number; readonly all: number } | undefined;
}

export interface AttemptView {
  readonly pod: string;
  /** The attempt number, starting at 1. */
  readonly number: number;
  readonly requests: Readonly<Record<"cpu" | "memory", number>>;
  readonly nodeCount: number;
  readonly feasibleCount: number;
  /** The plugins whose scores differ between nodes. The others cannot affect the choice. */
  readonly plugins: readonly { readonly name: string; readonly weight: number }[];
  /** The highest-scoring nodes, sorted by name. */
  readonly feasible: readonly FeasibleNode[];
  readonly dropped: readonly DroppedRow[];
  /** The selected node, or "" if there is none. */
  readonly chosen: string;
  /** The plugin that gave the winner its largest lead over the runner-up; undefined for a tie. */
  readonly decisive: string | undefined;
  readonly preemption: { readonly node: string; readonly victims: readonly string[] } | undefined;
  readonly binding: "volumes" | "sent" | "written" | "failed" | undefined;
  readonly error: string;
  readonly queues: QueuesView;
}

export interface SchedulerPicture {
  readonly kind: "scheduler";
  readonly attempt: AttemptView | undefined;
  /** The current queues. */
  readonly queues: QueuesView | undefined;
  readonly rounds: readonly {
    readonly id: number;
    readonly at: number;
    readonly pod: string;
    readonly node: string;
  }[];
}
