/** Mounts components one per task, so that slow devices stay responsive while the page opens. */
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { create } from "zustand";

/** Pending mounts, in document order. */
const waiting = new Set<() => void>();
/** Pending mounts that run after all others. */
const lowPriority = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;

/** True when no mount is pending. Code that looks for an element should retry then. */
export const useAllMounted = create(() => true);

function next(): void {
  timer = undefined;
  const queue = waiting.size > 0 ? waiting : lowPriority;
  const [mount, ...others] = queue;
  if (mount) {
    queue.clear();
    flushSync(mount);
    // Nested mounts that were just queued go before later siblings.
    for (const other of others) queue.add(other);
  }
  scheduleNext();
}

const isAnyLeft = (): boolean => waiting.size + lowPriority.size > 0;

function scheduleNext(): void {
  useAllMounted.setState(!isAnyLeft(), true);
  if (isAnyLeft()) timer ??= setTimeout(next);
}

/** Resolves when no mount is pending. */
export async function whenAllMounted(): Promise<void> {
  do await new Promise((resolve) => setTimeout(resolve));
  while (isAnyLeft());
}

interface StaggeredProps {
  readonly children: ReactNode;
  /** Mount after all others, regardless of position. */
  readonly last?: boolean;
}

/** Mounts its children after those that come earlier in the page. */
export function Staggered({ children, last = false }: StaggeredProps): ReactNode {
  const [isMounted, setMounted] = useState(false);
  useEffect(() => {
    const mount = (): void => setMounted(true);
    const queue = last ? lowPriority : waiting;
    queue.add(mount);
    scheduleNext();
    return () => void queue.delete(mount);
  }, [last]);
  return isMounted ? children : null;
}
