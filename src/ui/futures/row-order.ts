import type { Future, Variation } from "../../futures/experiment";
import { byHarm } from "../../futures/rank";
import { isKnob, type Wondering } from "../store/futures";

export interface FutureRow {
  readonly variation: Variation;
  /** undefined until it has been lived. */
  readonly future: Future | undefined;
}

type Known = Pick<Wondering, "subject" | "variations" | "futures" | "batch">;

/** Values stand in their order, all else with the worst first. But no row moves until its whole batch is lived. */
export function rowsOf({ subject, variations, futures, batch }: Known): readonly FutureRow[] {
  const byId = new Map(futures.map((future) => [future.id, future]));
  const rows = variations.map((variation) => ({ variation, future: byId.get(variation.id) }));
  if (isKnob(subject)) return rows.filter(({ variation, future }) => future ?? batch.has(variation.id));
  const ranked = rows
    .flatMap(({ variation, future }) => (future && !batch.has(future.id) ? [{ variation, future }] : []))
    .toSorted((a, b) => byHarm(a.future, b.future));
  return [...ranked, ...rows.filter(({ variation }) => batch.has(variation.id))];
}
