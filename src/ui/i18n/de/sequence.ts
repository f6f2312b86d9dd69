import type { SequenceWords } from "../en/sequence";

export const sequence: SequenceWords = {};
