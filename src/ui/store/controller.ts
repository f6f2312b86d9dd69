/** State of the pane in which the user writes a controller. The code itself is in `ui/controller/drafts.ts`. */
import { create } from "zustand";
import { setQueryParam } from "./address";
import { loadPreference, savePreference } from "./preferences";

/** The exercises in order, then a controller without a task. */
export const EXERCISE_CHOICES = ["site", "scheduler", "mirror", "own"] as const;
export type ExerciseChoice = (typeof EXERCISE_CHOICES)[number];

/** The editor marks `line` only while its text equals `source`. */
interface MarkedLine {
  readonly line: number;
  readonly source: string;
}

interface ControllerState {
  readonly open: boolean;
  readonly exercise: ExerciseChoice;
  readonly marked: MarkedLine | null;
  /** The test results are shown in place of the stage. */
  readonly showsTests: boolean;
  /** The exercises that have passed all tests in this browser. */
  readonly passed: readonly ExerciseChoice[];
}

const requested = new URLSearchParams(globalThis.location?.search).get("controller");

export const useController = create<ControllerState>()(() => ({
  open: requested !== null,
  exercise: EXERCISE_CHOICES.find((id) => id === requested) ?? "site",
  marked: null,
  showsTests: false,
  passed: EXERCISE_CHOICES.filter((id) => loadPreference(`passed.${id}`)),
}));

const set = useController.setState;

export function openController(exercise: ExerciseChoice = useController.getState().exercise): void {
  set({ open: true, exercise, showsTests: false });
  setQueryParam("controller", exercise);
}

export function closeController(): void {
  set({ open: false, showsTests: false });
  setQueryParam("controller", null);
}

export const markLine = (marked: MarkedLine | null): void => set({ marked });
export const showTests = (showsTests: boolean): void => set({ showsTests });

export function markPassed(exercise: ExerciseChoice): void {
  savePreference(`passed.${exercise}`, "1");
  set(({ passed }) => ({ passed: [...passed, exercise] }));
}
