import type { GapWords } from "../en/gap";

export const gap: GapWords = {};
