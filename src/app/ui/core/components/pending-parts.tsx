/** The parts of the page that should be on screen, but are not rendered yet. `kubarium.settled()` waits for them. */
import { Suspense, useLayoutEffect, type PropsWithChildren, type ReactNode, type SuspenseProps } from "react";
import { useAllMounted } from "./staggered";

const pending = new Set<() => void>();

export const isFullyRendered = (): boolean => pending.size === 0 && useAllMounted.getState();

/** @returns a function to call once the part is rendered */
export function addPendingPart(): () => void {
  const remove = (): void => void pending.delete(remove);
  pending.add(remove);
  return remove;
}

export function usePendingPart(isPending: boolean): void {
  useLayoutEffect(() => (isPending ? addPendingPart() : undefined), [isPending]);
}

function Fallback({ children }: PropsWithChildren): ReactNode {
  usePendingPart(true);
  return children;
}

/** Use this instead of React's `Suspense`. */
export const TrackedSuspense = ({ fallback, children }: SuspenseProps): ReactNode => (
  <Suspense fallback={<Fallback>{fallback}</Fallback>}>{children}</Suspense>
);
