/** Plays lessons by the commands that they print. Steps that print their `do` block are covered by the page's test. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it, type TestOptions } from "vitest";
import type { Check, Lesson, Step } from "../../app/lessons/format/lesson";
import type { Move } from "../../app/lessons/format/move";
import { placeholdersIn } from "../../app/lessons/format/printed-commands";
import { readLesson } from "../../app/lessons/format/read-lesson";
import { movesAsPrinted, printedCommands } from "./instructions";
import { Student } from "./student";
import { soakUnless } from "../harness/soak";

const FOLDER = `${import.meta.dirname}/../../app/lessons`;

/** Steps whose text leaves a command of `do` to the learner, as `LESSON:STEP`. Their printed commands still run. */
const COMPLETED_BY_LEARNER: Readonly<Record<string, "finds the fix" | "uses the mouse">> = {
  "27:1": "uses the mouse",
  "32:2": "finds the fix",
};

const lessons = readdirSync(FOLDER)
  .filter((file) => /^\d+-.*\.md$/.test(file))
  .map((file) => {
    const reading = readLesson(readFileSync(`${FOLDER}/${file}`, "utf8"));
    if (!reading.ok) throw new Error(`${file}: ${JSON.stringify(reading.problems)}`);
    return { file, lesson: reading.lesson };
  });

const steps = lessons.flatMap(({ file, lesson }) =>
  lesson.steps.map((step, at) => ({ id: `${Number.parseInt(file, 10)}:${at + 1}`, file, lesson, step, at })),
);

const movesOf = (id: string, step: Step, isLiteral = false): readonly Move[] =>
  printedCommands(step).length === 0
    ? step.moves
    : movesAsPrinted(step, { completes: id in COMPLETED_BY_LEARNER, isLiteral });

const differing = steps.filter(
  ({ id, step }) => JSON.stringify(movesOf(id, step)) !== JSON.stringify(step.moves),
);

/** CI plays every third case. It also plays each lesson through the page, by its `do` blocks. */
const sampled = (index: number): TestOptions => soakUnless(index % 3 === 0);

const differingLessons = lessons.filter(({ file }) => differing.some((one) => one.file === file));

for (const [index, { file, lesson }] of differingLessons.entries())
  it(`${file} is solved by the commands that it prints`, sampled(index), async () => {
    const student = new Student(lesson);
    const last = differing.findLast((one) => one.file === file)?.at ?? 0;
    for (const { id, step } of steps.filter((one) => one.file === file && one.at <= last)) {
      const wait = step.wait ?? { isMost: true, seconds: 10 * 60 };
      expect(await student.solve({ ...step, wait, moves: movesOf(id, step) }), id).toBe(true);
    }
  });

async function studentAt(lesson: Lesson, at: number): Promise<Student> {
  const student = new Student(lesson);
  for (const step of lesson.steps.slice(0, at)) await student.solve(step);
  return student;
}

const hasPlaceholder = (step: Step): boolean =>
  printedCommands(step).some((command) => placeholdersIn(command, step).length > 0);

for (const [index, { id, lesson, step, at }] of steps.filter((one) => hasPlaceholder(one.step)).entries())
  it(`step ${id} is not solved by typing its placeholders`, sampled(index), async () => {
    const moves = movesOf(id, step, true)
      .filter(({ kind }) => kind !== "until")
      .map((move) => (move.kind === "typed" ? { ...move, line: `${move.line}\ntrue` } : move));
    const student = await studentAt(lesson, at);
    expect(await student.solve({ ...step, moves, wait: { isMost: true, seconds: 30 } })).toBe(false);
  });

/** False for a goal that a failed command also meets, because it tests only the typed text or that nothing changed. */
const needsResult = ({ condition: { left, when } }: Check): boolean =>
  when.kind !== "always" && !(left.kind === "read" && ["typed", "terminal"].includes(left.property));

it("has a goal that needs the result in every step that prints a command", () => {
  const lenient = steps.filter(
    ({ step }) =>
      step.checks.length > 0 && printedCommands(step).length > 0 && !step.checks.some(needsResult),
  );
  expect(lenient.map(({ id }) => id)).toEqual([]);
});

it("lists only steps that leave a command to the learner", () => {
  const leaving = steps.filter(
    ({ step }) => movesAsPrinted(step).length < movesAsPrinted(step, { completes: true }).length,
  );
  expect(leaving.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(COMPLETED_BY_LEARNER)));
});
