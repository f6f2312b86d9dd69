/** The state of the panel. What outlasts a reload is in the incident's record. */
import { create } from "zustand";
import type { Cause, UserResponses } from "../../../../shared/contracts/incidents";
import type { IncidentStart, StudentRun } from "../../../incidents/results";
import { fitsVersion } from "../../../lessons/results/incident-versions";
import type { Incident } from "../../../lessons/format/incident";
import type { Help, IncidentRecord } from "../../../lessons/results/incident-record";
import type { LoadedCatalog } from "../../core/incidents/catalog-source";
import { incidentRecordOf, saveIncidentRecord } from "../../core/incidents/incident-progress";
import type { Findings } from "./debrief-model";

export interface OpenIncident extends Pick<IncidentRecord, "catalog" | "number" | "fault"> {
  readonly incident: Incident;
}

export type Repair =
  | { readonly state: "running" | "passed" }
  | { readonly state: "failed"; readonly message: string };

export interface DebriefState extends Findings {
  readonly run: StudentRun;
  /** The repair has passed. Otherwise the student has given up. */
  readonly isSolved: boolean;
  /** Those of the repaired cluster. */
  readonly responses: UserResponses | undefined;
  /** The stage shows the run of the setup. */
  readonly isShown: boolean;
}

export interface IncidentState {
  /** Undefined while it loads, and if this browser lacks it. */
  readonly loaded: LoadedCatalog | undefined;
  /** Why the address opens no incident. */
  readonly error: string | undefined;
  readonly open: OpenIncident | undefined;
  /** Another tab has the incident open. */
  readonly isLocked: boolean;
  /** Undefined until the setup has ended. */
  readonly start: IncidentStart | undefined;
  /** This attempt's right answers, at most one for each part. */
  readonly causes: readonly Cause[];
  /** All parts are named. */
  readonly isNamed: boolean;
  readonly repair: Repair | undefined;
  readonly debrief: DebriefState | undefined;
  /** The clock has stopped, because no command came. */
  readonly isIdle: boolean;
  /** The run can be neither stored nor checked. */
  readonly isTooLarge: boolean;
  /** The help of an attempt that follows a debrief. Undefined in the first one. */
  readonly retry: Help | undefined;
}

export const NO_HELP: Help = { hints: 0 };

const NO_ATTEMPT = {
  isLocked: false,
  start: undefined,
  causes: [],
  isNamed: false,
  repair: undefined,
  debrief: undefined,
  isIdle: false,
  isTooLarge: false,
  retry: undefined,
};

export const useIncident = create<IncidentState>()(() => ({
  ...NO_ATTEMPT,
  loaded: undefined,
  error: undefined,
  open: undefined,
}));
const { getState: get, setState: set } = useIncident;

export const listShown = (loaded: LoadedCatalog | undefined, error?: string): void =>
  set({ ...NO_ATTEMPT, loaded, error, open: undefined });
export const attemptBegan = (loaded: LoadedCatalog, open: OpenIncident): void =>
  set({ ...NO_ATTEMPT, loaded, open, error: undefined });
export const textsTranslated = (loaded: LoadedCatalog, open: OpenIncident | undefined): void =>
  set({ loaded, open });
export const lockChanged = (isLocked: boolean): void => set({ isLocked });
export const setupEnded = (start: IncidentStart): void => set({ start });
export const causesNamed = (causes: readonly Cause[], isNamed: boolean): void => set({ causes, isNamed });
export const repairChanged = (repair: Repair | undefined): void => set({ repair });
export const idleChanged = (isIdle: boolean): void => set({ isIdle });
export const runMeasured = (isTooLarge: boolean): void => set({ isTooLarge });
export const retryChanged = (retry: Help | undefined): void => set({ retry });
export const debriefBegan = (debrief: DebriefState): void => set({ debrief });
export const debriefChanged = (changes: Partial<DebriefState>): void =>
  set(({ debrief }) => ({ debrief: debrief && { ...debrief, ...changes } }));

/** The open incident's record. A run of another version would not fit the setup. */
export function currentRecord({ catalog, number, fault, incident }: OpenIncident): IncidentRecord {
  const { topic, version } = incident;
  const known = incidentRecordOf({ catalog, number, fault });
  const fresh = { catalog, number, version, fault, topic, started: new Date().toISOString(), hints: 0 };
  if (!known) return fresh;
  return fitsVersion(incident, known.version) || known.passed ? known : { ...known, version, run: undefined };
}

let isUpdating = false;

/** True while the store of the progress notifies of a change by `updateRecord`. */
export const isOwnChange = (): boolean => isUpdating;

export function updateRecord(changesOf: (record: IncidentRecord) => Partial<IncidentRecord>): void {
  const { open } = get();
  const record = open && currentRecord(open);
  if (!record) return;
  isUpdating = true;
  saveIncidentRecord({ ...record, ...changesOf(record) });
  isUpdating = false;
}

/** After a debrief, help no longer counts for the record. It is stored with the run, which a passed record keeps. */
export function countHelp(changesOf: (help: Help) => Partial<Help>): void {
  const { open } = get();
  if (!open) return;
  const { hints, sawCluster, gaveUp, passed } = currentRecord(open);
  if (gaveUp === undefined) return updateRecord(changesOf);
  const before = get().retry ?? { hints, sawCluster };
  const retry = { ...before, ...changesOf(before) };
  retryChanged(retry);
  if (!passed) updateRecord(() => ({ retry }));
}
