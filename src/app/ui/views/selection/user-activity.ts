/** Tracks pointer and keyboard activity, so that the layout does not shift during an interaction. */

/** The user counts as idle this long after the last movement or key press. */
const IDLE_MS = 1000;

let last = -Infinity;
let pressed = false;

const recordActivity = (): void => void (last = performance.now());

if (typeof window !== "undefined") {
  const listen = { passive: true, capture: true };
  for (const event of ["pointermove", "keydown"] as const)
    window.addEventListener(event, recordActivity, listen);
  window.addEventListener("pointerdown", () => (pressed = true), listen);
  for (const event of ["pointerup", "pointercancel", "blur"] as const)
    window.addEventListener(event, () => (pressed = false), listen);
}

export const isUserInteracting = (): boolean => pressed || performance.now() - last < IDLE_MS;
