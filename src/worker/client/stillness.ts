import { REDUCED_MOTION_QUERY } from "../../shared/stillness";

export const isStill = (): boolean =>
  typeof matchMedia === "function" && matchMedia(REDUCED_MOTION_QUERY).matches;
