import { sequence as english, type SequenceWords } from "./en/sequence";
import { foreign } from "./text";

export const sequenceWords = (): SequenceWords => foreign?.sequence ?? english;
