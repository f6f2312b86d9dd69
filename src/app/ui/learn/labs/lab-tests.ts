/** **Test my files**: runs a lab's tests in the pool of workers, and holds their results. */
import { create } from "zustand";
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { failsEveryTask, type RunResult, type TaskResult } from "../../../labs/results";
import { testSubmission } from "../../../labs/test-submission";
import { stateOfVerdict, type VerdictState } from "../../../lessons/results/lab-record";
import { isSameFiles } from "../../core/labs/lab-folder";
import { labRecordOf, recordVerdicts } from "../../core/labs/lab-progress";
import type { LoadedLab } from "../../core/labs/lab-source";
import {
  keepWorkersUntil,
  labWorkerCount,
  warmUpWorkers,
  workerExecutor,
} from "../../core/labs/worker-executor";
import { useProgress } from "../../core/progress/progress-store";

type Files = readonly ManifestFile[];

export type TaskState = "untested" | "running" | VerdictState | "outdated";

export interface TestedTask extends TaskResult {
  /** As they were tested. */
  readonly files: Files;
  /** An earlier test of this visit has passed the task. */
  readonly passedBefore: boolean;
}

export interface LabTests {
  /** The lab and its version, to which the results belong. */
  readonly subject: string;
  /** By the task's id. A task keeps its result until it has a new one. */
  readonly results: ReadonlyMap<string, TestedTask>;
  /** The tasks that wait for a verdict, each with its runs that have ended. */
  readonly pending: ReadonlyMap<string, readonly RunResult[]>;
  /** The ids of the latest test's tasks, in the order of their verdicts. */
  readonly arrived: readonly string[];
  /** Set if the latest test has not reached its end. */
  readonly interruption: "stopped" | Error | undefined;
}

const NOTHING_PENDING = { pending: new Map<string, readonly RunResult[]>() };
const INITIAL: LabTests = {
  ...NOTHING_PENDING,
  subject: "",
  results: new Map(),
  arrived: [],
  interruption: undefined,
};

export const useLabTests = create<LabTests>()(() => INITIAL);
const { getState: get, setState: set } = useLabTests;

let running: AbortController | undefined;
/** A test waits for these workers, and does not start further ones beside them. */
let warmUp: Promise<void> | undefined;

export function prepareTests({ lab }: LoadedLab, signal: AbortSignal): void {
  if (get().pending.size === 0) warmUp = warmUpWorkers(lab, signal);
  keepWorkersUntil(signal);
}

export function stopTests(): void {
  running?.abort();
  if (get().pending.size > 0) set({ ...NOTHING_PENDING, interruption: "stopped" });
}

/** Keeps the results only if they are this lab's. */
export function selectTestedLab({ key, lab }: LoadedLab): void {
  const subject = `${key} ${lab.version}`;
  if (subject === get().subject) return set({ interruption: undefined, arrived: [] });
  stopTests();
  set({ ...INITIAL, subject });
}

// The results hold the tested files, so they go with the progress, also if another tab has deleted it.
useProgress.subscribe((progress, before) => {
  const [key = ""] = get().subject.split(" ");
  if (!labRecordOf(key, before) || labRecordOf(key, progress)) return;
  stopTests();
  set({ ...INITIAL, subject: get().subject });
});

export function taskStateOf({ results, pending }: LabTests, id: string, files: Files): TaskState {
  const result = results.get(id);
  if (pending.has(id)) return "running";
  if (!result) return "untested";
  if (!isSameFiles(result.files, files)) return "outdated";
  return stateOfVerdict(result);
}

/** False if the files were rejected, which fails a task without testing it. */
export const wasTested = (result: TaskResult | undefined): result is TaskResult =>
  result !== undefined && !result.runs.some(failsEveryTask);

/** The reason why these files fail every task, if the latest test found one. */
export function rejectionOf({ results, pending }: LabTests, files: Files): RunResult | undefined {
  if (pending.size > 0) return undefined;
  return [...results.values()]
    .filter((result) => isSameFiles(result.files, files))
    .flatMap(({ runs }) => runs)
    .find(failsEveryTask);
}

function addRun(run: RunResult): void {
  const pending = new Map(get().pending);
  set({ pending: pending.set(run.task, [...(pending.get(run.task) ?? []), run]) });
}

function addVerdict(result: TestedTask): void {
  const { id } = result;
  const pending = new Map(get().pending);
  pending.delete(id);
  const arrived = [...get().arrived.filter((other) => other !== id), id];
  set({ pending, arrived, results: new Map(get().results).set(id, result) });
}

/** Replaces a test that is still running. Never rejects. @param first the id of the task to begin with */
export async function runTests({ key, lab }: LoadedLab, files: Files, first?: string): Promise<void> {
  running?.abort();
  const own = (running = new AbortController());
  const tasks = lab.tasks.toSorted((a, b) => Number(b.id === first) - Number(a.id === first));
  set({ pending: new Map(tasks.map(({ id }) => [id, []])), arrived: [], interruption: undefined });
  try {
    await warmUp;
    await testSubmission(lab, files, {
      tasks,
      execute: workerExecutor(own.signal),
      concurrency: labWorkerCount(),
      onRun: (run) => own.signal.aborted || addRun(run),
      onTask(result) {
        if (own.signal.aborted) return;
        const last = get().results.get(result.id);
        addVerdict({
          ...result,
          files,
          passedBefore: last !== undefined && (last.passed || last.passedBefore),
        });
        recordVerdicts({ id: key, lab, files }, [result]);
      },
    });
  } catch (error) {
    if (own.signal.aborted) return;
    own.abort();
    set({ ...NOTHING_PENDING, interruption: error instanceof Error ? error : new Error(String(error)) });
  }
}
