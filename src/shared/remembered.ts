/**
 * A function of one argument that remembers its answers: up to `most` of them, then it begins anew. For functions whose
 * answers follow from their argument alone, and are never changed.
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

/** Something that is made when it is first asked for. */
export function once<T extends object>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}
