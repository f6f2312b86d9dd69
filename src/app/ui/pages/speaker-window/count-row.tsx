import { clsx } from "clsx";
import type { ReactNode } from "react";

interface CountRowProps {
  /** If omitted, the row has no bar. */
  readonly count: number | undefined;
  /** The count that fills the bar. */
  readonly max: number;
  readonly isRight: boolean;
  readonly children: ReactNode;
}

/** An answer or a goal, and the number of students who chose or met it. */
export const CountRow = ({ count, max, isRight, children }: CountRowProps): ReactNode => (
  <li
    className={clsx(
      "grid items-center gap-[0.8em] py-[0.25em]",
      count === undefined ? "grid-cols-1" : "grid-cols-[minmax(0,3fr)_minmax(0,2fr)_1.6em]",
      isRight && "font-semibold",
    )}
    data-right={isRight}
  >
    <div className="flex items-center gap-[0.4em]">{children}</div>
    {count !== undefined && (
      <>
        <i
          className={clsx(
            "h-[0.8em] min-w-0.5 rounded-em-md duration-300 motion-safe:transition-[width]",
            isRight ? "bg-ready" : "bg-(--creating)",
          )}
          style={{ width: `${(100 * count) / max}%` }}
          aria-hidden
        />
        <b className="text-right">{count}</b>
      </>
    )}
  </li>
);
