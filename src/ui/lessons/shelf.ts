/** The lesson catalog: built-in lessons, translated where possible, and parsing of custom lessons. */
import type { Lesson } from "../../lessons/format/lesson";
import { frontMatterOf, readLesson } from "../../lessons/format/read-lesson";
import { compareText } from "../../shared/compare";
import { useLanguage } from "../actions/language";
import { foreign } from "../i18n/text";
import { words } from "./words";

export interface Shelved {
  /** The file name without `.md`. Used in links and saved progress. */
  readonly id: string;
  readonly lesson: Lesson;
  /** Source text. Set only for custom lessons. */
  readonly source?: string;
  /** The lesson's language, if it differs from the page's. */
  readonly lang?: string;
}

const FILES = import.meta.glob<string>("../../lessons/*-*.md", {
  query: "?raw",
  import: "default",
  eager: true,
});

const idOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1, -".md".length);

/** An error in a lesson file, with advice on fixing it. */
export interface Fault {
  readonly line: number;
  readonly said: string;
  /** The text of the offending line. */
  readonly row: string;
}

/** Parses a lesson file, or returns all of its errors. */
export function readOwn(name: string, source: string): Shelved | readonly Fault[] {
  const reading = readLesson(source);
  if (reading.ok) return { id: name.replace(/\.(?:md|markdown|txt)$/i, ""), lesson: reading.lesson, source };
  const rows = source.slice(0, 100_000).split(/\r\n|[\n\r]/);
  const { problems } = words();
  return reading.problems.map(({ line, key, values }) => ({
    line,
    said: (problems[key] as (given: typeof values) => string)(values),
    row: (rows[line - 1] ?? "").trim().slice(0, 100),
  }));
}

/** Reads a built-in lesson's header. Its steps are parsed lazily. */
function read(id: string, text: string, isForeign: boolean): Shelved {
  let steps: Lesson["steps"] | undefined;
  const lesson = {
    ...frontMatterOf(text),
    get steps() {
      steps ??= stepsIn(id, text);
      return steps;
    },
  };
  return { id, lesson, ...(isForeign && { lang: "en" }) };
}

function stepsIn(id: string, text: string): Lesson["steps"] {
  const reading = readLesson(text);
  if (!reading.ok) throw new Error(`${id}: ${JSON.stringify(reading.problems)}`);
  return reading.lesson.steps;
}

type Files = Readonly<Record<string, string>>;

/**
 * @param files the English sources, by path
 * @param translations the sources in the current language
 */
export function shelve(files: Files, spoken: Files): readonly Shelved[] {
  const originals = Object.entries(files).map(([path, text]) => [idOf(path), text] as const);
  const translated = new Map(Object.entries(spoken).map(([path, text]) => [idOf(path), text]));
  return originals
    .toSorted(([a], [b]) => compareText(a, b))
    .map(([id, text]) => read(id, translated.get(id) ?? text, !translated.has(id)));
}

const shelves = new Map<string, readonly Shelved[]>();

/** All lessons, in the order of their numbers. */
export function allLessons(): readonly Shelved[] {
  const { language } = useLanguage.getState();
  const found = shelves.get(language) ?? shelve(FILES, foreign?.lessonFiles ?? FILES);
  shelves.set(language, found);
  return found;
}

/** The courses that are listed first, in this order. */
const FIRST_COURSES = ["The parts of a cluster", "45 minutes", "a day", "distributed systems"];

export const courses = (): readonly string[] => [
  ...new Set([
    ...FIRST_COURSES,
    ...allLessons().flatMap(({ lesson }) => lesson.courses.map(({ name }) => name)),
  ]),
];

/** Pseudo course name that selects all lessons. */
export const ALL = "all";

/** A course's lessons in display order. */
export const lessonsOf = (course: string): readonly Shelved[] => partsOf(course).flatMap(({ of }) => of);

/** A part of a course with its lessons; the name is "" where a course has no parts. */
export interface CoursePart {
  readonly name: string;
  readonly of: readonly Shelved[];
}

/** Groups a course's lessons by part. Parts that have a translated name come first, in the order of the messages. */
export function partsOf(course: string): readonly CoursePart[] {
  if (course === ALL) return byCourse();
  const parts = new Map<string, Shelved[]>(Object.keys(words().parts).map((name) => [name, []]));
  for (const shelved of allLessons())
    for (const { name, part } of shelved.lesson.courses)
      if (name === course) parts.set(part, [...(parts.get(part) ?? []), shelved]);
  return [...parts].map(([name, of]) => ({ name, of })).filter(({ of }) => of.length > 0);
}

/** Each lesson once, under the first course that has it. */
export function byCourse(): readonly CoursePart[] {
  const left = new Set(allLessons());
  return courses().map((name) => ({
    name,
    of: allLessons().filter(
      (one) => one.lesson.courses.some((course) => course.name === name) && left.delete(one),
    ),
  }));
}

/** A lesson's 1-based position in its course. In the list of all lessons, only fully listed courses count. */
export function placeOf(id: string, chosen: string): { course: string; at: number; all: number } | undefined {
  const groups = chosen === ALL ? byCourse() : [{ name: chosen, of: lessonsOf(chosen) }];
  for (const { name, of } of groups) {
    const at = of.findIndex((one) => one.id === id) + 1;
    if (at > 0 && of.length === lessonsOf(name).length) return { course: name, at, all: of.length };
  }
  return undefined;
}

/** The lesson's number, which is the same in every course and in its URL. */
export const numberOf = ({ id }: Shelved): number => Number.parseInt(id, 10);

/** The text that search matches against. Includes the English subject in every language. */
export function searchText(shelved: Shelved): string {
  const { id, lesson } = shelved;
  const english = /^subject: (.*)$/m.exec(FILES[`../../lessons/${id}.md`] ?? "")?.[1];
  return [...new Set([lesson.title, lesson.subject, english, numberOf(shelved)])].join(" ");
}

export function matchesSearch(shelved: Shelved, query: string): boolean {
  const text = searchText(shelved).toLowerCase();
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}
