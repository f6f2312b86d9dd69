/** Tracks pointer and keyboard activity, so that the layout does not shift during an interaction. */

/** The user counts as idle this long after the last movement or key press. */
const IDLE_MS = 1000;

let last = -Infinity;
let pressed = false;
let pressedAt = { x: 0, y: 0 };

const recordActivity = (): void => void (last = performance.now());

if (typeof window !== "undefined") {
  const listen = { passive: true, capture: true };
  for (const event of ["pointermove", "keydown"] as const)
    window.addEventListener(event, recordActivity, listen);
  const press = ({ clientX: x, clientY: y }: PointerEvent): void => {
    pressed = true;
    pressedAt = { x, y };
  };
  window.addEventListener("pointerdown", press, listen);
  for (const event of ["pointerup", "pointercancel", "blur"] as const)
    window.addEventListener(event, () => (pressed = false), listen);
}

export const isUserInteracting = (): boolean => pressed || performance.now() - last < IDLE_MS;

/** Position of the last press. The second click of a double click must hit the same element. */
export const lastPress = (): { readonly x: number; readonly y: number } => pressedAt;
