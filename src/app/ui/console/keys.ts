/** Console shortcuts: the stage's presenter keys and those sent by a presentation clicker. */
import type { ConsoleAction } from "../../class/entry";
import { isShortcutDisabled } from "../actions/keys";
import { sendStageCommand, toggleStagePlayback } from "./console-store";

const KEYS: Readonly<Record<string, ConsoleAction | undefined>> = {
  PageDown: "next-beat",
  ArrowRight: "next-beat",
  PageUp: "previous-beat",
  ArrowLeft: "previous-beat",
  b: "blackout",
  z: "undo",
};

/** True for Space on a focused control, which handles the key itself. */
const isHandledByTarget = ({ key, target }: KeyboardEvent): boolean =>
  key === " " && target instanceof Element && target.closest("button, a, summary") !== null;

export function onConsoleKey(event: KeyboardEvent): void {
  const { ctrlKey, metaKey, altKey, defaultPrevented, repeat } = event;
  if (ctrlKey || metaKey || altKey || defaultPrevented || isHandledByTarget(event)) return;
  const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
  const command = KEYS[key];
  if ((command === undefined && key !== "." && key !== " ") || (key !== " " && isShortcutDisabled(key)))
    return;
  event.preventDefault();
  if (repeat) return;
  if (command === undefined) toggleStagePlayback();
  else sendStageCommand(command);
}
