import { gap as english, type GapWords } from "./en/gap";
import { foreign } from "./text";

export const gapWords = (): GapWords => foreign?.gap ?? english;
