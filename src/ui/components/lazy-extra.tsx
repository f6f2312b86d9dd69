import { lazy, Suspense, type ReactNode } from "react";

/** A component that is fetched when it is first drawn. The page does without it until then, or if it never comes. */
export function lazyExtra<Props extends object>(
  load: () => Promise<(props: Props) => ReactNode>,
): (props: Props) => ReactNode {
  const nothing: (props: Props) => ReactNode = () => null;
  const Extra = lazy(async () => ({ default: await load().catch(() => nothing) }));
  return (props) => (
    <Suspense>
      <Extra {...props} />
    </Suspense>
  );
}
