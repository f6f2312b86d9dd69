/**
 * Memoizes a pure function of one argument. The cache is cleared when it reaches `maxSize`. Results must not be
 * mutated.
 */
export function remembered<A, R>(most: number, answer: (asked: A) => R): (asked: A) => R {
  const known = new Map<A, R>();
  return (asked) => {
    const found = known.get(asked);
    if (found !== undefined) return found;
    const made = answer(asked);
    if (known.size >= most) known.clear();
    known.set(asked, made);
    return made;
  };
}

/** Returns a getter that creates its value on the first call. */
export function once<T extends object>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}
