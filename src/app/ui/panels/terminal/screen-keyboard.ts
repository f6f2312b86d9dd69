/**
 * Reads an on-screen keyboard in place of xterm.js. Such a keyboard reports key code 229 and then edits the text area.
 * xterm.js looks for the edit after a zero timeout, and loses one that comes later (its issues 3600 and 4447).
 */

export const TOUCH_SCREEN = "(pointer: coarse)";

const IME_KEY_CODE = 229;
const BACKSPACE = "\u007F";

/** The keys that make the same edit at the end of a line. A suggestion may replace a whole word. */
export function keysOfEdit(before: string, after: string): string {
  const [old, current] = [Array.from(before), Array.from(after)];
  let kept = 0;
  while (kept < old.length && old[kept] === current[kept]) kept++;
  return BACKSPACE.repeat(old.length - kept) + current.slice(kept).join("").replaceAll("\n", "\r");
}

/** Call when the line changes by other means, since a keyboard's suggestions rely on the text area. */
export function resetScreenKeyboard(home: HTMLElement): void {
  const area = home.querySelector("textarea");
  if (area) area.value = "";
}

/** @param home contains the terminal, so that its listeners run before those of xterm.js */
export function readScreenKeyboard(home: HTMLElement, type: (keys: string) => void): void {
  const touchScreen = matchMedia(TOUCH_SCREEN);
  /** A key with a real code is down, which xterm.js handles. */
  let isKeyDown = false;
  let before = "";
  const on = <Name extends keyof HTMLElementEventMap>(
    name: Name,
    handle: (event: HTMLElementEventMap[Name], area: HTMLTextAreaElement) => void,
  ): void =>
    home.addEventListener(
      name,
      (event) =>
        touchScreen.matches && event.target instanceof HTMLTextAreaElement && handle(event, event.target),
      { capture: true },
    );
  on("keydown", (event) => {
    isKeyDown = event.keyCode !== IME_KEY_CODE;
    if (isKeyDown) resetScreenKeyboard(home);
    else event.stopPropagation();
  });
  for (const name of ["keyup", "blur"] as const) on(name, () => (isKeyDown = false));
  for (const name of ["compositionstart", "compositionupdate", "compositionend"] as const)
    on(name, (event) => event.stopPropagation());
  on("beforeinput", (_, area) => (before = area.value));
  on("input", (event, area) => {
    if (isKeyDown || !(event instanceof InputEvent) || event.inputType === "insertFromPaste") return;
    event.stopPropagation();
    const keys = keysOfEdit(before, area.value);
    if (keys.includes("\r")) area.value = "";
    before = area.value;
    if (keys !== "") type(keys);
  });
}
