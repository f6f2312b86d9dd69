/** Vote bar for one quiz answer, scaled relative to the most popular answer. */
import type { ReactNode } from "react";

export function Votes({
  counts,
  of,
}: {
  readonly counts: readonly number[];
  readonly of: number;
}): ReactNode {
  const count = counts[of] ?? 0;
  return (
    <span className="votes">
      <i style={{ width: `${(100 * count) / Math.max(1, ...counts)}%` }} aria-hidden />
      <b>{count}</b>
    </span>
  );
}
