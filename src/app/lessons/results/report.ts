/** Decides which result files count for an assignment, and sums them up by question. */
import { groupBy } from "../../../shared/data/group-by";
import { compareText } from "../../../shared/text/compare";
import { isBreakQuestion, type Answer, type Lesson, type Question } from "../format/lesson";
import { totalsOf, type Totals } from "./record";
import type { Result, ResultError } from "./result-file";

export interface ResultFile {
  /** The file's name, with its folders. */
  readonly path: string;
  readonly content: Result | ResultError;
}

type Reason =
  | ResultError
  /** `counted` is the path of the file that counts instead. */
  | { readonly key: "duplicate" | "replaced"; readonly name: string; readonly counted: string }
  | { readonly key: "other-assignment"; readonly name: string; readonly lessons: readonly string[] }
  /** The only reason with which a file still counts. */
  | { readonly key: "unknown-lessons"; readonly lessons: readonly string[] };

export type FileProblem = Reason & { readonly path: string };

export interface Report {
  /** The results that count, in the order of their files. */
  readonly results: readonly Result[];
  readonly problems: readonly FileProblem[];
}

type IsKnown = (id: string) => boolean;

/** Two assignments are the same if they have the same lessons, in any order. */
export const assignmentKeyOf = (ids: readonly string[]): string => ids.toSorted(compareText).join(",");

const idsOf = ({ lessons }: Result): string[] => lessons.map(({ id }) => id);

/** The assignments that the files belong to, the most frequent first. */
export function assignmentsIn(
  files: readonly ResultFile[],
  isKnown: IsKnown,
): readonly (readonly string[])[] {
  const all = files.flatMap(({ content }) => ("key" in content ? [] : [idsOf(content).filter(isKnown)]));
  return [...groupBy(all, assignmentKeyOf).values()]
    .toSorted((a, b) => b.length - a.length)
    .flatMap(([ids = []]) => (ids.length > 0 ? [ids] : []));
}

/** Of several files with the same student's name, the one that was saved last counts. */
export function reportOf(
  files: readonly ResultFile[],
  assignment: readonly string[],
  isKnown: IsKnown,
): Report {
  const problems: FileProblem[] = [];
  const candidates: { readonly path: string; readonly result: Result }[] = [];
  const key = assignmentKeyOf(assignment);
  for (const { path, content } of files) {
    if ("key" in content) {
      problems.push({ path, ...content });
      continue;
    }
    const ids = idsOf(content);
    if (key === "" || assignmentKeyOf(ids.filter(isKnown)) !== key)
      problems.push({ path, key: "other-assignment", name: content.name, lessons: ids });
    else candidates.push({ path, result: content });
  }
  const results: Result[] = [];
  for (const same of groupBy(candidates, ({ result }) => result.name.toLowerCase()).values()) {
    const [newest, ...others] = same.toSorted(
      (a, b) => Date.parse(b.result.saved) - Date.parse(a.result.saved),
    );
    if (newest === undefined) continue;
    results.push(newest.result);
    const unknown = idsOf(newest.result).filter((id) => !isKnown(id));
    if (unknown.length > 0) problems.push({ path: newest.path, key: "unknown-lessons", lessons: unknown });
    for (const { path, result } of others) {
      const isSame = JSON.stringify(result) === JSON.stringify(newest.result);
      problems.push({
        path,
        key: isSame ? "duplicate" : "replaced",
        name: result.name,
        counted: newest.path,
      });
    }
  }
  return { results, problems };
}

export interface QuestionTotals extends Totals {
  readonly step: number;
  readonly question: Question;
  /** The wrong answer that was chosen most often, and how often. */
  readonly commonMistake: readonly [Answer, number] | undefined;
}

/** One row for each question of a lesson that has a correct answer. */
export function questionTotalsOf(
  results: readonly Result[],
  id: string,
  { steps }: Lesson,
): QuestionTotals[] {
  const records = results.flatMap(({ lessons }) => lessons.find((lesson) => lesson.id === id) ?? []);
  return steps.flatMap(({ question }, step) => {
    if (question === undefined || isBreakQuestion(question)) return [];
    const attempts = records.flatMap((record) => record.steps[step] ?? []);
    const countOf = (choice: number): number =>
      attempts.filter(({ guess }) => guess?.choice === choice && !guess.right).length;
    const [commonMistake] = question.answers
      .map((option, choice) => [option, option.right ? 0 : countOf(choice)] as const)
      .filter(([, count]) => count > 0)
      .toSorted(([, a], [, b]) => b - a);
    return [{ step, question, commonMistake, ...totalsOf(attempts) }];
  });
}
