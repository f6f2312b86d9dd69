import { isAtRest, type Progress } from "../../cluster/diagnosis/progress";
import type { WorkloadView } from "../model/workloads";
import { WAIT_REASONS, type ClosedGap, type GapPoint, type Series, type Wait } from "./types";

/** The maximum length of each list in the log. */
const MAX_ENTRIES = 20_000;

/** Appends to a bounded list. @returns whether its older half was dropped */
export function append<T>(list: T[], entry: T): boolean {
  const isFull = list.push(entry) > MAX_ENTRIES;
  if (isFull) list.splice(0, MAX_ENTRIES / 2);
  return isFull;
}

export type Row = Pick<WorkloadView, "want" | "believedReady">;

interface OpenGap {
  readonly at: number;
  /** The desired count before the gap. */
  readonly before: number;
  unnoticed: number;
  hasLost: boolean;
  isUpdate: boolean;
}

/** Counts one workload's replicas, and tracks how long they have differed from the desired state. */
export class ReplicaCounter {
  readonly id: string;
  readonly series: Series = { points: [], about: new Set(), disruptedAt: new Map() };
  /** Keys of the pods that are actually ready, and of those that are waiting. */
  readonly ready = new Set<string>();
  readonly waits = new Map<string, Wait>();
  /** Keys of the pods that are terminating. */
  readonly terminating = new Set<string>();
  /** Undefined while the workload does not exist. */
  row: Row | undefined;
  /** Keys of the pods that are reported as Ready, but have stopped working without being deleted. */
  readonly failed = new Set<string>();
  /** Keeps a gap open while pods remain to be replaced, even if the counts agree. */
  progress: Progress = { state: "current" };
  /** When a lost replica's node failed. The counts show the loss only later. */
  lostAt = Infinity;
  #changedAt = 0;
  #open: OpenGap | undefined;

  constructor(id: string) {
    this.id = id;
  }

  /** Measures an open gap from a change of the spec. */
  restart(at: number): void {
    this.#changedAt = at;
    if (this.#open) this.#open = { ...this.#open, at, unnoticed: 0 };
  }

  /** Records the current counts. @returns the gap that this closes, if any */
  note(at: number): Pick<ClosedGap, "want" | "isFewer" | "gap"> | undefined {
    const { want: desired = 0, believedReady: believed = 0 } = this.row ?? {};
    const actual = this.ready.size;
    const last = this.series.points.at(-1);
    // The workload's status lags behind that of a failed pod.
    const isUnnoticed = believed > actual && (this.failed.size > 0 || last?.isUnnoticed === true);
    const point = { at, desired, believed, actual, wait: this.#wait(), ...(isUnnoticed && { isUnnoticed }) };
    if (
      !last ||
      !hasSameNumbers(last, point) ||
      last.wait?.key !== point.wait?.key ||
      last.isUnnoticed !== point.isUnnoticed
    ) {
      if (append(this.series.points, point)) this.series.isCut = true;
      if (this.#open && last?.isUnnoticed) this.#open.unnoticed += at - Math.max(last.at, this.#open.at);
    }
    return this.#follow(point, last?.desired ?? 0);
  }

  #follow({ at, desired, believed, actual }: GapPoint, before: number): ReturnType<ReplicaCounter["note"]> {
    const { progress } = this;
    const open = this.#open;
    const isFewer = desired < (open?.before ?? before);
    // A surplus replica keeps the gap open only after a scale-down, since it may run on an isolated machine.
    const hasSurplus = isFewer && (actual > desired || (desired === 0 && this.terminating.size > 0));
    if (this.row && (!isAtRest(progress) || believed !== desired || actual < desired || hasSurplus)) {
      this.#open ??= { at, before, unnoticed: 0, hasLost: false, isUpdate: false };
      this.#open.hasLost ||= actual < desired;
      this.#open.isUpdate ||= progress.state === "progressing" && progress.operation === "update";
      return undefined;
    }
    if (!open) return undefined;
    const took = at - Math.min(open.at, Math.max(this.lostAt, this.#changedAt));
    this.#open = undefined;
    this.lostAt = Infinity;
    if (!this.row || progress.state === "terminating") return undefined;
    const isAgain = open.hasLost && !open.isUpdate && desired === open.before && desired > 0;
    if (progress.state === "held" && progress.isWaiting && !isAgain) return undefined;
    return { want: desired, isFewer, gap: { took, unnoticed: open.unnoticed, isAgain } };
  }

  #wait(): Wait | undefined {
    let first: Wait | undefined;
    for (const wait of this.waits.values())
      if (
        !first ||
        (wait.key !== first.key && WAIT_REASONS.indexOf(wait.key) < WAIT_REASONS.indexOf(first.key))
      )
        first = wait;
    return first;
  }
}

export const hasSameNumbers = (a: GapPoint, b: GapPoint): boolean =>
  a.desired === b.desired && a.believed === b.believed && a.actual === b.actual;
