/** A student's work as a list of entries: the check of each kind, and how a write merges with the stored entry. */
import { incidentsOf } from "../../../../shared/contracts/assignment";
import { isIncidentNumber } from "../../../../shared/contracts/incidents";
import { isRecord } from "../../../../shared/data/record";
import { isIncidentRecord, type IncidentRecord } from "../../../lessons/results/incident-record";
import { isLabRecord, mergeLab, type LabRecord } from "../../../lessons/results/lab-record";
import { mergeIncident, mergeLesson, mergeNumbers } from "../../../lessons/results/merge-work";
import { isId, isLessonRecord, isTime, type LessonRecord } from "../../../lessons/results/record";

export interface LessonPosition {
  readonly id: string;
  readonly title: string;
  readonly step: number;
  /** Source text of a custom lesson. */
  readonly source?: string;
}

export interface ArticlePlace {
  /** The section's id, which is the same in each language. */
  readonly section: string;
  /** The part of its height that lies above the window. */
  readonly share: number;
}

/** The value of each kind of entry. `README.md` lists their ids. */
interface Values {
  readonly lesson: LessonRecord;
  readonly done: true;
  readonly place: LessonPosition | null;
  readonly course: string;
  readonly assignment: readonly string[];
  readonly name: string;
  readonly student: string;
  readonly lab: LabRecord;
  readonly hints: number;
  readonly incident: IncidentRecord;
  readonly ran: string;
  readonly assigned: readonly number[];
  readonly read: true;
  readonly reading: ArticlePlace | null;
  readonly latest: string;
  readonly drawn: readonly number[];
}

type Kind = keyof Values;
/** The key is `KIND/ID`. A stored value is untrusted. */
export type Entry = readonly [key: string, value: unknown];
/** In the order of their latest changes. */
export type Entries = ReadonlyMap<string, unknown>;

interface Rules<Value> {
  readonly isValid: (value: unknown) => value is Value;
  /** Without it, the later value replaces the stored one. */
  readonly merge?: (stored: Value, next: Value, id: string, entries: Entries) => Value;
}

const isTrue = (value: unknown): value is true => value === true;
const isText = (value: unknown): value is string => typeof value === "string";
const isCount = (value: unknown): value is number => Number.isInteger(value) && Number(value) >= 0;
const isTexts = (value: unknown): value is string[] => Array.isArray(value) && value.every(isText);
const isNumbers = (value: unknown): value is number[] =>
  Array.isArray(value) && value.every(isIncidentNumber);

export const isPosition = (value: unknown): value is LessonPosition =>
  isRecord(value) &&
  [value["id"], value["title"], value["source"] ?? ""].every(isText) &&
  isCount(value["step"]);

const isArticlePlace = (value: unknown): value is ArticlePlace =>
  isRecord(value) && isText(value["section"]) && Number.isFinite(value["share"]);

export type IncidentKey = Pick<IncidentRecord, "catalog" | "number"> & { readonly fault?: string };

/** An edited catalog may give a number another fault. Without a fault, a passed record counts, or else the latest. */
export function findIncident(
  records: readonly IncidentRecord[],
  { catalog, number, fault }: IncidentKey,
): IncidentRecord | undefined {
  const found = records.filter(
    (one) => one.catalog === catalog && one.number === number && one.fault === (fault ?? one.fault),
  );
  return found.findLast(({ passed }) => passed) ?? found.at(-1);
}

function mergeAssigned(
  stored: readonly number[],
  next: readonly number[],
  item: string,
  entries: Entries,
): readonly number[] {
  const catalog = incidentsOf(item)?.catalog ?? "";
  const records = [...valuesOf(entries, "incident").values()];
  const count = Math.max(stored.length, next.length);
  return mergeNumbers(stored, next, count, (number) => findIncident(records, { catalog, number }));
}

/** The lock's holder replaces its record. A record with another start was written without knowing the stored one. */
const mergeAttempt = (stored: IncidentRecord, next: IncidentRecord): IncidentRecord =>
  stored.started !== next.started || (stored.passed && !next.passed) ? mergeIncident(stored, next) : next;

const RULES: { readonly [K in Kind]: Rules<Values[K]> } = {
  lesson: { isValid: isLessonRecord, merge: (stored, next) => mergeLesson(next, stored) },
  done: { isValid: isTrue },
  place: { isValid: (value) => value === null || isPosition(value) },
  course: { isValid: isText },
  assignment: { isValid: isTexts },
  name: { isValid: isText },
  student: { isValid: isId, merge: (stored) => stored },
  lab: { isValid: isLabRecord, merge: mergeLab },
  hints: { isValid: isCount, merge: (stored, next) => Math.max(stored, next) },
  incident: { isValid: isIncidentRecord, merge: mergeAttempt },
  ran: { isValid: isTime },
  assigned: { isValid: isNumbers, merge: mergeAssigned },
  read: { isValid: isTrue },
  reading: { isValid: (value) => value === null || isArticlePlace(value) },
  latest: { isValid: isText },
  drawn: { isValid: isNumbers, merge: (stored, next) => [...new Set([...stored, ...next])] },
};

const isKind = (name: string): name is Kind => Object.hasOwn(RULES, name);

export const entryOf = <K extends Kind>(kind: K, value: Values[K], id = ""): Entry => [
  `${kind}/${id}`,
  value,
];

export const incidentIdOf = ({ catalog, number, fault }: IncidentRecord): string =>
  `${catalog}/${number}/${fault}`;

export const incidentEntry = (record: IncidentRecord): Entry =>
  entryOf("incident", record, incidentIdOf(record));

export const kindOf = ([key]: Entry): string => key.split("/")[0] ?? "";

export function isValidEntry(entry: Entry): boolean {
  const kind = kindOf(entry);
  return isKind(kind) && RULES[kind].isValid(entry[1]);
}

/** By id. An entry that cannot be read does not affect the others. */
export function valuesOf<K extends Kind>(entries: Entries, kind: K): ReadonlyMap<string, Values[K]> {
  const { isValid } = RULES[kind];
  const values = new Map<string, Values[K]>();
  for (const [key, value] of entries)
    if (key.startsWith(`${kind}/`) && isValid(value)) values.set(key.slice(kind.length + 1), value);
  return values;
}

/** @returns undefined if the stored value cannot be read */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- it ties `merge` to `isValid`
function mergeValue<K extends Kind>(kind: K, [key, next]: Entry, entries: Entries): unknown {
  const { isValid, merge } = RULES[kind];
  const stored = entries.get(key);
  if (stored === undefined || !merge) return next;
  return isValid(stored) && isValid(next)
    ? merge(stored, next, key.slice(kind.length + 1), entries)
    : undefined;
}

/** A lesson that is finished again, or an article that is read again, keeps its place in the order. */
export const movesToEnd = (value: unknown): boolean => value !== true;

export interface Merged {
  readonly entries: Entries;
  /** The changes that would overwrite an entry which only another version can read. */
  readonly refused: readonly Entry[];
}

export function withChanges(stored: Entries, changes: readonly Entry[]): Merged {
  const entries = new Map(stored);
  const refused: Entry[] = [];
  // The merge of numbers compares their records, so these come first.
  const isAssigned = ([key]: Entry): number => Number(key.startsWith("assigned/"));
  for (const change of changes.toSorted((a, b) => isAssigned(a) - isAssigned(b))) {
    const [key, next] = change;
    const kind = kindOf(change);
    const value = isKind(kind) ? mergeValue(kind, change, entries) : next;
    if (value === undefined) refused.push(change);
    else {
      if (movesToEnd(value)) entries.delete(key);
      entries.set(key, value);
    }
  }
  return { entries, refused };
}

/** A change that would be refused replaces the entry. */
export function overlay(before: Entries, changes: readonly Entry[]): Entries {
  const { entries, refused } = withChanges(before, changes);
  return new Map([...entries, ...refused]);
}
