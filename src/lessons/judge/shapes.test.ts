import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readLesson } from "../format/read-lesson";
import { withShapes } from "./shapes";

const FOLDER = `${import.meta.dirname}/..`;

it("previews every placeholder in questions, tasks and speaker notes", () => {
  const said = readdirSync(FOLDER)
    .filter((name) => /^\d+-.*\.md$/.test(name))
    .flatMap((name) => {
      const reading = readLesson(readFileSync(`${FOLDER}/${name}`, "utf8"));
      if (!reading.ok) throw new Error(name);
      const { lesson } = reading;
      return lesson.steps.flatMap(({ question, say, task }) =>
        [question?.text ?? "", say, task, ...(question?.answers ?? []).map(({ text }) => text)].map((text) =>
          withShapes(text, lesson),
        ),
      );
    });
  expect(said.filter((text) => /\{[a-z]+\}/.test(text))).toEqual([]);
  expect(said.filter((text) => text.includes("runs on **worker-?**"))).toHaveLength(1);
  expect(said).toContain("Not before worker-? is back");
  expect(said.some((text) => text.includes("kubectl label pod web-? app=other"))).toBe(true);
});
