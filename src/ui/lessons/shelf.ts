/** The lessons that come with the page, in its language where there is a translation, and those that people bring. */
import type { Lesson } from "../../lessons/format/lesson";
import { headOf, readLesson } from "../../lessons/format/read-lesson";
import { compareText } from "../../shared/compare";
import { useLanguage } from "../actions/language";
import { foreign } from "../i18n/text";
import { words } from "./words";

export interface Shelved {
  /** Its file's name without `.md`: what a link and the browser's memory call it. */
  readonly id: string;
  readonly lesson: Lesson;
  /** The text of its file, if it did not come with the page. */
  readonly source?: string;
  /** Its language, where that is another one than the page's. */
  readonly lang?: string;
}

const FILES = import.meta.glob<string>("../../lessons/*-*.md", {
  query: "?raw",
  import: "default",
  eager: true,
});

const idOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1, -".md".length);

/** What is wrong in a lesson's file, and what can be done about it. */
export interface Fault {
  readonly line: number;
  readonly said: string;
  /** What stands in that line. */
  readonly row: string;
}

/** Reads a lesson's file, or says all that is wrong in it. */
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

/** One that comes with the page: its steps are read when it is opened. */
function read(id: string, text: string, isForeign: boolean): Shelved {
  let steps: Lesson["steps"] | undefined;
  const lesson = {
    ...headOf(text),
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

/** @param files the originals, by their paths @param spoken those in the language of the page */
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

/** Stands for the list of all lessons, in place of a course's name. */
export const ALL = "all";

/** Those of a course, or all, in the order of the list. */
export const lessonsOf = (course: string): readonly Shelved[] => partsOf(course).flatMap(({ of }) => of);

/** A part of a course with its lessons; the name is "" where a course has no parts. */
export interface CoursePart {
  readonly name: string;
  readonly of: readonly Shelved[];
}

/** The lessons of a course, part by part: first the parts that the page has words for, in their order. */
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

/** Which of how many a lesson is, from 1. Among all lessons, only a course that is listed whole counts. */
export function placeOf(id: string, chosen: string): { course: string; at: number; all: number } | undefined {
  const groups = chosen === ALL ? byCourse() : [{ name: chosen, of: lessonsOf(chosen) }];
  for (const { name, of } of groups) {
    const at = of.findIndex((one) => one.id === id) + 1;
    if (at > 0 && of.length === lessonsOf(name).length) return { course: name, at, all: of.length };
  }
  return undefined;
}

/** The same in each course, and in the lesson's address. */
export const numberOf = ({ id }: Shelved): number => Number.parseInt(id, 10);

/** What a lesson is found by. The English terms count in each language. */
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
