import type { ScenarioResult, Scenario } from "../../scenarios/experiment";
import { bySeverity } from "../../scenarios/rank";
import { isKnob, type WhatIfState } from "../store/scenarios";

export interface ScenarioRow {
  readonly variation: Scenario;
  /** Undefined until the scenario has run. */
  readonly future: ScenarioResult | undefined;
}

type RowInputs = Pick<WhatIfState, "subject" | "variations" | "futures" | "batch">;

/** Keeps a setting's values in order and sorts other scenarios worst first. Rows move only after their batch ends. */
export function rowsOf({ subject, variations, futures, batch }: RowInputs): readonly ScenarioRow[] {
  const byId = new Map(futures.map((future) => [future.id, future]));
  const rows = variations.map((variation) => ({ variation, future: byId.get(variation.id) }));
  if (isKnob(subject)) return rows.filter(({ variation, future }) => future ?? batch.has(variation.id));
  const ranked = rows
    .flatMap(({ variation, future }) => (future && !batch.has(future.id) ? [{ variation, future }] : []))
    .toSorted((a, b) => bySeverity(a.future, b.future));
  return [...ranked, ...rows.filter(({ variation }) => batch.has(variation.id))];
}
