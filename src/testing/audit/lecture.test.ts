/** Audits each slide of the lecture: every beat, also those that the slide leaves out. */
import { expect, it } from "vitest";
import english from "../../app/lessons/lecture/en.md?raw";
import { readLecture } from "../../app/lessons/lecture/read-lecture";
import { timelineOf } from "../../app/lessons/lecture/timeline";
import { failuresOf } from "./failures";
import { line, wait } from "./scenarios/moves";

for (const slide of readLecture(english).slides)
  it(`shows a true picture on the slide ${slide.id}`, () => {
    const { entries, end } = timelineOf(slide);
    const moves = entries.flatMap(({ at, command }, index) => [
      command.type === "shell" ? line(command.line) : command,
      wait(((entries[index + 1]?.at ?? end) - at) / 1e6),
    ]);
    expect(failuresOf({ id: slide.id, config: slide.cluster, moves })).toBe("");
  });
