/** Lists the files that each student has handed in for a lab. Only the teacher's own tests decide which counts. */
import type { HandedInLab, Submission } from "./students";

export interface LabAttempt {
  /** The result file's path, and the time at which it was saved. */
  readonly path: string;
  readonly saved: string;
  readonly work: HandedInLab;
}

export interface LabRow {
  readonly name: string;
  /** The newest first, each with other files. Empty if the student's result files lack the lab. */
  readonly attempts: readonly LabAttempt[];
}

export function labRowOf(submissions: readonly Submission[], id: string): LabRow {
  const all = submissions
    .flatMap(({ path, result: { saved, labs = [] } }) =>
      labs.filter((work) => work.id === id).map((work) => ({ path, saved, work })),
    )
    .toSorted((a, b) => Date.parse(b.saved) - Date.parse(a.saved));
  return {
    name: submissions[0]?.result.name ?? "",
    attempts: [...Map.groupBy(all, ({ work }) => work.filesHash).values()].flatMap(
      ([newest]) => newest ?? [],
    ),
  };
}

/** The attempt with the most passed tasks, then one that was begun, then the newest. */
export const countedAttempt = (
  { attempts }: LabRow,
  passedIn: (work: HandedInLab) => number,
  isBegun: (work: HandedInLab) => boolean,
): LabAttempt | undefined =>
  attempts.toSorted(
    ({ work: a }, { work: b }) => passedIn(b) - passedIn(a) || Number(isBegun(b)) - Number(isBegun(a)),
  )[0];
