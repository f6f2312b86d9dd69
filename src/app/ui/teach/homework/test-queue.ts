/** Tests the handed-in files in the background, also while the dialog is closed. */
import { create } from "zustand";
import type { TaskResult } from "../../../labs/results";
import { testSubmission } from "../../../labs/test-submission";
import type { Lab } from "../../../lessons/format/lab";
import type { HandedInLab } from "../../../lessons/results/students";
import { homeworkWorkerCount, workerExecutor } from "../../core/labs/worker-executor";

export interface LabJob {
  readonly work: HandedInLab;
  /** The teacher's copy. */
  readonly lab: Lab;
}

export interface LabOutcome {
  /** The `Lab.version` that the verdicts hold for. */
  readonly version: string;
  /** `error` means that the tests could not run, which says nothing about the files. */
  readonly state: "running" | "cancelled" | "done" | "error";
  /** An exception's message, or a task for which the lab's setup has failed. */
  readonly error?: string | TaskResult;
  readonly tasks: readonly TaskResult[];
}

export interface TestQueue {
  readonly jobs: readonly LabJob[];
  readonly outcomes: ReadonlyMap<HandedInLab, LabOutcome>;
  readonly isCancelled: boolean;
}

export const useTestQueue = create<TestQueue>()(() => ({
  jobs: [],
  outcomes: new Map(),
  isCancelled: false,
}));

export function outcomeOf({ outcomes }: TestQueue, { work, lab }: LabJob): LabOutcome | undefined {
  const outcome = outcomes.get(work);
  return outcome?.version === lab.version ? outcome : undefined;
}

const running = new Map<LabJob, AbortController>();

const isSameJob = (a: LabJob, b: LabJob): boolean => a.work === b.work && a.lab.version === b.lab.version;

function update(
  job: LabJob,
  change: (tasks: LabOutcome["tasks"]) => Pick<LabOutcome, "state"> & Partial<LabOutcome>,
): void {
  useTestQueue.setState((state) => {
    const tasks = outcomeOf(state, job)?.tasks ?? [];
    const outcome = { version: job.lab.version, tasks, ...change(tasks) };
    return { outcomes: new Map(state.outcomes).set(job.work, outcome) };
  });
}

/** A cancelled job starts again from its first task, since a later task can still reject all files. */
async function run(job: LabJob, { signal }: AbortController): Promise<void> {
  const record: typeof update = (...change) => {
    if (!signal.aborted) update(...change);
  };
  record(job, () => ({ state: "running" }));
  try {
    const tasks = await testSubmission(job.lab, await job.work.readFiles(), {
      execute: workerExecutor(signal),
      isBrief: true,
      onTask: (result) =>
        record(job, (before) => ({
          state: "running",
          tasks: [...before.filter(({ id }) => id !== result.id), result],
        })),
    });
    const error = tasks.find(({ runs }) => runs.some(({ failure }) => failure?.kind === "setup"));
    record(job, () => (error ? { state: "error", error, tasks: [] } : { state: "done", tasks }));
  } catch (error) {
    record(job, () => ({ state: "error", error: error instanceof Error ? error.message : String(error) }));
  }
  if (signal.aborted) return;
  running.delete(job);
  startJobs();
}

/** Each submission uses one worker, so a slow one delays no other. */
function startJobs(): void {
  while (running.size < homeworkWorkerCount()) {
    const state = useTestQueue.getState();
    const job = state.jobs.find((one) => (outcomeOf(state, one)?.state ?? "cancelled") === "cancelled");
    if (state.isCancelled || job === undefined) return;
    const controller = new AbortController();
    running.set(job, controller);
    void run(job, controller);
  }
}

function stopJobs(isToStop: (job: LabJob) => boolean): void {
  for (const [job, controller] of running) {
    if (!isToStop(job)) continue;
    controller.abort();
    running.delete(job);
    update(job, () => ({ state: "cancelled" }));
  }
}

/** Replaces the queue. Verdicts that are known stay. */
export function queueTests(jobs: readonly LabJob[]): void {
  stopJobs((job) => !jobs.some((other) => isSameJob(job, other)));
  useTestQueue.setState({ jobs });
  startJobs();
}

export function cancelTests(): void {
  useTestQueue.setState({ isCancelled: true });
  stopJobs(() => true);
}

/** Also repeats the tests that could not run. */
export function continueTests(): void {
  useTestQueue.setState(({ outcomes }) => ({
    isCancelled: false,
    outcomes: new Map([...outcomes].filter(([, { state }]) => state !== "error")),
  }));
  startJobs();
}

export function forgetTests(): void {
  stopJobs(() => true);
  useTestQueue.setState(useTestQueue.getInitialState());
}
