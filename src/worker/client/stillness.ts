import { REDUCED_MOTION_QUERY } from "../../shared/stillness";

export const prefersReducedMotion = (): boolean =>
  typeof matchMedia === "function" && matchMedia(REDUCED_MOTION_QUERY).matches;
