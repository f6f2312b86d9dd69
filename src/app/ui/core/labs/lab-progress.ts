/** The student's verdicts, stored only in this browser. They have their own key, which earlier releases leave alone. */
import { create } from "zustand";
import { readJson } from "../../../../shared/data/read-json";
import { at, listIn } from "../../../../shared/data/record";
import {
  isLabRecord,
  withVerdicts,
  type LabRecord,
  type LabWork,
  type Verdict,
} from "../../../lessons/results/lab-record";
import { loadPreference, savePreference } from "../settings/preferences";

const KEY = "labs";
const FORMAT = 1;

interface LabProgress {
  readonly records: readonly LabRecord[];
  /** False while the latest records last only until the page closes. */
  readonly isStored: boolean;
}

const load = (): unknown => readJson(loadPreference(KEY) ?? "null");

/** A damaged record does not affect the others. */
export function loadLabProgress(): LabProgress {
  const stored = load();
  const records = at(stored, "format") === FORMAT ? listIn(at(stored, "records")) : [];
  return { records: records.filter(isLabRecord), isStored: true };
}

export const useLabProgress = create<LabProgress>()(loadLabProgress);

// Follows the other tabs, so that a change here does not overwrite theirs.
globalThis.addEventListener?.("storage", ({ key }) => {
  if ((key === null || key === `kubarium.${KEY}`) && useLabProgress.getState().isStored)
    useLabProgress.setState(loadLabProgress());
});

export const labRecordOf = (id: string, { records } = useLabProgress.getState()): LabRecord | undefined =>
  records.find((record) => record.id === id);

/** @param work has the files that were tested, which may since have been edited */
export function recordVerdicts(work: LabWork, verdicts: readonly Verdict[]): void {
  const record = withVerdicts(labRecordOf(work.id), work, verdicts, new Date().toISOString());
  const records = [...useLabProgress.getState().records.filter(({ id }) => id !== work.id), record];
  // The records of a newer version are kept.
  const isNewer = Number(at(load(), "format")) > FORMAT;
  const isStored = !isNewer && savePreference(KEY, JSON.stringify({ format: FORMAT, records }));
  useLabProgress.setState({ records, isStored });
}

export function clearLabProgress(): void {
  useLabProgress.setState({ records: [], isStored: true });
  savePreference(KEY, "null");
}
