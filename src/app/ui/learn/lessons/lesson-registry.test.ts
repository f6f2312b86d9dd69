import { renderToStaticMarkup } from "react-dom/server";
import { createElement } from "react";
import { afterEach, expect, it, vi } from "vitest";
import { useLanguage } from "../../core/actions/language";
import { activateLanguage } from "../../../i18n/text";
import { LessonList } from "./lesson-list";
import {
  allLessons,
  ALL_LESSONS,
  readLessons,
  courseFor,
  lessonsOf,
  numberOf,
  recapOf,
} from "./lesson-registry";
import { continuationOf } from "./continuation";
import { useProgress } from "../../core/progress/progress-store";

vi.mock("../../core/session/session-startup", () => ({
  startCluster: () => Promise.resolve(),
  currentConfig: () => ({}),
}));
vi.mock("../../core/session/session-transport", () => ({ send: () => Promise.resolve() }));

afterEach(async () => {
  await activateLanguage("en");
  useLanguage.setState({ language: "en" });
});

it("has every lesson in every UI language", async () => {
  const foreign = () => allLessons().filter(({ lang }) => lang !== undefined);
  expect(foreign()).toEqual([]);
  await activateLanguage("de");
  useLanguage.setState({ language: "de" });
  expect(allLessons()[0]?.lesson.title).toBe("Replicas und Selbstheilung");
  expect(foreign()).toEqual([]);
  expect(renderToStaticMarkup(createElement(LessonList))).not.toContain("auf Englisch");
});

it("marks untranslated lessons", () => {
  const file = (title: string) => `---\nformat: 1\ntitle: ${title}\nminutes: 1\n---\n\n## One\n\nTwo.\n`;
  const lessons = readLessons(
    { "a/1-a.md": file("One"), "a/2-b.md": file("Two") },
    { "b/1-a.md": file("Eins") },
  );
  expect(lessons.map(({ lesson, lang }) => [lesson.title, lang])).toEqual([
    ["Eins", undefined],
    ["Two", "en"],
  ]);
});

it("lists each lesson under exactly one topic", () =>
  expect(
    lessonsOf(ALL_LESSONS)
      .map(numberOf)
      .toSorted((a, b) => a - b),
  ).toEqual(allLessons().map(numberOf)));

it.each([
  ["Containers", 90, 3],
  ["Security", 93, 3],
  ["Helm", 96, 3],
  ["The parts of a cluster", 42, 10],
  ["Pods", 2, 13],
  ["Networking", 12, 9],
  ["45 minutes", 1, 6],
  ["a day", 1, 32],
  ["distributed systems", 16, 10],
  ["towards the CKA", 11, 34],
  ["Incidents", 51, 9],
])("keeps the lessons, recap and stored position of course=%s", (course, number, count) => {
  const lessons = lessonsOf(course);
  const first = lessons[0]!;
  expect([numberOf(first), lessons.length, courseFor(first, course)]).toEqual([number, count, course]);
  expect(recapOf(course)?.length).toBeGreaterThan(0);
  const place = { id: first.id, title: "", step: 1 };
  expect(continuationOf({ ...useProgress.getState(), place, course })).toMatchObject({
    id: first.id,
    step: 1,
    course,
  });
});

it("continues a course that no longer exists in the lesson's topic", () => {
  const stored = { ...useProgress.getState(), course: "Build a cluster" };
  const place = { id: "57-the-control-plane", title: "", step: 1 };
  expect([
    continuationOf({ ...stored, place }),
    continuationOf({ ...stored, done: [place.id] }),
  ]).toMatchObject([
    { id: place.id, step: 1, course: "Administration" },
    { id: "58-a-worker", course: "Administration" },
  ]);
});

it("gives every lesson a subject", () =>
  expect(allLessons().filter(({ lesson }) => !lesson.subject)).toEqual([]));
