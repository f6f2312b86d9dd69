/** The requests and results of a lab's tests, as plain data in no language. `i18n/lab-results.ts` words them. */
import type { FailureCause } from "../../scene/model/health";
import type { Problem } from "../../scene/model/problems";
import type { RejectedObject } from "../../shared/contracts/apply";
import type { Breach } from "../../shared/contracts/lab-access";
import type { Namesake } from "../../shared/contracts/namesake";
import type {
  ManifestFile,
  ManifestObject,
  ManifestProblem,
  ToolInput,
} from "../../shared/contracts/manifests";
import type { FieldToCheck, RequestTrace } from "../../shared/contracts/request-trace";
import type { Lab, TestStep } from "../lessons/format/lab";
import type { Names } from "../lessons/judge/check-evaluator";
import type { PropertyValue } from "../lessons/judge/read-property";
import type { Grant } from "../lessons/judge/rights";
import type { MoveFailure } from "../lessons/judge/run-moves";
import type { Diagnosis } from "../../cluster/diagnosis/diagnosis";

/** The limit of a lab's folder, in bytes of UTF-8. */
export const MAX_SUBMISSION_BYTES = 256 * 1024;

/** One `test` block of a task, or one repetition of it. Each runs on a fresh cluster. */
export interface TestRun {
  readonly task: string;
  /** The index among the task's tests. */
  readonly test: number;
  /** The placeholders of its repetition. */
  readonly names: Names;
}

export interface RunRequest extends Pick<Lab, "cluster" | "chart" | "setup"> {
  readonly steps: readonly TestStep[];
  readonly names: Names;
  readonly files: readonly ManifestFile[];
}

export interface Place {
  readonly file: string;
  readonly line: number;
}

/** `namespace` is "" for a cluster-scoped object. */
export type ObjectName = Readonly<{ kind: string; namespace: string; name: string }>;

/** A reason that fails every task. `place` is the manifest that leads to it, if one is known. */
export type SubmissionProblem = { readonly place?: Place | undefined } & (
  | { readonly type: "too-large"; readonly bytes: number }
  /** No file has an object. `skipped` is a file that kubectl does not read. */
  | { readonly type: "empty"; readonly skipped: string | undefined }
  | ({ readonly type: "tool-input" } & ToolInput)
  /** `near` is a file that may be a misspelled Chart.yaml. */
  | { readonly type: "no-chart"; readonly near: string | undefined }
  /** The paths of two files Chart.yaml. */
  | { readonly type: "second-chart"; readonly first: string; readonly second: string }
  /** A chart's file has a path that no file system allows, such as that of a folder. */
  | { readonly type: "unwritable"; readonly file: string }
  /** Aliases or deep paths make the files far larger than their text. */
  | { readonly type: "expands"; readonly file: string }
  | { readonly type: "invalid"; readonly problem: ManifestProblem }
  /** `rejection` is undefined if the API server gave no answer. */
  | { readonly type: "rejected"; readonly object: ObjectName; readonly rejection: RejectedObject | undefined }
  /** `field` is "" for a deletion, or if it is not known. `by` is the pod, webhook or policy that did it. */
  | {
      readonly type: "provided";
      readonly object: ObjectName;
      readonly field: string;
      readonly by?: ObjectName;
    }
  | { readonly type: "system-namespace"; readonly object: ObjectName; readonly by?: ObjectName }
  /** A webhook or policy denies a write that the cluster itself needs. */
  | { readonly type: "blocks-api"; readonly object: ObjectName; readonly by: ObjectName }
  | { readonly type: "controller-code" }
  | {
      readonly type: "too-many";
      /** `objects` are those in the files, and `storedObjects` include those that controllers and pods create. */
      readonly of: "files" | "objects" | "storedObjects" | "pods" | "containers";
      readonly max: number;
    }
  /** `container` is the one that has worked the most. */
  | { readonly type: "busy-script"; readonly container: string }
  /** The simulation needed more events and writes than a test may use. */
  | { readonly type: "too-much-work" }
  /** A run made no progress for this long, in real time. */
  | { readonly type: "timeout"; readonly seconds: number }
  /** The command has stopped a run that made progress, after this much real time. */
  | { readonly type: "overdue"; readonly seconds: number }
  | { readonly type: "internal"; readonly message: string }
);

export type SkipReason = "ending" | "archive" | "no-object" | "outside-chart" | "binary" | ToolInput["tool"];

/** A part of the files that does not count as the student may expect. It fails no task by itself. */
export type SubmissionNote =
  | { readonly type: "skipped"; readonly reason: SkipReason; readonly files: readonly string[] }
  /** The definition at `place` is replaced by a later one. */
  | { readonly type: "overridden"; readonly object: ObjectName; readonly place: Place; readonly by: Place }
  /** A label or annotation for a provided object is not applied. */
  | { readonly type: "unapplied"; readonly object: ObjectName; readonly place: Place; readonly field: string }
  | { readonly type: "warning"; readonly problem: ManifestProblem };

export type NoteListener = (note: SubmissionNote) => void;

export const placeOfProblem = (problem: SubmissionProblem): Place | undefined =>
  problem.type === "invalid" ? problem.problem : problem.place;

/** The part of a chart that has led to a failure. */
export type TemplateCause = { readonly place: Place | undefined } &
  /** `message` is Helm's, or "" if the failure already quotes it. */
  (
    | { readonly type: "render"; readonly message: string }
    | { readonly type: "dependency" }
    | { readonly type: "invalid"; readonly problem: ManifestProblem }
    /** The template gives its object the name of another release's. */
    | { readonly type: "taken"; readonly object: ObjectName; readonly release: string }
    /** The line writes the field that the failure concerns. */
    | { readonly type: "field"; readonly object: ObjectName; readonly field: string }
  );

/** The cluster's own explanation of a failure. */
export interface Cause {
  /** The object that a condition names, if it does not exist. `near` is a similar name, or "". */
  readonly missing?: { readonly name: string; readonly near: string } | undefined;
  /** Another object with the name of the missing one. */
  readonly namesake?: Namesake | undefined;
  /** The request that a condition reads, or one like the users' failing ones. */
  readonly trace?: RequestTrace | undefined;
  /** The request has reached its target, although it should have been blocked. */
  readonly isUnblocked?: boolean | undefined;
  /** Its `namespace` is "" if the name alone identifies the object. */
  readonly check?: FieldToCheck | undefined;
  /** The latest error of the users, if a condition reads their requests. */
  readonly usersError?: string | undefined;
  /** The reason for that error, recorded when it occurred. */
  readonly usersCause?: FailureCause | undefined;
  /** The workloads behind a Service, if a condition counts its endpoints. */
  readonly selected?: { readonly service: string; readonly workloads: string } | undefined;
  /** Set if a condition reads the replicas that an autoscaler sets. `targets` is as `cpu: 85%/50%`, once measured. */
  readonly autoscaler?: { readonly min: number; readonly max: number; readonly targets: string } | undefined;
  /** A right that `allows only` does not permit. */
  readonly surplus?: Grant | undefined;
  /** A permitted right that is missing, and that `surplus` was probably meant to be. */
  readonly meant?: Grant | undefined;
  /** A right that `allows` demands in vain. */
  readonly lacking?: Grant | undefined;
  /** A mistake that only the test's expectation reveals, so that no problem has it. */
  readonly diagnosis?: Diagnosis | undefined;
  /** The lab's own Service selects no pod, so the pods' labels must change. */
  readonly providedSelector?: { readonly service: string; readonly labels: string } | undefined;
  readonly template?: TemplateCause | undefined;
  /** Those that concern the test, worst first. */
  readonly problems: readonly Problem[];
}

/** The lab's own moves have broken a rule of every run, before the files were applied. */
export interface SetupViolation {
  readonly kind: "controller-code" | "too-much-work";
}

/** Something that is not simulated. `subject` is the image for `image` and `program`. */
export interface NotSimulated {
  readonly type: "image" | "program" | "setting" | "command" | "host";
  readonly subject: string;
  readonly place: Place | undefined;
}

/** `step` is an index into the test's steps. */
export type Failure =
  | { readonly kind: "submission"; readonly problem: SubmissionProblem }
  /** Neither a pass nor a failure would say what a real cluster does. */
  | { readonly kind: "untested"; readonly reason: NotSimulated }
  /** The lab is at fault, and not the student. */
  | { readonly kind: "setup"; readonly failure: MoveFailure | SetupViolation }
  | {
      readonly kind: "move";
      readonly step: number;
      readonly failure: MoveFailure;
      readonly cause: Cause;
      /** The placeholders at that time, for the value that a `let` has not found. */
      readonly names?: Names;
    }
  | {
      readonly kind: "expectation";
      readonly step: number;
      /** The placeholders at that time, for the expectation's label. */
      readonly names: Names;
      readonly observed: PropertyValue;
      readonly expected: PropertyValue;
      /** The output of the condition's command, if that has failed. */
      readonly error?: string | undefined;
      /** Virtual µs since the latest action began; undefined before the first. */
      readonly elapsed: number | undefined;
      /** The condition holds, but only after its deadline. */
      readonly isOverdue: boolean;
      /** Set for a restriction, which compares no values. */
      readonly breach?: Breach;
      readonly cause: Cause;
    };

export type StepFailure = Extract<Failure, { kind: "move" | "expectation" }>;

export function placeOfFailure(failure: Failure | undefined): Place | undefined {
  if (failure?.kind === "untested") return failure.reason.place;
  if (failure && "cause" in failure) return failure.cause.template?.place;
  return failure?.kind === "submission" ? placeOfProblem(failure.problem) : undefined;
}

export interface RunOutcome {
  /** Undefined if the run has passed. */
  readonly failure: Failure | undefined;
  /** A session file that ends at the moment of the failure. Only for a failed move or expectation. */
  readonly session?: string | undefined;
  /** A kubectl command whose output shows the cause at the end of that session. */
  readonly command?: string | undefined;
  /** Beside a session: the objects that Helm has written from a chart, with the lines of their templates. */
  readonly rendered?: readonly ManifestObject[] | undefined;
  readonly notes?: readonly SubmissionNote[] | undefined;
}

export interface RunResult extends TestRun, RunOutcome {}

export interface TaskResult {
  readonly id: string;
  readonly passed: boolean;
  /** No run has failed, but one depends on something that is not simulated. */
  readonly untested?: true;
  /** In the lab's order. Skipped runs are absent. */
  readonly runs: readonly RunResult[];
}

/** Real time without progress, after which an executor terminates the run's worker or thread. */
export const TIMEOUT_SECONDS = 20;

/** Runs one request in a worker or a thread. */
export type RunExecutor = (request: RunRequest) => Promise<RunOutcome>;

export const rejection = (problem: SubmissionProblem): RunOutcome => ({
  failure: { kind: "submission", problem },
});

export const hasFailed = ({ failure }: RunOutcome): boolean =>
  failure !== undefined && failure.kind !== "untested";

export const failsEveryTask = ({ failure }: RunOutcome): boolean =>
  failure?.kind === "submission" || failure?.kind === "setup";
