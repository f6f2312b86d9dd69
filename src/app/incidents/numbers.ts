/** Maps a number to a variant. Neither the order of a catalog's faults nor its language has an influence. */
import { Rng } from "../../machine/kernel/rng";
import { assertDefined } from "../../shared/assert";
import { pinsFault, pinsSetup } from "../../shared/contracts/incident-pin";
import { FIRST_VARIED_NUMBER, RANGE_SIZE, type IncidentFilter } from "../../shared/contracts/incidents";
import type {
  Catalog,
  Fault,
  Incident,
  Pair,
  Values,
  Variable,
  Variant,
  Variation,
} from "../lessons/format/incident";
import { readIncident, variantsOf } from "../lessons/format/read-incident";
import { fill } from "../lessons/format/vary";

const CHANGE_COUNT = 3;
/** In a million. */
const VAGUE_CHANCE = 300_000;
const SUSPICION_CHANCE = 400_000;

/** Rendezvous hashing: a further key takes only its own share of the numbers. @returns the index of a key */
function highest(keys: readonly string[], number: number): number {
  const scores = keys.map((key) => new Rng(number, key).next());
  return scores.indexOf(Math.max(...scores));
}

export const entriesOf = ({ faults, pairs }: Catalog): readonly (Fault | Pair)[] => [...faults, ...pairs];

/** A number below the catalog's first range chooses among the entries of that range. */
export function faultOf(catalog: Catalog, number: number): Fault | Pair {
  const all = entriesOf(catalog);
  const reached = Math.max(number, Math.min(...all.map(({ firstNumber }) => firstNumber)));
  const entries = all.filter(({ firstNumber }) => firstNumber <= reached);
  const ids = entries.map(({ id }) => id);
  return assertDefined(entries[highest(ids, number)], "there is nothing to choose from");
}

/** @param plain the application's first values, so that a value may be replaced by the placeholder that yields it */
function choicesOf(id: string, vary: readonly Variable[], plain: Values, number: number): readonly number[] {
  return vary.map(({ names, choices }) => {
    const keys = choices.map(([value = ""]) => `${id}/${names[0]}/${fill(value, plain)}`);
    return highest(keys, number);
  });
}

function variationOf({ application: { vary, plain }, level }: Fault | Pair, number: number): Variation {
  const rng = new Rng(number, "variation");
  const unused = [...plain.changes.keys()];
  const count = Math.min(CHANGE_COUNT, unused.length);
  const changes = Array.from({ length: count }, () => unused.splice(rng.below(unused.length), 1)).flat();
  const isVague = rng.chance(VAGUE_CHANCE) && level !== "easy" && plain.vagueSymptoms.length > 0;
  return {
    changes,
    choices: choicesOf("", vary, {}, number),
    earlyCount: rng.below(count + 1),
    suspect: rng.chance(SUSPICION_CHANCE) ? changes[rng.below(count)] : undefined,
    vagueSymptom: isVague ? rng.below(plain.vagueSymptoms.length) : undefined,
  };
}

export function variantOf(catalog: Catalog, number: number, entry = faultOf(catalog, number)): Variant {
  const members =
    "members" in entry
      ? entry.members
      : [{ fault: entry, choices: choicesOf(entry.id, entry.vary, entry.application.plain.values, number) }];
  return { entry, members, variation: number < FIRST_VARIED_NUMBER ? undefined : variationOf(entry, number) };
}

export const incidentOf = (catalog: Catalog, number: number): Incident =>
  readIncident(catalog, variantOf(catalog, number));

/**
 * The incident that a number had when the pin was made. Its fault may have another id or further values by now, or else
 * another setup.
 * @returns undefined if the catalog no longer has the fault
 */
export function pinnedIncident(catalog: Catalog, number: number, pin: string): Incident | undefined {
  const entries = entriesOf(catalog);
  const named = entries.find(({ id }) => pinsFault(pin, number, id));
  for (const entry of named ? new Set([named, ...entries]) : entries) {
    const chosen = variantOf(catalog, number, entry);
    for (const { members } of [chosen, ...variantsOf(entry)]) {
      const incident = readIncident(catalog, { ...chosen, members });
      if (pinsSetup(pin, incident.version)) return incident;
    }
  }
  return named && readIncident(catalog, variantOf(catalog, number, named));
}

export const matchesFilter = (
  fault: Pick<Fault, "id" | "level" | "topic">,
  { level, topic, faults }: IncidentFilter,
): boolean =>
  fault.level === (level ?? fault.level) &&
  fault.topic === (topic ?? fault.topic) &&
  (faults?.includes(fault.id) ?? true);

/** Pairs are drawn only for their level. */
export const drawableOf = (catalog: Catalog, filter: IncidentFilter): readonly (Fault | Pair)[] =>
  (filter.level ? entriesOf(catalog) : catalog.faults).filter((entry) => matchesFilter(entry, filter));

export const hasMatch = (catalog: Catalog, filter: IncidentFilter): boolean =>
  drawableOf(catalog, filter).length > 0;

/** The incident of a number that was drawn with this filter, which a fault that was added since may not match. */
export function drawnIncident(catalog: Catalog, number: number, filter: IncidentFilter): Incident {
  const matching = drawableOf(catalog, filter);
  const entry = faultOf(catalog, number);
  const ids = matching.map(({ id }) => id);
  const kept = matchesFilter(entry, filter) ? entry : matching[highest(ids, number)];
  return readIncident(catalog, variantOf(catalog, number, kept));
}

interface Draw extends IncidentFilter {
  /** Ids, which may repeat. One of the faults or pairs that occur least often is drawn. */
  readonly avoidedFaults: readonly string[];
  readonly avoidedNumbers: readonly number[];
}

/**
 * @param random returns a number from 0 up to 1
 * @returns a varied number, of the first range that has the fault; undefined if no fault matches
 */
export function drawNumber(catalog: Catalog, draw: Draw, random: () => number): number | undefined {
  const matching = drawableOf(catalog, draw);
  const countOf = ({ id }: Fault | Pair): number => draw.avoidedFaults.filter((one) => one === id).length;
  const least = Math.min(...matching.map(countOf));
  const preferred = matching.filter((entry) => countOf(entry) === least);
  const entry = preferred[Math.floor(random() * preferred.length)];
  if (!entry) return undefined;
  const start = Math.max(entry.firstNumber, FIRST_VARIED_NUMBER);
  const offset = Math.floor(random() * RANGE_SIZE);
  for (let i = 0; i < RANGE_SIZE; i++) {
    const number = start + ((offset + i) % RANGE_SIZE);
    if (faultOf(catalog, number) === entry && !draw.avoidedNumbers.includes(number)) return number;
  }
  return undefined;
}
