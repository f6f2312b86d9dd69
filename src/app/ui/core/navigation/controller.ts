/** State of the pane in which the user writes a controller. Its code is in `learn/controller-editor/drafts.ts`. */
import { create } from "zustand";
import { useStage } from "../session/stage";
import { findHiddenLayer } from "../session/stage-reducer";
import { loadPreference, savePreference } from "../settings/preferences";
import { getLayer, openLayer, setLayerOpen, useNavigation } from "./navigation";
import { EXERCISE_CHOICES, type ExerciseChoice } from "./layers";

/** The editor marks `line` only while its text equals `source`. */
interface MarkedLine {
  readonly line: number;
  readonly source: string;
}

interface ControllerState {
  /** The exercise that the pane opens with by default. */
  readonly lastExercise: ExerciseChoice;
  readonly marked: MarkedLine | null;
  /** The exercises that have passed all tests in this browser. */
  readonly passed: readonly ExerciseChoice[];
}

export const useController = create<ControllerState>()(() => ({
  lastExercise: getLayer("controller")?.exercise ?? "site",
  marked: null,
  passed: EXERCISE_CHOICES.filter((id) => loadPreference(`passed.${id}`)),
}));

const set = useController.setState;

const openExercise = (): ExerciseChoice | undefined =>
  (getLayer("controller") ?? findHiddenLayer(useStage.getState(), "controller"))?.exercise;

export const currentExercise = (): ExerciseChoice =>
  getLayer("controller")?.exercise ?? useController.getState().lastExercise;
export const useExercise = (): ExerciseChoice => useNavigation(currentExercise);

/** Runs `handle` when the pane closes or changes to another exercise, but not when a detour hides it. */
export function onExerciseLeft(handle: () => void): void {
  let latest = openExercise();
  useNavigation.subscribe(() => {
    const before = latest;
    latest = openExercise();
    if (before !== undefined && latest !== before) handle();
  });
}

export function openController(exercise: ExerciseChoice = currentExercise()): void {
  set({ lastExercise: exercise });
  showTests(false);
  openLayer({ name: "controller", exercise });
}

export const markLine = (marked: MarkedLine | null): void => set({ marked });
export const showTests = (isShown: boolean): void => setLayerOpen({ name: "tests" }, isShown);

export function markPassed(exercise: ExerciseChoice): void {
  savePreference(`passed.${exercise}`, "1");
  set(({ passed }) => ({ passed: [...passed, exercise] }));
}

export function clearPassed(): void {
  for (const exercise of EXERCISE_CHOICES) savePreference(`passed.${exercise}`, "");
  set({ passed: [] });
}
