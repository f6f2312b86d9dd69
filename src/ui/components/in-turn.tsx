/** Mounts components one per task, so that slow devices stay responsive while the page opens. */
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { create } from "zustand";

/** Pending mounts, in document order. */
const waiting = new Set<() => void>();
/** Pending mounts that run after all others. */
const patient = new Set<() => void>();
let timer: ReturnType<typeof setTimeout> | undefined;

/** True when no mount is pending. Code that looks for an element should retry then. */
export const useAllThere = create(() => true);

function next(): void {
  timer = undefined;
  const queue = waiting.size > 0 ? waiting : patient;
  const [come, ...others] = queue;
  if (come) {
    queue.clear();
    flushSync(come);
    // Nested mounts that were just queued go before later siblings.
    for (const other of others) queue.add(other);
  }
  goOn();
}

const isAnyLeft = (): boolean => waiting.size + patient.size > 0;

function goOn(): void {
  useAllThere.setState(!isAnyLeft(), true);
  if (isAnyLeft()) timer ??= setTimeout(next);
}

/** Resolves when no mount is pending. */
export async function allCame(): Promise<void> {
  do await new Promise((resolve) => setTimeout(resolve));
  while (isAnyLeft());
}

interface InTurnProps {
  readonly children: ReactNode;
  /** Mount after all others, regardless of position. */
  readonly last?: boolean;
}

/** Mounts its children after those that come earlier in the page. */
export function InTurn({ children, last = false }: InTurnProps): ReactNode {
  const [isThere, setThere] = useState(false);
  useEffect(() => {
    const come = (): void => setThere(true);
    const queue = last ? patient : waiting;
    queue.add(come);
    goOn();
    return () => void queue.delete(come);
  }, [last]);
  return isThere ? children : null;
}
