export const gap = {};

export type GapWords = typeof gap;
