/** Damages valid decks at random. The parser must report errors, and never throw or lose a line. */
import { expect } from "vitest";
import { fc } from "../../../testing/harness/property";
import { itSampled } from "../../../testing/harness/soak";
import { problemText } from "../../i18n/format-problems";
import { rowsOf } from "../../lessons/format/normalize";
import lecture from "../../lessons/units/1-architecture/lecture/en.md?raw";
import { parseDeck } from "../teach/deck/deck-list";
import example from "../../lessons/deck/testdata/self-healing.txt?raw";
import { BLOCKS, HEAD_LINES, INSTANTS, STEP_OPTIONS } from "../../lessons/deck/vocabulary";

const piece = fc.oneof(
  fc.constantFrom(
    "\n",
    "\r",
    "\t",
    "`",
    "```",
    "~~~\n",
    "\n## ",
    "\n---\n",
    "\n- ",
    "\n  $ ",
    "{",
    "\\",
    "[x]",
    "=",
    "__proto__",
  ),
  fc.constantFrom(
    ...BLOCKS.map((name) => `\n\`\`\`${name}\n`),
    ...HEAD_LINES.map((name) => `\n\n${name}: `),
    ...INSTANTS.map((name) => `\n- ${name} `),
    ...STEP_OPTIONS.map((name) => ` ${name}=`),
  ),
  fc.string({ unit: "binary", maxLength: 8 }),
);
const damage = fc.array(fc.tuple(fc.nat(), fc.nat(40), piece), { minLength: 1, maxLength: 12 });

itSampled([200], [20_000])("reads %i decks after random damage", async (numRuns) => {
  await fc.assert(
    fc.property(fc.constantFrom(example, lecture.slice(0, 12_000)), damage, (source, changes) => {
      const file = changes.reduce((text, [place, cut, added]) => {
        const at = place % (text.length + 1);
        return text.slice(0, at) + added + text.slice(at + cut);
      }, source);
      const { length } = rowsOf(file);
      const { slides, problems } = parseDeck(file);
      for (const problem of [...problems, ...slides.flatMap((slide) => slide.problems)]) {
        expect(problem.line).toSatisfy((line: number) => line >= 1 && line <= length + 1);
        expect(problemText(problem)).not.toMatch(/undefined|NaN/);
      }
      expect(slides.map(({ lines }) => lines.last + 1)).toEqual(
        slides.map((_slide, i) => slides[i + 1]?.lines.first ?? length + 1),
      );
    }),
    { numRuns },
  );
});
