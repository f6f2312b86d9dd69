import { STILL } from "../../shared/stillness";

export const isStill = (): boolean => typeof matchMedia === "function" && matchMedia(STILL).matches;
