/** The student's verdicts, stored only in this browser. They have their own key, which earlier releases leave alone. */
import { create } from "zustand";
import { readJson } from "../../../../shared/data/read-json";
import { at, isRecord, listIn } from "../../../../shared/data/record";
import {
  isLabRecord,
  withVerdicts,
  type LabRecord,
  type TestedWork,
  type Verdict,
} from "../../../lessons/results/lab-record";
import { loadPreference, savePreference } from "../settings/preferences";
import type { StorageFault } from "../settings/storage-fault";

const KEY = "labs";
const FORMAT = 1;

export interface LabProgress {
  readonly records: readonly LabRecord[];
  /** Set while the latest records last only until the page closes. */
  readonly fault: StorageFault | undefined;
}

const load = (): unknown => readJson(loadPreference(KEY) ?? "null");

/** A damaged record does not affect the others. */
export function loadLabProgress(): LabProgress {
  const stored = load();
  const records = at(stored, "format") === FORMAT ? listIn(at(stored, "records")) : [];
  return { records: records.filter(isLabRecord), fault: undefined };
}

export const useLabProgress = create<LabProgress>()(loadLabProgress);

// Follows the other tabs, so that a change here does not overwrite theirs.
globalThis.addEventListener?.("storage", ({ key }) => {
  if ((key === null || key === `kubarium.${KEY}`) && !useLabProgress.getState().fault)
    useLabProgress.setState(loadLabProgress());
});

export const labRecordOf = (id: string, { records } = useLabProgress.getState()): LabRecord | undefined =>
  records.find((record) => record.id === id);

/** @param work has the files that were tested, which may since have been edited */
export function recordVerdicts(
  work: TestedWork,
  verdicts: readonly Verdict[],
  time = new Date().toISOString(),
): void {
  const stored = load();
  const state = useLabProgress.getState();
  const known = state.fault ? state : loadLabProgress();
  const record = withVerdicts(labRecordOf(work.id, known), work, verdicts, time);
  const records = [...known.records.filter(({ id }) => id !== work.id), record];
  // Another version may have stored these.
  const others = listIn(at(stored, "records")).filter(
    (one) => !isLabRecord(one) || !records.some(({ id }) => id === one.id),
  );
  const text = JSON.stringify({
    ...(isRecord(stored) && stored),
    format: FORMAT,
    records: [...others, ...records],
  });
  useLabProgress.setState({ records, fault: savePreference(KEY, text, FORMAT) });
}

export function clearLabProgress(): void {
  useLabProgress.setState({ records: [], fault: undefined });
  savePreference(KEY, "null", FORMAT);
}
