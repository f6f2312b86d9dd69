import { renderToStaticMarkup } from "react-dom/server";
import { createElement } from "react";
import { afterEach, expect, it, vi } from "vitest";
import { useLanguage } from "../actions/language";
import { activateLanguage } from "../../i18n/text";
import { LessonList } from "./lesson-list";
import { allLessons, byCourse, buildCatalog } from "./catalog";

vi.mock("../store/session-startup", () => ({ startSession: () => Promise.resolve() }));
vi.mock("../store/session-transport", () => ({ send: () => Promise.resolve() }));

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
  const catalog = buildCatalog(
    { "a/1-a.md": file("One"), "a/2-b.md": file("Two") },
    { "b/1-a.md": file("Eins") },
  );
  expect(catalog.map(({ lesson, lang }) => [lesson.title, lang])).toEqual([
    ["Eins", undefined],
    ["Two", "en"],
  ]);
});

it("lists each lesson once, under a course", () => {
  expect(
    byCourse()
      .flatMap(({ of }) => of.map(({ id }) => id))
      .toSorted(),
  ).toEqual(
    allLessons()
      .map(({ id }) => id)
      .toSorted(),
  );
});

it("gives every lesson a subject", () =>
  expect(allLessons().filter(({ lesson }) => !lesson.subject)).toEqual([]));
