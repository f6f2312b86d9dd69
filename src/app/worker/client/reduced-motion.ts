import { REDUCED_MOTION_QUERY } from "../../../shared/contracts/reduced-motion";

export const prefersReducedMotion = (): boolean =>
  typeof matchMedia === "function" && matchMedia(REDUCED_MOTION_QUERY).matches;
