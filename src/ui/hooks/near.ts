/** Defers rendering the items of a long list until they scroll into view. */
import { useEffect, useRef, useState, type RefObject } from "react";

const watched = new WeakMap<Element, (isNear: boolean) => void>();
let observer: IntersectionObserver | undefined;

/** Shared, because hundreds of observers would cost more than they save. */
const watching = (): IntersectionObserver =>
  (observer ??= new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) watched.get(target)?.(isIntersecting);
  }));

/** @param isLong whether the list is long enough to defer rendering */
export function useNear<E extends Element>(isLong: boolean): readonly [RefObject<E | null>, boolean] {
  const element = useRef<E>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    const { current } = element;
    if (!isLong || current === null) return;
    watched.set(current, setNear);
    watching().observe(current);
    return () => watching().unobserve(current);
  }, [isLong]);
  return [element, isNear || !isLong];
}
