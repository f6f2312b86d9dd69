/** Text alternative to the strips, for screen readers and for copying. */
import type { ReactNode } from "react";
import { findingText, scenarioMessages, scenarioReasonText, scenarioLabel } from "../../../i18n/scenarios";
import { nameOf } from "./question-picker";
import type { ScenarioRow } from "./row-order";

export function ScenarioTable({ rows }: { readonly rows: readonly ScenarioRow[] }): ReactNode {
  const { columns, waiting } = scenarioMessages();
  return (
    <table className="scenario-table">
      <thead>
        <tr>
          <th scope="col">{columns.what}</th>
          <th scope="col">{columns.result}</th>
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
