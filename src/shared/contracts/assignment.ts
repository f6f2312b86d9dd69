/** An assignment lists lessons by their ids, and labs as `lab:ID`, which no lesson's id can be. */

export const itemOfLab = (id: string): string => `lab:${id}`;

/** Undefined for a lesson. */
export const labIdOf = (item: string): string | undefined => /^lab:(.*)/s.exec(item)?.[1];

export const labIdsIn = (items: readonly string[]): readonly string[] =>
  items.flatMap((item) => labIdOf(item) ?? []);

export const lessonIdsIn = (items: readonly string[]): readonly string[] =>
  items.filter((item) => labIdOf(item) === undefined);
