import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { isBreakQuestion, type Answer } from "../../app/lessons/format/lesson";
import { readLesson } from "../../app/lessons/format/read-lesson";

const FOLDER = `${import.meta.dirname}/../../app/lessons`;

const questions = readdirSync(FOLDER)
  .filter((name) => /^\d+-.*\.md$/.test(name))
  .map((name) => readLesson(readFileSync(`${FOLDER}/${name}`, "utf8")))
  .flatMap((reading) => (reading.ok ? reading.lesson.steps : []))
  .flatMap(({ question }) => (question === undefined || isBreakQuestion(question) ? [] : [question.answers]));

const byLength = (answers: readonly Answer[]): readonly Answer[] =>
  answers.toSorted((a, b) => a.text.length - b.text.length);

/** Ways to guess without reading the question. */
const GUESSING_STRATEGIES: Readonly<Record<string, (answers: readonly Answer[]) => Answer | undefined>> = {
  first: (answers) => answers[0],
  second: (answers) => answers[1],
  last: (answers) => answers.at(-1),
  shortest: (answers) => byLength(answers)[0],
  longest: (answers) => byLength(answers).at(-1),
};

it.each(Object.keys(GUESSING_STRATEGIES))(
  "always picking the %s answer is wrong more often than not",
  (strategy) => {
    const right = questions.filter((answers) => GUESSING_STRATEGIES[strategy]?.(answers)?.right);
    expect(right.length).toBeLessThan(questions.length / 2);
  },
);
