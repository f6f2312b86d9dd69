/** The minimum number of working replicas for each workload. */
import { UserError } from "../../../shared/user-error";
import { at, isRecord } from "../../../shared/data/record";
import type { Fields } from "../../../engine/twin/reading/objects";
import { numberIn } from "../../support/cluster-flags";
import { idOf } from "./manifests";

export const AT_LEAST_ANNOTATION = "kubarium/at-least";
/** The key for all workloads that are not named. */
const EACH = "each";

/** Replica counts by workload name. */
export type Minimums = ReadonlyMap<string, number>;

function wholeNumber(text: string, of: string): number {
  const number = numberIn(text.trim());
  if (!Number.isInteger(number)) throw new UserError(`${of} must be a whole number, not "${text}"`);
  return number;
}

/** @param args each `N` or `NAME=N` @throws if N is not a whole number */
export const parseMinimums = (args: readonly string[], of: string): Minimums =>
  new Map(
    args.map((text) => {
      const sign = text.indexOf("=");
      if (sign < 0) return [EACH, wholeNumber(text, of)];
      const name = text.slice(0, sign).trim();
      return [name.toLowerCase(), wholeNumber(text.slice(sign + 1), `${of} of ${name}`)];
    }),
  );

/**
 * Reads minimums from the annotations of workloads and pod templates, since many charts expose only the latter.
 * @throws if an annotation is not a whole number
 */
export const annotatedMinimums = (objects: readonly Fields[]): Minimums =>
  new Map(
    objects.flatMap((object) =>
      ["spec.template.metadata.annotations", "metadata.annotations"].flatMap((path): [string, number][] => {
        const annotations = at(object, path);
        const value = isRecord(annotations) ? annotations[AT_LEAST_ANNOTATION] : undefined;
        if (value === undefined) return [];
        const id = idOf(object);
        const of = `${id}: ${AT_LEAST_ANNOTATION}`;
        if (typeof value !== "string") throw new UserError(`${of} must be a number in quotes, such as "0"`);
        return [[id.toLowerCase(), wholeNumber(value, of)]];
      }),
    ),
  );

/** The names that refer to a workload, most specific first. */
function namesOf(id: string): readonly string[] {
  const [kind, namespace, name = ""] = id.toLowerCase().split("/");
  return [id.toLowerCase(), `${namespace}/${name}`, `${kind}/${name}`, name, EACH];
}

export interface Minimum {
  readonly copies: number;
  /** The workload's own minimum is 0. */
  readonly isExcused: boolean;
}

/** @param sources in order of precedence */
export function minimumOf(id: string, sources: readonly Minimums[]): Minimum {
  for (const source of sources)
    for (const name of namesOf(id)) {
      const copies = source.get(name);
      if (copies !== undefined) return { copies, isExcused: copies === 0 && name !== EACH };
    }
  return { copies: 1, isExcused: false };
}

export const defaultMinimum = (sources: readonly Minimums[]): number =>
  sources.find((source) => source.has(EACH))?.get(EACH) ?? 1;

/** The names in `source` that match none of the ids. */
export function unknownNames(source: Minimums, ids: readonly string[]): readonly string[] {
  const known = new Set([EACH, ...ids.flatMap(namesOf)]);
  return [...source.keys()].filter((name) => !known.has(name));
}
