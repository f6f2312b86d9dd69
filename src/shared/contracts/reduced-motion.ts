/** With reduced motion nothing is animated, so ten frames per second are enough. */
export const REDUCED_MOTION_QUERY = "(prefers-reduced-motion: reduce)";
export const REDUCED_MOTION_FRAME_MS = 100;
