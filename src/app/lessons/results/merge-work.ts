/** Merges the work in a result file with that in the browser. */
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { deepEqual } from "../../../shared/data/deep-equal";
import { isSolved, type IncidentRecord } from "./incident-record";
import type { LessonRecord, StepRecord } from "./record";
import { entriesOf } from "./result-incident";

const earliest = (...times: readonly (string | undefined)[]): string | undefined =>
  times.filter((time) => time !== undefined).toSorted((a, b) => Date.parse(a) - Date.parse(b))[0];

/**
 * A step is solved if it is in either. Its first guess is that of the record which was started first, and its latest
 * one that of the record with more reviews.
 */
export function mergeLesson(local: LessonRecord, saved: LessonRecord): LessonRecord {
  const started = earliest(local.started, saved.started);
  const finished = earliest(local.finished, saved.finished);
  const first = started === local.started ? local : saved;
  const steps = Array.from(
    { length: Math.max(local.steps.length, saved.steps.length) },
    (_, i): StepRecord => {
      const guess = first.steps[i]?.guess;
      const shown = Math.max(local.steps[i]?.shown ?? 0, saved.steps[i]?.shown ?? 0);
      const isReviewed = (saved.steps[i]?.reviews ?? 0) > (local.steps[i]?.reviews ?? 0);
      return {
        ...saved.steps[i],
        ...local.steps[i],
        ...(isReviewed && saved.steps[i]),
        ...(guess && { guess }),
        ...(shown > 0 && { shown }),
        ...(saved.steps[i]?.solved && { solved: true }),
      };
    },
  );
  return { ...local, ...(started && { started }), ...(finished && { finished }), steps };
}

type Files = readonly ManifestFile[];

interface MergedFiles {
  readonly files: Files;
  /** The names of the files with work that come from the result. */
  readonly restored: readonly string[];
  /** The names of the browser's files with work that the result lacks. */
  readonly kept: readonly string[];
  /** The names of the result's files with work that give way to one of those. */
  readonly differing: readonly string[];
}

const isIn = (files: Files, { name, text }: ManifestFile): boolean =>
  files.some((file) => file.name === name && file.text === text);

/** Every edited file of the browser stays, since a result's date does not say when its files were written. */
export function mergeFiles(local: Files, saved: Files, starters: Files): MergedFiles {
  const isWork = (file: ManifestFile): boolean => file.text.trim() !== "" && !isIn(starters, file);
  const work = local.filter(isWork);
  const kept = work.filter((file) => !isIn(saved, file)).map(({ name }) => name);
  const added = saved.filter((file) => isWork(file) && !work.some(({ name }) => name === file.name));
  const restored = added.map(({ name }) => name);
  // The result also decides which starter files were deleted, unless the browser's work has gone further.
  const isWhole = kept.length === 0 && saved.length > 0 && (work.length === 0 || added.length > 0);
  const files = isWhole ? saved : [...local.filter(({ name }) => !restored.includes(name)), ...added];
  const differing = saved.filter((file) => isWork(file) && kept.includes(file.name)).map(({ name }) => name);
  return { files, restored, kept, differing };
}

/** Higher for more progress. */
const rankOf = (record: IncidentRecord | undefined): number =>
  record === undefined
    ? 0
    : 1 +
      Number(entriesOf(record.run).length > 0) +
      2 * Number(record.passed === true) +
      Number(isSolved(record));

/**
 * The browser's run stays, unless the result's has come further or continues it. The earlier first answer counts.
 * @param isNewer the result's run is known to be the later one, and so wins a tie
 */
export function mergeIncident(
  local: IncidentRecord | undefined,
  saved: IncidentRecord,
  isNewer = false,
): IncidentRecord {
  if (local === undefined) return saved;
  const [ours, theirs] = [entriesOf(local.run), entriesOf(saved.run)];
  const continues = theirs.length > ours.length && deepEqual(theirs.slice(0, ours.length), ours);
  const lead = rankOf(saved) - rankOf(local);
  const hasLaterTest = saved.test !== undefined && local.test === undefined;
  const best = lead > 0 || (lead === 0 && (continues || hasLaterTest || isNewer)) ? saved : local;
  const both = earliest(local.started, saved.started) === local.started ? [local, saved] : [saved, local];
  const answer = both.find((one) => one.answer)?.answer;
  // Only the catalog knows which fault an answer names, so two lists are not joined.
  const causes = both
    .flatMap((one) => (one.causes ? [one.causes] : []))
    .toSorted((a, b) => b.length - a.length)[0];
  return {
    ...best,
    hints: Math.max(local.hints, saved.hints),
    ...(answer && { answer }),
    ...(causes && { causes }),
    ...(both.some(({ named }) => named) && { named: true }),
    ...(both.some(({ sawCluster }) => sawCluster) && { sawCluster: true }),
    ...(!best.passed && both.some(({ gaveUp }) => gaveUp) && { gaveUp: true }),
  };
}

/** Of the numbers that two browsers have drawn for one item, those with the most progress stay. */
export function mergeNumbers(
  local: readonly number[],
  saved: readonly number[],
  count: number,
  recordOf: (number: number) => IncidentRecord | undefined,
): readonly number[] {
  const all = [...new Set([...local.filter(recordOf), ...saved, ...local])];
  const kept = new Set(all.toSorted((a, b) => rankOf(recordOf(b)) - rankOf(recordOf(a))).slice(0, count));
  return [...new Set([...saved, ...local])].filter((number) => kept.has(number));
}
