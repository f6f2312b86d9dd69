/** The numbers that a student has for the incidents of their homework. */
import { incidentCountIn, incidentItemsIn, type IncidentItem } from "../../../../shared/contracts/assignment";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { homeworkIncidentMessages } from "../../../i18n/homework-incidents";
import { isSolved, type IncidentRecord } from "../../../lessons/results/incident-record";
import { mergeNumbers } from "../../../lessons/results/merge-work";
import type { ResultIncident } from "../../../lessons/results/result-incident";
import { acceptedFiltersOf, assignmentsOfUnit, filterOf, unitOfItem } from "../../../lessons/units/units";
import { assignedRecordOf, saveAssignedNumbers } from "../../core/incidents/incident-progress";
import { progressLoaded, useProgress, type Progress } from "../../core/progress/progress-store";
import { drawnBy, solvedIn } from "./course-progress";

/** Empty until they are drawn. */
export const numbersOf = (
  { item, number }: IncidentItem,
  { assigned }: Progress = useProgress.getState(),
): readonly number[] => (number === undefined ? (assigned.get(item) ?? []) : [number]);

export const resultIncidentsOf = (
  items: readonly string[],
  progress: Progress = useProgress.getState(),
): readonly ResultIncident[] =>
  incidentItemsIn(items).flatMap((one) =>
    numbersOf(one, progress).map((number) => ({
      item: one.item,
      number,
      record: assignedRecordOf(one, number, progress),
    })),
  );

export function useIncidentCounts(items: readonly string[]): Readonly<Record<"repaired" | "all", number>> {
  const repaired = useProgress(
    (progress) =>
      resultIncidentsOf(items, progress).filter(({ record }) => record && isSolved(record)).length,
  );
  return { repaired, all: incidentCountIn(items) };
}

const isRepaired = (item: IncidentItem, number: number): boolean => {
  const record = assignedRecordOf(item, number);
  return record !== undefined && isSolved(record);
};

/** The repairs in the course that may fill an item's open places. Those of other homework stay with that. */
function solvedInCourse(one: IncidentItem): readonly IncidentRecord[] {
  const progress = useProgress.getState();
  const unit = one.number === undefined ? unitOfItem(one.item) : undefined;
  const own = numbersOf(one);
  if (!unit || own.filter((number) => isRepaired(one, number)).length >= one.count) return [];
  const ofUnit = new Set(assignmentsOfUnit(unit).flat());
  const isSameHomework = (item: string): boolean => ofUnit.has(one.item) && ofUnit.has(item);
  const assigned = new Set(
    [...progress.assigned].flatMap(([item, numbers]) => (isSameHomework(item) ? [] : numbers)),
  );
  return solvedIn(unit, progress).filter(
    ({ number, run }) =>
      run !== undefined && !own.includes(number) && (drawnBy(unit).includes(number) || !assigned.has(number)),
  );
}

/**
 * Stores each item's numbers: those that the student has solved in its unit, and new ones for the rest. An item that
 * no fault matches gets none.
 */
export async function drawAssigned(items: readonly string[]): Promise<void> {
  const all = incidentItemsIn(items);
  const isSettled = (one: IncidentItem): boolean =>
    (useProgress.getState().assigned.get(one.item)?.length ?? 0) >= one.count &&
    solvedInCourse(one).length === 0;
  await progressLoaded;
  if (all.every(isSettled)) return;
  const [{ loadCatalog }, { drawIncident }, { incidentOf, matchesFilter }, { fitsVersion }] =
    await Promise.all([
      import("../../core/incidents/catalog-source"),
      import("../../core/incidents/draw-incident"),
      import("../../../incidents/numbers"),
      import("../../../lessons/results/incident-versions"),
    ]);
  for (const one of all) {
    const loaded = await loadCatalog(one.catalog);
    if (!loaded) throw new Error(homeworkIncidentMessages().notLoaded);
    // Another call may have drawn them meanwhile.
    if (isSettled(one)) continue;
    const others = all.flatMap((other) =>
      other !== one && other.catalog === one.catalog ? numbersOf(other) : [],
    );
    // The teacher's page can verify only a run that fits the setup.
    const solved = solvedInCourse(one).flatMap(({ number, version }) => {
      const incident = incidentOf(loaded.catalog, number);
      const matches = acceptedFiltersOf(one).some((filter) => matchesFilter(incident, filter));
      return matches && fitsVersion(incident, version) && !others.includes(number) ? number : [];
    });
    const numbers = [...numbersOf(one), ...solved];
    while (numbers.length < one.count) {
      const number = drawIncident(loaded, filterOf(one), [...others, ...numbers]);
      if (number === undefined) break;
      numbers.push(number);
    }
    const kept = mergeNumbers(numbers, [], one.count, (number) => assignedRecordOf(one, number));
    if (kept.length > 0 && !deepEqual(kept, useProgress.getState().assigned.get(one.item)))
      saveAssignedNumbers(one.item, kept);
  }
}
