/** Suspense and error boundary for a lazy component, so that a failed load does not break the page. */
import { Component, Suspense } from "react";
import type { ReactNode } from "react";

interface Props {
  readonly children: ReactNode;
  /** Shown while loading. */
  readonly fallback?: ReactNode;
  readonly failed: (error: unknown) => void;
}

export class LazyBoundary extends Component<Props, { readonly broken: boolean }> {
  override state = { broken: false };

  static getDerivedStateFromError(): { readonly broken: boolean } {
    return { broken: true };
  }

  override componentDidCatch(error: unknown): void {
    this.props.failed(error);
  }

  override render(): ReactNode {
    const { children, fallback } = this.props;
    return this.state.broken ? null : <Suspense fallback={fallback}>{children}</Suspense>;
  }
}
