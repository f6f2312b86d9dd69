/** What keys mean while presenting: those of a clicker, and what a teacher needs while talking. */
import { text } from "../i18n/text";
import { doInLesson } from "../store/board";
import { stepInside, useInside } from "../store/inside";
import { nextBeat, previousBeat } from "../store/time-travel";
import { useUi } from "../store/ui-store";
import { closeAction, togglePlay } from "./global-actions";
import type { Action } from "./types";

const presenting = (
  id: string,
  keys: readonly string[],
  label: () => string,
  perform: () => void,
): Action => ({ id, group: "view", keys, label, perform });

export const leaveAction = presenting(
  "leave",
  ["Esc"],
  () => text.help.leave,
  () => useUi.setState({ present: false, blackout: false, spotlight: false }),
);

const nextAction = presenting(
  "next-beat",
  ["→", "PageDown"],
  () => text.help.nextBeat,
  // A clicker leads through a lesson, too: its answers, what is to be done, the sentences, why, and the next one.
  () => {
    if (!stepInside(1) && !(useUi.getState().present && doInLesson("click"))) nextBeat();
  },
);

/** The station or row before, or on the stage the sentence before. */
export function stepBack(): void {
  if (!stepInside(-1) && !useInside.getState().place) previousBeat();
}

const previousAction = presenting("previous-beat", ["←", "PageUp"], () => text.help.previousBeat, stepBack);

/** In a view that has steps these go first, whether somebody presents or not. */
export const stepKeyActions: readonly Action[] = [nextAction, previousAction];

/** And these inside a component. */
export const insideKeyActions: readonly Action[] = [...stepKeyActions, closeAction];

/** They go before what the same keys mean elsewhere. */
export const presentActions: readonly Action[] = [
  nextAction,
  previousAction,
  presenting("pause", ["."], () => text.help.pause, togglePlay),
  presenting(
    "blackout",
    ["B"],
    () => text.help.dark,
    () => useUi.setState(({ blackout }) => ({ blackout: !blackout })),
  ),
  // As long as it is held: the layer that shows it sees the key go up.
  presenting(
    "spotlight",
    ["S"],
    () => text.help.spotlight,
    () => useUi.setState({ spotlight: true }),
  ),
  leaveAction,
];
