/** Performs the teacher console's actions on the stage, as a key or click there would. */
import type { ConsoleAction } from "../../class/entry";
import { togglePlay, undoAction } from "../actions/global-actions";
import { perform } from "../actions/registry";
import { runLessonAction } from "../store/board";
import { playbackOf, useCluster } from "../store/cluster-store";
import { resumePresenting, toggleRemoteBlackout } from "../store/ui-store";
import { step } from "../playback/tracks";
import { bringBack, invite, showAnswers, useTeaching } from "./teaching";

/** Idempotent, unlike the toggle. */
function setPlaying(playing: boolean): void {
  if (playbackOf(useCluster.getState()).playing !== playing) togglePlay();
}

type StageAction = Exclude<ConsoleAction, "hand-over">;

const HANDLERS: Readonly<Record<StageAction, () => void>> = {
  play: () => setPlaying(true),
  pause: () => setPlaying(false),
  "next-beat": () => step(1),
  "previous-beat": () => step(-1),
  undo: () => perform(undoAction),
  blackout: toggleRemoteBlackout,
  resume: resumePresenting,
  invite: () => invite(!useTeaching.getState().inviting),
  "show-answers": showAnswers,
  "bring-back": bringBack,
  "next-step": () => runLessonAction("next-step"),
  "show-me": () => runLessonAction("show-me"),
};

/** Ignores unknown actions, which another version of the console may send. */
export const performConsoleAction = (action: StageAction): void => {
  if (Object.hasOwn(HANDLERS, action)) HANDLERS[action]();
};
