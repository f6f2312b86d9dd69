/** State and actions of the editor pane. */
import { create } from "zustand";
import { solutionCode, starterCode } from "../../../../engine/controller-tests/exercise-code";
import { EXERCISES } from "../../../../engine/controller-tests/exercises";
import { editorMessages } from "../../../i18n/controller-editor";
import { USER_CONTROLLER } from "../../../../shared/contracts/components";
import { MAX_SOURCE_BYTES } from "../../../../shared/contracts/controller";
import { RewoundError } from "../../../worker/client/client";
import { openInside } from "../../core/actions/inside-actions";
import { useLanguage } from "../../core/actions/language";
import {
  currentExercise,
  markPassed,
  onExerciseLeft,
  showTests,
  useExercise,
} from "../../core/navigation/controller";
import { EXERCISE_CHOICES, type ExerciseChoice } from "../../core/navigation/layers";
import { replaceDraft, saveDraft, useDrafts, type DraftId } from "./drafts";
import { OWN_CODE, OWN_SAMPLES, parseSamples } from "./own";
import { runController } from "./run";
import { leaveStage } from "../../core/session/stage";
import { runTests } from "./tests/store";

export type HelpTopic = "task" | "hint" | "api";

/** The editor's content. A file with a `text` is read-only, and leaves the user's code untouched. */
type OpenFile =
  | { readonly type: "code" | "samples"; readonly text?: undefined }
  | { readonly type: "solution" | "running"; readonly text: string };

interface PaneState {
  readonly file: OpenFile;
  readonly help: HelpTopic | null;
  readonly hintCount: number;
  /** On a narrow screen, the cluster is shown in place of the editor. */
  readonly collapsed: boolean;
  readonly starting: boolean;
  /** The reason why the last Run or test could not start. */
  readonly failure: string;
}

const INITIAL = { file: { type: "code" }, help: null, hintCount: 1, collapsed: false, failure: "" } as const;

export const usePane = create<PaneState>()(() => ({ ...INITIAL, starting: false }));
const { setState: set, getState: get } = usePane;

onExerciseLeft(() => set(INITIAL));

export const openFile = (file: OpenFile): void => set({ file, collapsed: false });
export const showHelp = (help: HelpTopic | null): void => set({ help });
export const revealHint = (): void => set(({ hintCount }) => ({ hintCount: hintCount + 1 }));
export const collapsePane = (collapsed: boolean): void => set({ collapsed, help: null });

export function starterOf(id: DraftId): string {
  if (id === "samples") return OWN_SAMPLES;
  return id === "own" ? OWN_CODE : starterCode(id, useLanguage.getState().language);
}

export const solutionOf = (id: DraftId): string | undefined =>
  id === "own" || id === "samples" ? undefined : solutionCode(id, useLanguage.getState().language);

const draftText = (id: DraftId): string => useDrafts.getState()[id]?.text ?? starterOf(id);

/** Returns the code that Run and the tests use. */
export function useSource(): string {
  const exercise = useExercise();
  const draft = useDrafts((drafts) => drafts[exercise]?.text);
  return usePane(({ file }) => file.text) ?? draft ?? starterOf(exercise);
}

/** The source of the last Run or test on this page. */
let lastStarted: string | undefined;

/** Opens running code that came from elsewhere, such as a link or a class, unless the user has a draft. */
export function openSharedCode(source: string): void {
  const exercise = currentExercise();
  const { type } = get().file;
  if (useDrafts.getState()[exercise] || type === "solution" || type === "samples") return;
  const isOwn =
    source === lastStarted ||
    EXERCISE_CHOICES.some((id) => source === draftText(id) || (id !== exercise && source === solutionOf(id)));
  if (!isOwn) set({ file: { type: "running", text: source } });
  else if (type === "running" && source === draftText(exercise)) set({ file: { type: "code" } });
}

export function editText(id: DraftId, text: string): void {
  saveDraft(id, text);
  set({ failure: "" });
}

export function replaceText(id: DraftId, text: string): void {
  // The editor supports only LF line endings.
  replaceDraft(id, text.replaceAll(/\r\n?/g, "\n"), [starterOf(id), solutionOf(id)]);
  set({ file: { type: id === "samples" ? id : "code" }, failure: "" });
}

export function showInside(): void {
  showTests(false);
  openInside({ component: USER_CONTROLLER });
  collapsePane(true);
}

async function start(
  work: (source: string, exercise: ExerciseChoice) => Promise<void> | void,
): Promise<void> {
  if (get().starting) return;
  const exercise = currentExercise();
  const source = get().file.text ?? draftText(exercise);
  lastStarted = source;
  set({ starting: true, failure: "", help: null });
  try {
    const { size } = new Blob([source]);
    if (size > MAX_SOURCE_BYTES) throw new Error(editorMessages().tooLong(Math.ceil(size / 1024)));
    await work(source, exercise);
  } catch (error) {
    if (!(error instanceof RewoundError))
      set({ failure: error instanceof Error ? error.message : String(error) });
  }
  set({ starting: false });
}

export const runCode = (): void =>
  void start(async (source, exercise) => {
    const objects =
      exercise === "own" ? { setup: parseSamples(draftText("samples")), samples: [] } : EXERCISES[exercise];
    showTests(false);
    await leaveStage("controller-test");
    await runController(source, objects);
    showInside();
  });

export const testCode = (): void =>
  void start((source, exercise) => {
    if (exercise === "own") runTests({ source, manifests: parseSamples(draftText("samples")) });
    else if (source === solutionOf(exercise)) runTests({ source, exercise });
    else runTests({ source, exercise }, () => markPassed(exercise));
    collapsePane(true);
  });
