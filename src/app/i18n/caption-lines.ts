/** Helpers that the caption texts of all languages share. */
import type { MechanismMessages } from "../../scene/narration/mechanism-messages";

export const joinSentences = (...sentences: readonly (string | false | undefined)[]): string =>
  sentences.filter(Boolean).join(" ");

interface RelabelEffects {
  /** The names of Services. */
  readonly leaves: readonly string[];
  readonly joins: readonly string[];
  /** The numbers of selectors, including those of controllers. */
  readonly lost: number;
  readonly gained: number;
}

export function relabelEffects(values: MechanismMessages["pods-relabeled"]): RelabelEffects {
  const { releasedBy, adoptedBy } = values;
  const [leaves = [], joins = []] = [values.leaves, values.joins].map((names) =>
    names ? names.split(", ") : [],
  );
  return {
    leaves,
    joins,
    lost: leaves.length + (releasedBy ? 1 : 0),
    gained: joins.length + (adoptedBy ? 1 : 0),
  };
}

export const withDetail = (
  sentence: string,
  detail: string | undefined,
): string | readonly [string, string] => (detail ? [sentence, detail] : sentence);
