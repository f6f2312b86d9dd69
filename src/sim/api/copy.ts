/**
 * Copies of plain objects for hot paths.
 */

/**
 * A shallow copy with some members changed or added. What an object literal with a spread would make, but V8 (of Node
 * 20 at least) takes near a microsecond for each member that is added to a spread copy, and a tenth of that for this.
 */
export function copyWith<T extends object, C extends object>(original: T, changes: C): T & C {
  return Object.assign({}, original, changes);
}

/** The beginning of a copy. To delete members from a whole one would make it slow for all who read it. */
export function membersBefore(
  value: Readonly<Record<string, unknown>>,
  end: string,
): Record<string, unknown> {
  const made: Record<string, unknown> = {};
  for (const key in value) {
    if (key === end) break;
    made[key] = value[key];
  }
  return made;
}
