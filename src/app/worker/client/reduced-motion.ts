import { REDUCED_MOTION_QUERY } from "../../../shared/contracts/reduced-motion";

/** Created once, because it is read in every frame. It follows changes of the setting. */
let query: MediaQueryList | undefined;

export const prefersReducedMotion = (): boolean =>
  typeof matchMedia === "function" && (query ??= matchMedia(REDUCED_MOTION_QUERY)).matches;
