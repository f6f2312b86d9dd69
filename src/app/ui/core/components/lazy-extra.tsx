import { lazy, type ReactNode } from "react";
import { TrackedSuspense } from "./pending-parts";

/** An optional component, loaded on first render. Renders nothing while loading or if loading fails. */
export function lazyExtra<Props extends object>(
  load: () => Promise<(props: Props) => ReactNode>,
): (props: Props) => ReactNode {
  const nothing: (props: Props) => ReactNode = () => null;
  const Extra = lazy(async () => ({ default: await load().catch(() => nothing) }));
  return (props) => (
    <TrackedSuspense>
      <Extra {...props} />
    </TrackedSuspense>
  );
}
