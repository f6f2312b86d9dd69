/**
 * Memoizes a pure function of one argument. The cache is cleared when it reaches `maxSize`. Results must not be
 * mutated.
 */
export function memoize<A, R>(maxSize: number, compute: (arg: A) => R): (arg: A) => R {
  const cache = new Map<A, R>();
  return (arg) => {
    const found = cache.get(arg);
    if (found !== undefined) return found;
    const result = compute(arg);
    if (cache.size >= maxSize) cache.clear();
    cache.set(arg, result);
    return result;
  };
}

/** Returns a getter that creates its value on the first call. */
export function once<T extends object>(make: () => T): () => T {
  let result: T | undefined;
  return () => (result ??= make());
}
