import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readLesson } from "../format/read-lesson";
import { withPlaceholderPreviews } from "./placeholder-previews";

const FOLDER = `${import.meta.dirname}/..`;

it("previews every placeholder in questions, tasks and speaker notes", () => {
  const texts = readdirSync(FOLDER)
    .filter((name) => /^\d+-.*\.md$/.test(name))
    .flatMap((name) => {
      const reading = readLesson(readFileSync(`${FOLDER}/${name}`, "utf8"));
      if (!reading.ok) throw new Error(name);
      const { lesson } = reading;
      return lesson.steps.flatMap(({ question, followUp, say, task }) =>
        [
          question?.text ?? "",
          followUp?.question ?? "",
          followUp?.answer ?? "",
          say,
          task,
          ...(question?.answers ?? []).map(({ text }) => text),
        ].map((text) => withPlaceholderPreviews(text, lesson)),
      );
    });
  expect(texts.filter((text) => /\{[a-z]+\}/.test(text))).toEqual([]);
  expect(texts.filter((text) => text.includes("runs on **worker-?**"))).toHaveLength(1);
  expect(texts).toContain("Not before worker-? is back");
  expect(texts.some((text) => text.includes("kubectl label pod web-? app=other"))).toBe(true);
});
