/**
 * Suspense and error boundary for a lazy component, so that a failed load does not break the page. Other errors pass
 * on to the crash screen.
 */
import { Component } from "react";
import type { ReactNode } from "react";
import { isLoadError } from "./load-errors";
import { TrackedSuspense } from "./pending-parts";

interface Props {
  readonly children: ReactNode;
  /** Shown while loading. */
  readonly fallback?: ReactNode;
  readonly failed: () => void;
}

interface State {
  readonly failure: { readonly error: unknown } | null;
}

export class LazyBoundary extends Component<Props, State> {
  override state: State = { failure: null };

  static getDerivedStateFromError(error: unknown): State {
    return { failure: { error } };
  }

  override componentDidCatch(): void {
    this.props.failed();
  }

  override render(): ReactNode {
    const { children, fallback } = this.props;
    const { failure } = this.state;
    if (failure && !isLoadError(failure.error)) throw failure.error;
    return failure ? null : <TrackedSuspense fallback={fallback}>{children}</TrackedSuspense>;
  }
}
