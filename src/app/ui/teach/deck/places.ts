/** Where each deck was left. A deck has no id, so it is known by the ids of its moments. */
import type { DeckMoment } from "./edits";

export interface Place {
  readonly index: number;
  readonly step: number;
}

/** The step, by the id of its moment. Each deck has at most one entry. */
const steps = new Map<string, number>();

export function rememberPlace(moments: readonly DeckMoment[], { index, step }: Place): void {
  const left = moments[index];
  if (!left) return;
  for (const { id } of moments) steps.delete(id);
  steps.set(left.id, step);
}

/** The start, if the deck was not presented yet or that moment has been deleted. */
export function placeIn(moments: readonly DeckMoment[]): Place {
  const places = moments.flatMap(({ id }, index) => {
    const step = steps.get(id);
    return step === undefined ? [] : [{ index, step }];
  });
  return places[0] ?? { index: 0, step: 0 };
}
