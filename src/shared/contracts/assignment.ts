/**
 * An assignment lists lessons by their ids, labs as `lab:ID`, and incidents as `incident:NUMBER` or
 * `incidents:COUNT:LEVEL:TOPIC`, each with an optional `:CATALOG-KEY`, or as `incident:NUMBER:PIN:CATALOG-KEY` or
 * `incidents:COUNT:LEVEL:unit-ID`. No lesson's id has a colon.
 */
import { incidentNumberIn, levelIn, topicIn, type IncidentFilter } from "./incidents";

export const MAX_DRAWN_INCIDENTS = 10;

export interface AssignedIncidents extends Pick<IncidentFilter, "level" | "topic"> {
  /** The key of a teacher's own catalog; "" for the built-in one. */
  readonly catalog: string;
  readonly count: number;
  /** Undefined if each student draws their own. */
  readonly number?: number | undefined;
  /** The fault of `number` in a teacher's own catalog, at the time of the assignment. See `incident-pin.ts`. */
  readonly pin?: string | undefined;
  /** The id of the unit whose faults are drawn, in place of a topic. */
  readonly unit?: string | undefined;
}

export const itemOfLab = (id: string): string => `lab:${id}`;

/** Undefined for a lesson. */
export const labIdOf = (item: string): string | undefined => /^lab:(.*)/s.exec(item)?.[1];

export const labIdsIn = (items: readonly string[]): readonly string[] =>
  items.flatMap((item) => labIdOf(item) ?? []);

export const isLessonItem = (item: string): boolean => !/^(?:lab|incidents?):/.test(item);

export const lessonIdsIn = (items: readonly string[]): readonly string[] => items.filter(isLessonItem);

export function itemOfIncidents(assigned: AssignedIncidents): string {
  const { catalog, count, number, pin, level, topic, unit } = assigned;
  const subject = unit === undefined ? (topic ?? "any") : `unit-${unit}`;
  const parts =
    number === undefined ? ["incidents", count, level ?? "any", subject] : ["incident", number, pin];
  return [...parts, catalog].filter(Boolean).join(":");
}

/** Undefined for any other item, and for an invalid one. */
export function incidentsOf(item: string): AssignedIncidents | undefined {
  const catalog = /:(own-[\da-f]{16})$/.exec(item)?.[1] ?? "";
  const [kind, digits = "", level, subject = ""] = item.split(":");
  const unit = catalog === "" ? /^unit-([a-z\d-]+)$/.exec(subject)?.[1] : undefined;
  const pin = /:([\da-f]{16}):own-/.exec(item)?.[1];
  const number = incidentNumberIn(digits);
  if (number === undefined) return undefined;
  const read: AssignedIncidents =
    kind === "incident"
      ? { catalog, count: 1, number, pin }
      : { catalog, count: number, level: levelIn(level), topic: topicIn(subject), unit };
  // Items are compared as text, so each has only one spelling.
  return read.count <= MAX_DRAWN_INCIDENTS && itemOfIncidents(read) === item ? read : undefined;
}

export type IncidentItem = AssignedIncidents & { readonly item: string };

export const incidentItemsIn = (items: readonly string[]): readonly IncidentItem[] =>
  items.flatMap((item) => {
    const read = incidentsOf(item);
    return read ? [{ ...read, item }] : [];
  });

export const incidentCountIn = (items: readonly string[]): number =>
  incidentItemsIn(items).reduce((sum, { count }) => sum + count, 0);

export const catalogKeysIn = (items: readonly string[]): readonly string[] => [
  ...new Set(incidentItemsIn(items).map(({ catalog }) => catalog)),
];
