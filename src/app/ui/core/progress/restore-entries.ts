/** Merges the progress of a saved course with that in the browser. */
import { mergeLab } from "../../../lessons/results/lab-record";
import { mergeIncident, mergeLesson } from "../../../lessons/results/merge-work";
import { entryOf, incidentIdOf, isValidEntry, kindOf, valuesOf, type Entries, type Entry } from "./entries";

/** The store itself merges these in any order. */
const CUMULATIVE: ReadonlySet<string> = new Set(["hints", "assigned", "drawn"]);

function incidentChanges(local: Entries, saved: Entries): readonly Entry[] {
  const records = valuesOf(local, "incident");
  const [ourTimes, theirTimes] = [valuesOf(local, "ran"), valuesOf(saved, "ran")];
  return [...valuesOf(saved, "incident").values()].flatMap((theirs) => {
    const id = incidentIdOf(theirs);
    const ours = records.get(id);
    if (!ours) return [];
    const time = theirTimes.get(id) ?? theirs.started;
    const merged = mergeIncident(
      ours,
      theirs,
      Date.parse(time) > Date.parse(ourTimes.get(id) ?? ours.started),
    );
    const ran = merged.run === ours.run ? (ourTimes.get(id) ?? ours.started) : time;
    // The store would merge a record with another start again, without the times.
    return [entryOf("incident", { ...merged, started: ours.started }, id), entryOf("ran", ran, id)];
  });
}

/** Work is combined. Of a single choice, such as the position or the homework, the browser's stays. */
export function restoredEntries(local: Entries, all: readonly Entry[]): readonly Entry[] {
  const saved = new Map(all.filter(isValidEntry));
  const [lessons, labs] = [valuesOf(local, "lesson"), valuesOf(local, "lab")];
  const merged = [
    ...[...valuesOf(saved, "lesson")].flatMap(([id, theirs]) => {
      const ours = lessons.get(id);
      return ours ? [entryOf("lesson", mergeLesson(ours, theirs), id)] : [];
    }),
    ...[...valuesOf(saved, "lab")].flatMap(([id, theirs]) => {
      const ours = labs.get(id);
      return ours ? [entryOf("lab", mergeLab(theirs, ours), id)] : [];
    }),
    ...incidentChanges(local, saved),
  ];
  const added = [...saved].filter(
    (entry) => (local.get(entry[0]) ?? null) === null || CUMULATIVE.has(kindOf(entry)),
  );
  return [...new Map([...added, ...merged])];
}
