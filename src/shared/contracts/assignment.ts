/** An assignment lists lessons by their ids, and labs as `lab:ID`, which no lesson's id can be. */

const LAB_PREFIX = "lab:";

export const itemOfLab = (id: string): string => LAB_PREFIX + id;

/** Undefined for a lesson. */
export const labIdOf = (item: string): string | undefined =>
  item.startsWith(LAB_PREFIX) ? item.slice(LAB_PREFIX.length) : undefined;

export const labIdsIn = (items: readonly string[]): readonly string[] =>
  items.flatMap((item) => labIdOf(item) ?? []);

export const lessonIdsIn = (items: readonly string[]): readonly string[] =>
  items.filter((item) => labIdOf(item) === undefined);
