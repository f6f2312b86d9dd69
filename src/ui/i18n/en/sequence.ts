export const sequence = {};

export type SequenceWords = typeof sequence;
