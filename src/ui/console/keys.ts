/** Console shortcuts: the stage's presenter keys and those sent by a presentation clicker. */
import type { ConsoleAction } from "../../class/entry";
import { isOff } from "../actions/keys";
import { ask, askPlay } from "./desk";

const KEYS: Readonly<Record<string, ConsoleAction | undefined>> = {
  PageDown: "next-beat",
  ArrowRight: "next-beat",
  PageUp: "previous-beat",
  ArrowLeft: "previous-beat",
  b: "blackout",
  z: "undo",
};

/** True for Space on a focused control, which handles the key itself. */
const isTheirs = ({ key, target }: KeyboardEvent): boolean =>
  key === " " && target instanceof Element && target.closest("button, a, summary") !== null;

export function onDeskKey(event: KeyboardEvent): void {
  const { ctrlKey, metaKey, altKey, defaultPrevented, repeat } = event;
  if (ctrlKey || metaKey || altKey || defaultPrevented || isTheirs(event)) return;
  const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
  const deed = KEYS[key];
  if ((deed === undefined && key !== "." && key !== " ") || (key !== " " && isOff(key))) return;
  event.preventDefault();
  if (repeat) return;
  if (deed === undefined) askPlay();
  else ask(deed);
}
