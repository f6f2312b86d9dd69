/** The part of a learner's progress that only the course has. An article writes it too, so it needs no store. */
import { readJson } from "../../../../shared/data/read-json";
import { at, isRecord, textIn, textsIn } from "../../../../shared/data/record";
import { loadPreference, savePreference } from "./preferences";
import type { StorageFault } from "./storage-fault";

export const COURSE_KEY = "course";
const FORMAT = 1;

export interface CourseLog {
  /** The units whose article was read to its end. */
  readonly read: readonly string[];
  /** The key of the part that was opened or read last; "" if there is none. */
  readonly latest: string;
  /** For each unit, the numbers of the incidents that it has drawn. */
  readonly drawn: Readonly<Record<string, readonly number[]>>;
}

export const EMPTY_COURSE_LOG: CourseLog = { read: [], latest: "", drawn: {} };

const load = (): unknown => readJson(loadPreference(COURSE_KEY) ?? "null");

export function loadCourseLog(): CourseLog {
  const log = load();
  if (!isRecord(log) || log["format"] !== FORMAT) return EMPTY_COURSE_LOG;
  const units = at(log, "drawn");
  const drawn = Object.entries(isRecord(units) ? units : {}).map(
    ([unit, numbers]) => [unit, Array.isArray(numbers) ? numbers.filter(Number.isInteger) : []] as const,
  );
  return { read: textsIn(log["read"]), latest: textIn(log, "latest"), drawn: Object.fromEntries(drawn) };
}

/** Keeps the members that only another version reads. @param log null deletes it @returns undefined if stored */
export function saveCourseLog(log: CourseLog | null): StorageFault | undefined {
  const stored = load();
  const value = log && { ...(isRecord(stored) && stored), format: FORMAT, ...log };
  return savePreference(COURSE_KEY, JSON.stringify(value), FORMAT);
}

/** Reading an article again does not move the learner back to it. */
export const withArticleRead = (log: CourseLog, unit: string): CourseLog =>
  log.read.includes(unit) ? log : { ...log, read: [...log.read, unit], latest: `${unit}/article` };
