export const objects = {};

export type ObjectsWords = typeof objects;
