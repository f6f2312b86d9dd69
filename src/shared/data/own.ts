/**
 * Looks up a user-supplied key, ignoring inherited properties such as `constructor`. Fixed keys can use plain
 * access.
 */
export function own<T>(record: Readonly<Record<string, T>> | null | undefined, key: string): T | undefined {
  return record !== null && record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;
}
