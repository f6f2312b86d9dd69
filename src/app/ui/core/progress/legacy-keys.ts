/** Reads the progress that older versions kept in `localStorage`. */
import { isIncidentNumber } from "../../../../shared/contracts/incidents";
import { readJson } from "../../../../shared/data/read-json";
import { at, isRecord, listIn, textIn, textsIn } from "../../../../shared/data/record";
import { isIncidentRecord } from "../../../lessons/results/incident-record";
import { isLabRecord } from "../../../lessons/results/lab-record";
import { isLessonRecord, withSolvedBefore } from "../../../lessons/results/record";
import { loadPreference, savePreference } from "../settings/preferences";
import { entryOf, incidentEntry, isPosition, type Entry } from "./entries";

/** The latest format of each key. */
const FORMATS = { lessons: 1, lesson: 1, progress: 2, labs: 1, incidents: 1, course: 1 } as const;
type Key = keyof typeof FORMATS;

const load = (key: Key): unknown => readJson(loadPreference(key) ?? "null");

function loadVersioned(key: Key): unknown {
  const value = load(key);
  return at(value, "format") === FORMATS[key] ? value : undefined;
}

function membersOf(value: unknown, name: string): readonly (readonly [string, unknown])[] {
  const members = at(value, name);
  return Object.entries(isRecord(members) ? members : {});
}

const textEntries = (value: unknown, kind: "course" | "name" | "latest"): readonly Entry[] =>
  textIn(value, kind) === "" ? [] : [entryOf(kind, textIn(value, kind))];

const numberEntries = (value: unknown, kind: "assigned" | "drawn"): readonly Entry[] =>
  membersOf(value, kind).map(([id, numbers]) => entryOf(kind, listIn(numbers).filter(isIncidentNumber), id));

function positionEntries(): readonly Entry[] {
  const place = load("lesson");
  if (!isPosition(place)) return [];
  // Format 1 has no records, so the steps before its position count as solved.
  const isFormat1 = load("progress") === null && place.source === undefined && place.step > 0;
  const solved = entryOf("lesson", withSolvedBefore(undefined, place.step), place.id);
  return [entryOf("place", place), ...(isFormat1 ? [solved] : [])];
}

export function readLegacyEntries(): readonly Entry[] {
  const log = loadVersioned("progress");
  const incidents = loadVersioned("incidents");
  const course = loadVersioned("course");
  const assignment = textsIn(at(log, "assignment"));
  return [
    ...textsIn(load("lessons")).map((id) => entryOf("done", true, id)),
    ...positionEntries(),
    ...membersOf(log, "records").flatMap(([id, one]) =>
      isLessonRecord(one) ? [entryOf("lesson", one, id)] : [],
    ),
    ...textEntries(log, "course"),
    ...textEntries(log, "name"),
    ...(assignment.length > 0 ? [entryOf("assignment", assignment)] : []),
    ...listIn(at(loadVersioned("labs"), "records"))
      .filter(isLabRecord)
      .map((record) => entryOf("lab", record, record.id)),
    ...listIn(at(incidents, "records")).filter(isIncidentRecord).map(incidentEntry),
    ...numberEntries(incidents, "assigned"),
    ...textsIn(at(course, "read")).map((unit) => entryOf("read", true, unit)),
    ...textEntries(course, "latest"),
    ...numberEntries(course, "drawn"),
  ];
}

export function clearLegacyKeys(): void {
  for (const [key, format] of Object.entries(FORMATS))
    if (loadPreference(key) !== null) savePreference(key, "null", format);
}
