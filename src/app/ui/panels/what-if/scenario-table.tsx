/** Text alternative to the strips, for screen readers and for copying. */
import { clsx } from "clsx";
import type { ReactNode } from "react";
import { findingText, scenarioMessages, scenarioReasonText, scenarioLabel } from "../../../i18n/scenarios";
import { nameOf } from "./question-picker";
import type { ScenarioRow } from "./row-order";

const TABLE = clsx(
  "mt-[1em] w-full text-left [&_tr]:border-b [&_tr]:border-line [&_tr]:align-top",
  "[&_tr>*]:py-[0.45em] [&_tr>*]:pr-[1em]",
);

export function ScenarioTable({ rows }: { readonly rows: readonly ScenarioRow[] }): ReactNode {
  const { columns, waiting } = scenarioMessages();
  return (
    <table className={TABLE}>
      <thead>
        <tr>
          <th scope="col">{columns.what}</th>
          {/* A fixed width keeps the columns still as verdicts arrive. */}
          <th scope="col" className="w-3/5">
            {columns.result}
          </th>
          <th scope="col">{columns.minReplicas}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ variation: { id, what }, result }) => (
          <tr key={id}>
            <th scope="row">{scenarioLabel(what).filter(Boolean).join(" · ")}</th>
            <td>
              {result
                ? [`${findingText(result.finding)}.`, ...result.grounds.map(scenarioReasonText)].join(" ")
                : waiting}
            </td>
            <td>
              {Object.entries(result?.least ?? {})
                .map(([workload, count]) => `${nameOf(workload)}: ${count}`)
                .join(", ")}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
