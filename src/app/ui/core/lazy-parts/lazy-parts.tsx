/** Boundaries for the page's lazy components. Each child has its own, so a failed load does not affect the others. */
import type { ReactNode } from "react";
import { LazyBoundary } from "../components/lazy-boundary";
import { Loading } from "../components/loading";
import { onPartError } from "./part-error";

export const part = (child: ReactNode, fallback?: ReactNode): ReactNode => (
  <LazyBoundary failed={onPartError} fallback={fallback}>
    {child}
  </LazyBoundary>
);
export const area = (child: ReactNode): ReactNode => part(child, <Loading />);
export const overlay = (child: ReactNode): ReactNode => part(child, <Loading floating />);
