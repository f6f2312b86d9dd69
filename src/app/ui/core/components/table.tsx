/** A table of text whose first column names its rows. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { Staggered } from "./staggered";

interface Props {
  readonly label: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly ReactNode[])[];
  readonly className?: string;
}

const ROWS_PER_TASK = 30;

/** Mounts a long table in parts, so that it does not block the page. */
const Rows = ({ rows }: Pick<Props, "rows">): ReactNode => (
  <>
    <tbody className="align-top">
      {rows.slice(0, ROWS_PER_TASK).map(([name, ...cells], i) => (
        <tr key={i}>
          <th scope="row" className="font-medium">
            {name}
          </th>
          {cells.map((cell, j) => (
            <td key={j}>{cell}</td>
          ))}
        </tr>
      ))}
    </tbody>
    {rows.length > ROWS_PER_TASK && (
      <Staggered>
        <Rows rows={rows.slice(ROWS_PER_TASK)} />
      </Staggered>
    )}
  </>
);

/** It scrolls within its own frame, also by keyboard, and keeps its head in view. */
export const Table = ({ label, head, rows, className }: Props): ReactNode => (
  <div
    role="region"
    aria-label={label}
    tabIndex={0}
    className={clsx(
      "overflow-auto text-left tabular-nums print:overflow-visible",
      "[&_:is(th,td)]:border-b [&_:is(th,td)]:border-line [&_:is(th,td)]:py-[0.35em] [&_:is(th,td)]:pr-[1em]",
      className,
    )}
  >
    <table className="w-full border-separate border-spacing-0">
      <thead>
        <tr className="align-bottom">
          {head.map((title, i) => (
            <th
              key={i}
              scope="col"
              className="sticky top-0 bg-card font-semibold print:static print:bg-transparent"
            >
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <Rows rows={rows} />
    </table>
  </div>
);
