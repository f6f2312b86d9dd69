/** Requests and results of the tests under faults. All are plain data, and times are virtual microseconds. */
import type { ControllerMethod, ControllerProblem } from "../../shared/contracts/controller";
import type { Result } from "../../shared/result";
import type { History } from "../../cluster/commands";
import type { ExerciseId } from "./exercises";

export const TEST_IDS = [
  "no-faults",
  "quiet",
  "slow-watch",
  "crash",
  "down",
  "refused",
  "recreated",
  "two-copies",
] as const;
export type TestId = (typeof TEST_IDS)[number];

/** A controller's source, with an exercise or with parsed sample manifests, which the runner validates. */
export type TestSubject =
  | { readonly source: string; readonly exercise: ExerciseId }
  | { readonly source: string; readonly manifests: readonly unknown[] };

export type TestRequest = TestSubject & { readonly test: TestId };

/** One entry of a table that maps message keys to their values. */
export type Entry<Table, Key extends keyof Table = keyof Table> = {
  [K in Key]: { readonly key: K; readonly values: Readonly<Table[K]> };
}[Key];

type NoValues = Record<string, never>;

/** Here and below, `object` is a kind and a name, such as `Pod shop-0`. */
export interface WriteSummary {
  readonly method: ControllerMethod;
  readonly line: number | undefined;
  readonly object: string;
}

export interface InputErrors {
  empty: NoValues;
  "too-many": { max: number };
  /** `position` counts from 1. */
  malformed: { position: number };
  reserved: { object: string };
  "unknown-kind": { kind: string; apiVersion: string };
  rejected: { object: string; message: string };
}

/** Changes that a test makes. */
export interface Changes {
  create: { objects: readonly string[] };
  scale: { object: string; from: number; to: number };
  edit: { object: string };
  label: { object: string };
  delete: { object: string };
  "delete-foreground": { object: string };
  recreate: { object: string };
  /** Each of the next changes creates `object` while all workers except `node` are cordoned. */
  "stop-runtime": { node: string; object: string };
  "power-off": { node: string; object: string };
  "add-worker": { node: string; object: string };
}

export interface Faults {
  "slow-watch": { seconds: number };
  crash: { write: WriteSummary };
  down: NoValues;
  refused: { write: WriteSummary };
  "two-copies": NoValues;
}

export type NodeProblem = "master" | "cordoned" | "not-ready" | "unknown";

/** Differences between the stored objects and a goal or invariant. */
export interface Violations {
  "pod-count": { object: string; have: number; wanted: number };
  "too-many-pods": { object: string; have: number; wanted: number };
  "pod-image": { object: string; image: string };
  "pod-while-deleting": { object: string };
  "pod-spec": { object: string };
  "left-over": { objects: readonly string[] };
  "not-deleted": { object: string; finalizers: readonly string[] };
  "sample-deleted": { object: string };
  "sample-changed": { object: string };
  "foreign-finalizer": { object: string; finalizer: string };
  unbound: { object: string };
  "not-running": { object: string };
  "wrong-node": { object: string; node: string; problem: NodeProblem };
  "foreign-pod": { object: string };
  "copy-missing": { object: string; namespace: string };
  "copy-differs": { object: string };
  "copy-extra-key": { object: string; dataKey: string };
  "copy-unwanted": { object: string };
  "copy-as-source": { object: string; copy: string };
  "count-differs": { kind: string; have: number; wanted: number };
  "spec-differs": { object: string };
  "no-effect": NoValues;
  "keeps-throwing": NoValues;
  "writes-at-rest": { count: number; duration: number };
  runaway: { count: number; unit: "writes" | "reconciles"; duration: number };
  crashed: ControllerProblem;
  "not-started": NoValues;
}

/** Explanations of a violation, from the controller's recorded calls. */
export interface Causes {
  "stale-read": { line: number | undefined; seen: number; stored: number; write: WriteSummary };
  "both-copies": { write: WriteSummary; other: string };
  "surplus-create": { write: WriteSummary; stored: number; restarted: boolean };
  "no-owner": { write: WriteSummary };
  "deleted-owner": { write: WriteSummary };
  "cross-namespace-owner": { write: WriteSummary };
  "no-finalizer": { write: WriteSummary; object: string };
  "finalizer-removed": { write: WriteSummary };
  "merge-patch": { write: WriteSummary };
  threw: ControllerProblem;
  swallowed: { write: WriteSummary; error: string };
  repeated: { write: WriteSummary; count: number };
  requeued: { delay: number };
  "not-called": NoValues;
  /** `reconcile` ran only for `object`, a copy, and not for its source. */
  "copy-only": { object: string };
  "no-write": {
    count: number;
    line: number | undefined;
    after: "change" | "crash" | "restart" | "recreation";
  };
  "last-write": { write: WriteSummary };
  write: { write: WriteSummary };
}

/** Measurements of a passed test. */
export interface Successes {
  reached: { changes: number };
  /** `requests` counts write requests that changed nothing. */
  quiet: { requests: number };
  "crash-points": { count: number };
  "refused-writes": { count: number };
}

/** A step chart of the number of pods or copies. The first and the last point span the time axis. */
export type Chart = readonly { readonly at: number; readonly have: number; readonly wanted: number }[];

export interface Failure {
  /** The newest change before the violation. */
  readonly change: Entry<Changes> | undefined;
  /** Undefined if the run failed before its fault was injected. */
  readonly fault: Entry<Faults> | undefined;
  /** True if the fault was injected before the change. */
  readonly isFaultFirst: boolean;
  readonly violation: Entry<Violations>;
  readonly cause: Entry<Causes> | undefined;
  /** The source line of the call at `replay.callAt`, or of the error. */
  readonly line: number | undefined;
  readonly chart: Chart | undefined;
  readonly replay: Replay;
}

/** The run and the call that "Show me" opens: the faulty call, or for a passed test the fault or the last write. */
export interface Replay {
  readonly history: History;
  /** The time at which the replay pauses, after the call has ended. */
  readonly time: number;
  /** The start of the call. Undefined if there is none to show. */
  readonly callAt: number | undefined;
  /** The controller's pod that made the call, as `namespace/name`. */
  readonly pod: string | undefined;
}

export type TestResult =
  | ({ readonly id: TestId; readonly passed: true; readonly success: Entry<Successes> } & Pick<
      Failure,
      "line" | "replay"
    >)
  | ({ readonly id: TestId; readonly passed: false } & Failure);

export type InputError = Entry<InputErrors>;

/** An error means that the sample manifests are invalid. */
export type TestOutcome = Result<TestResult, InputError>;
