/** Tests the handed-in labs and incidents in the background, also while the dialog is closed. */
import { create } from "zustand";
import type { CheckOutcome } from "../../../incidents/results";
import { gradingVersionOf } from "../../../lessons/results/incident-versions";
import type { TaskResult } from "../../../labs/results";
import { testSubmission } from "../../../labs/test-submission";
import type { Incident } from "../../../lessons/format/incident";
import type { Lab } from "../../../lessons/format/lab";
import { begunTasks } from "../../../lessons/results/begun-tasks";
import type { HandedInIncident } from "../../../lessons/results/result-incident";
import type { HandedInLab } from "../../../lessons/results/students";
import { checkInWorker } from "../../core/incidents/check-in-worker";
import { homeworkWorkerCount, workerExecutor } from "../../core/labs/worker-executor";
import { namedCausesOf } from "./cause-scores";

/** In real time. The worker's own timeout only notices a run that makes no progress. */
const MAX_CHECK_MS = 55_000;

export interface LabJob {
  readonly work: HandedInLab;
  /** The teacher's copy. */
  readonly lab: Lab;
}

export interface IncidentJob {
  readonly work: HandedInIncident;
  /** Built from the teacher's catalog. */
  readonly incident: Incident;
}

type Job = LabJob | IncidentJob;

const versionOf = (job: Job): string => ("lab" in job ? job.lab.version : gradingVersionOf(job.incident));

export interface TestOutcome {
  /** The version of the lab or incident that the verdicts hold for. */
  readonly version: string;
  /** `error` means that the tests could not run, which says nothing about the files. */
  readonly state: "running" | "cancelled" | "done" | "error";
  /** An exception's message, or a task for which the lab's setup has failed. */
  readonly error?: string | TaskResult;
  readonly tasks: readonly TaskResult[];
  /** The ids of a lab's tasks that the student has worked on. */
  readonly begun?: readonly string[];
  /** Only an incident has it. */
  readonly check?: CheckOutcome;
}

export interface TestQueue {
  readonly jobs: readonly Job[];
  readonly outcomes: ReadonlyMap<Job["work"], TestOutcome>;
  readonly isCancelled: boolean;
}

export const useTestQueue = create<TestQueue>()(() => ({
  jobs: [],
  outcomes: new Map(),
  isCancelled: false,
}));

export function outcomeOf({ outcomes }: Pick<TestQueue, "outcomes">, job: Job): TestOutcome | undefined {
  const outcome = outcomes.get(job.work);
  return outcome?.version === versionOf(job) ? outcome : undefined;
}

const running = new Map<Job, AbortController>();

const isSameJob = (a: Job, b: Job): boolean => a.work === b.work && versionOf(a) === versionOf(b);

type Change = Pick<TestOutcome, "state"> & Partial<TestOutcome>;

function update(job: Job, change: (tasks: TestOutcome["tasks"]) => Change): void {
  useTestQueue.setState((state) => {
    const tasks = outcomeOf(state, job)?.tasks ?? [];
    const outcome = { version: versionOf(job), tasks, ...change(tasks) };
    return { outcomes: new Map(state.outcomes).set(job.work, outcome) };
  });
}

/** A cancelled job starts again from its first task, since a later task can still reject all files. */
async function testLab(job: LabJob, signal: AbortSignal, record: typeof update): Promise<Change> {
  const files = await job.work.readFiles();
  const begun = begunTasks(job.lab, files);
  const tasks = await testSubmission(job.lab, files, {
    execute: workerExecutor(signal),
    isBrief: true,
    onTask: (result) =>
      record(job, (before) => ({
        state: "running",
        begun,
        tasks: [...before.filter(({ id }) => id !== result.id), result],
      })),
  });
  const error = tasks.find(({ runs }) => runs.some(({ failure }) => failure?.kind === "setup"));
  return error ? { state: "error", error, tasks: [] } : { state: "done", tasks, begun };
}

async function checkIncident({ work, incident }: IncidentJob, signal: AbortSignal): Promise<Change> {
  const attempt = { kind: "run", run: await work.readRun() } as const;
  signal.throwIfAborted();
  const limited = new AbortController();
  const abort = (): void => limited.abort();
  const timer = setTimeout(abort, MAX_CHECK_MS);
  signal.addEventListener("abort", abort);
  try {
    const check = await checkInWorker(
      { incident, attempt, answers: namedCausesOf(work.record) },
      limited.signal,
    );
    const kind = check.failure?.kind;
    return { state: kind === "setup" || kind === "internal" ? "error" : "done", check };
  } catch (error) {
    if (!limited.signal.aborted) throw error;
    // The machine may only be busy. A run without end fails earlier, at the limit of its work.
    return { state: "error", check: { failure: { kind: "timeout" } } };
  } finally {
    clearTimeout(timer);
  }
}

async function run(job: Job, { signal }: AbortController): Promise<void> {
  const record: typeof update = (...change) => {
    if (!signal.aborted) update(...change);
  };
  record(job, () => ({ state: "running" }));
  try {
    const outcome = await ("lab" in job ? testLab(job, signal, record) : checkIncident(job, signal));
    record(job, () => outcome);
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

function stopJobs(isToStop: (job: Job) => boolean): void {
  for (const [job, controller] of running) {
    if (!isToStop(job)) continue;
    controller.abort();
    running.delete(job);
    update(job, () => ({ state: "cancelled" }));
  }
}

/** Replaces the queue. Verdicts that are known stay. */
function replaceJobs(jobs: readonly Job[]): void {
  stopJobs((job) => !jobs.some((other) => isSameJob(job, other)));
  useTestQueue.setState({ jobs });
  startJobs();
}

/** Replaces the jobs of labs. */
export const queueTests = (jobs: readonly LabJob[]): void =>
  replaceJobs([...jobs, ...useTestQueue.getState().jobs.filter((job) => "incident" in job)]);

/** Replaces the jobs of incidents, which follow those of labs. */
export const queueChecks = (jobs: readonly IncidentJob[]): void =>
  replaceJobs([...useTestQueue.getState().jobs.filter((job) => "lab" in job), ...jobs]);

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
