/** With reduced motion nothing is animated, so ten frames per second are enough. */
export const STILL = "(prefers-reduced-motion: reduce)";
export const STILL_FRAME_MS = 100;
