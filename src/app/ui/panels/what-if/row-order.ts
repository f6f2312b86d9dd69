import type { ScenarioResult, Scenario } from "../../../../engine/scenarios/experiment";
import { bySeverity } from "../../../../engine/scenarios/rank";
import { isKnob, type WhatIfState } from "../../core/session/scenarios";

export interface ScenarioRow {
  readonly variation: Scenario;
  /** Undefined until the scenario has run. */
  readonly result: ScenarioResult | undefined;
}

type RowInputs = Pick<WhatIfState, "subject" | "variations" | "results" | "batch">;

/** Keeps a setting's values in order and sorts other scenarios worst first. Rows move only after their batch ends. */
export function rowsOf({ subject, variations, results, batch }: RowInputs): readonly ScenarioRow[] {
  const byId = new Map(results.map((result) => [result.id, result]));
  const rows = variations.map((variation) => ({ variation, result: byId.get(variation.id) }));
  if (isKnob(subject)) return rows.filter(({ variation, result }) => result ?? batch.has(variation.id));
  const ranked = rows
    .flatMap(({ variation, result }) => (result && !batch.has(result.id) ? [{ variation, result }] : []))
    .toSorted((a, b) => bySeverity(a.result, b.result));
  return [...ranked, ...rows.filter(({ variation }) => batch.has(variation.id))];
}
