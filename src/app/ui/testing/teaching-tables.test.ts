/** The tables of `docs/teaching.md` match the course and the list of lessons. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { courseOfUnit, UNITS } from "../../lessons/units/units";
import { ALL_LESSONS, courseTitle, lessonsOf, numberOf, partsOf } from "../learn/lessons/lesson-registry";
import { INCIDENTS, SELECTIONS } from "../learn/lessons/topics";

const MANUAL = readFileSync("docs/teaching.md", "utf8");

/** The cells of the table whose first column has this heading. */
function rowsOf(heading: string): readonly (readonly string[])[] {
  const table = MANUAL.split("\n\n").find((block) => block.startsWith(`| ${heading} `)) ?? "";
  const lines = table.replaceAll("`", "").split("\n").slice(2);
  return lines.map((line) => line.slice(2, -2).trimEnd().split(/ +\| /));
}

it("plans a term with each unit's lessons, lab and incidents", () => {
  const planned = rowsOf("Weeks").map(([, id, , lessons = "", lab, incidents]) => ({
    id,
    minutes: Number.parseInt(lessons, 10),
    lab,
    incidents: Number(incidents),
  }));
  expect(planned).toEqual(
    UNITS.map((unit) => ({
      id: unit.id,
      minutes: lessonsOf(courseOfUnit(unit)).reduce((sum, { lesson }) => sum + lesson.minutes, 0),
      lab: unit.lab ? `${unit.lab.minutes} min` : "none",
      incidents: unit.levels.length,
    })),
  );
});

it("lists the topics in learning order, with their names in an address", () =>
  expect(rowsOf("Topic")).toEqual(partsOf(ALL_LESSONS).map(({ name }) => [courseTitle(name), name])));

it("offers the four selections", () =>
  expect(SELECTIONS.map((name) => [courseTitle(name), name])).toEqual([
    ["Intro in 45 minutes", "45 minutes"],
    ["Kubernetes in a day", "a day"],
    ["CKA preparation", "towards the CKA"],
    ["Distributed systems", "distributed systems"],
  ]));

it("lists the written incidents, which take 15 minutes each", () =>
  expect(rowsOf("Incident").map(([title]) => [title, 15])).toEqual(
    lessonsOf(INCIDENTS).map((entry) => [`${numberOf(entry)}. ${entry.lesson.title}`, entry.lesson.minutes]),
  ));
