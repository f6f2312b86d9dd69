/** Estimates how much later a change can make an event, since the scene shows no probe, leak or `sleep` as pending. */
import type { SlideScript } from "../../../lessons/deck/deck";
import { actionText, blocksOfScript } from "./draft";

/** A number with its unit, unless it ends a name such as `worker-1`. */
const QUANTITY = /(?<![\w.]|\w-)\d+(?:\.\d+)?[a-z]*/gi;

const quantitiesOf = (script: SlideScript): readonly string[] =>
  blocksOfScript(script).flatMap((moves) => moves.flatMap((move) => actionText(move).match(QUANTITY) ?? []));

function without(all: readonly string[], others: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const text of others) counts.set(text, (counts.get(text) ?? 0) + 1);
  return all.filter((text) => (counts.set(text, (counts.get(text) ?? 0) - 1).get(text) ?? 0) < 0);
}

const unitOf = (quantity: string): string => quantity.replace(/^[\d.]+/, "");

/** A lower rate delays an event as a longer period does, so the direction does not matter. */
function ratioOf(before: string, after: string): number {
  if (unitOf(before) !== unitOf(after)) return Infinity;
  const [a, b] = [Number.parseFloat(before) || 1, Number.parseFloat(after) || 1];
  return Math.max(a / b, b / a);
}

/** The product of the factors by which numbers were changed: 1 for none, and infinite if one is unknown. */
export function slowdownOf(written: SlideScript, changed: SlideScript): number {
  const [old, all] = [quantitiesOf(written), quantitiesOf(changed)];
  const [removed, added] = [without(old, all), without(all, old)];
  // A default replaces a deleted value.
  if (removed.length > added.length) return Infinity;
  return added.reduce((product, after, i) => product * ratioOf(removed[i] ?? "1", after), 1);
}
