/** Defers rendering the items of a long list until they scroll into view. */
import { useEffect, useRef, useState, type RefObject } from "react";

const listeners = new WeakMap<Element, (isNear: boolean) => void>();
let observer: IntersectionObserver | undefined;

/** All items share one observer, because hundreds of observers would be too expensive. */
const sharedObserver = (): IntersectionObserver =>
  (observer ??= new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) listeners.get(target)?.(isIntersecting);
  }));

/** @param isLong whether the list is long enough to defer rendering */
export function useInViewport<E extends Element>(isLong: boolean): readonly [RefObject<E | null>, boolean] {
  const element = useRef<E>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    const { current } = element;
    if (!isLong || current === null) return;
    listeners.set(current, setNear);
    sharedObserver().observe(current);
    return () => sharedObserver().unobserve(current);
  }, [isLong]);
  return [element, isNear || !isLong];
}
