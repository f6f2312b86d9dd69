/** Mounts components one per task, so that slow devices stay responsive while the page opens. */
import { useEffect, useState } from "react";
import type { PropsWithChildren, ReactNode } from "react";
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

interface StaggerOptions {
  /** Mount after all others, regardless of position. */
  readonly last?: boolean;
}

/** Turns true in a task of its own, once `isNeeded` is true and earlier mounts are done. */
export function useStaggered(isNeeded: boolean, { last = false }: StaggerOptions = {}): boolean {
  const [isMounted, setMounted] = useState(false);
  useEffect(() => {
    if (!isNeeded) return;
    const mount = (): void => setMounted(true);
    const queue = last ? lowPriority : waiting;
    queue.add(mount);
    scheduleNext();
    return () => void queue.delete(mount);
  }, [isNeeded, last]);
  return isMounted;
}

/** Mounts its children after those that come earlier in the page. */
export function Staggered({ children, ...options }: PropsWithChildren<StaggerOptions>): ReactNode {
  return useStaggered(true, options) ? children : null;
}
