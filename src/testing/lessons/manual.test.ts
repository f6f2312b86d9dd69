import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readLesson } from "../../app/lessons/format/read-lesson";
import { Student } from "./student";

it("solves the example lesson in the manual", async () => {
  const [, source = ""] =
    /^````markdown\n(.*?)^````$/ms.exec(readFileSync("docs/writing-lessons.md", "utf8")) ?? [];
  const result = readLesson(source);
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const student = new Student(result.lesson);
  expect(result.lesson.steps).toHaveLength(1);
  expect(await student.solve(result.lesson.steps[0]!)).toBe(true);
});
