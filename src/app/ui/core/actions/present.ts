/** Shortcuts of projector mode, including the keys of presentation clickers. */
import { text } from "../../../i18n/text";
import { closeTopLayer, isLayerOpen } from "../navigation/navigation";
import {
  resumePresenting,
  setBlackout,
  setSpotlight,
  suspendPresenting,
  toast,
  useUi,
} from "../settings/ui-store";
import { step } from "../playback/tracks";
import { closeAction } from "./global-actions";
import type { Action } from "./types";

const presenting = (
  id: string,
  keys: readonly string[],
  label: () => string,
  perform: () => void,
): Action => ({ id, group: "view", keys, label, perform });

const leaveAction = presenting(
  "leave",
  ["Esc"],
  () => text.help.leave,
  () => {
    if (!closeTopLayer()) suspendPresenting(isLayerOpen("moment"));
  },
);

/** The start button of clickers. In full screen, browsers keep Esc for leaving it, so the deck stays. */
export const fullScreenAction = presenting(
  "full-screen",
  ["F5", "Shift+F5"],
  () => text.help.fullScreenOrResume,
  () => {
    resumePresenting();
    // Browsers allow this only shortly after a key press or click, so it cannot wait for the slide.
    if (document.fullscreenEnabled)
      document.documentElement.requestFullscreen().catch(() => toast("info", text.top.noFullScreen, ""));
  },
);

const nextAction = presenting(
  "next-beat",
  ["→", "PageDown"],
  () => text.help.nextBeat,
  () => step(1),
);

const previousAction = presenting(
  "previous-beat",
  ["←", "PageUp"],
  () => text.help.previousBeat,
  () => step(-1),
);

/** Shortcuts that take precedence in views with steps, even outside projector mode. */
export const stepKeyActions: readonly Action[] = [nextAction, previousAction];

/** Shortcuts that take precedence in a component's inside view. */
export const insideKeyActions: readonly Action[] = [...stepKeyActions, closeAction];

/** Shortcuts that override the normal ones in projector mode. */
export const presentActions: readonly Action[] = [
  nextAction,
  previousAction,
  presenting(
    "blackout",
    ["B", "."],
    () => text.help.dark,
    () => setBlackout(!useUi.getState().blackout),
  ),
  // Active while the key is held. `use-keys.ts` handles keyup.
  presenting(
    "spotlight",
    ["S"],
    () => text.help.spotlight,
    () => setSpotlight(true),
  ),
  fullScreenAction,
  leaveAction,
];
