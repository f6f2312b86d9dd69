import { expect, it } from "vitest";
import type { ClassEntry } from "./entry";
import { splitClassEntry } from "./split-entry";

const history = (kept: number, lengths: readonly number[]): Extract<ClassEntry, { t: "history" }> => ({
  t: "history",
  kept,
  entries: lengths.map((length) => ({ at: 0, command: "x".repeat(length) })) as never,
});

it("splits a long history into consecutive chunks", () => {
  const entry = history(3, [10, 200_000, 200_000, 10, 900_000, 10]);
  const pieces = splitClassEntry(entry) as (typeof entry)[];
  expect(pieces.map(({ kept, entries }) => [kept, entries.length])).toEqual([
    [3, 2],
    [5, 2],
    [7, 1],
    [8, 1],
  ]);
  expect(pieces.flatMap(({ entries }) => entries)).toEqual(entry.entries);
});

it.each([history(3, []), history(0, [5, 5]), { t: "begin" } as ClassEntry])(
  "leaves other entries unchanged",
  (entry) => {
    expect(splitClassEntry(entry)).toEqual([entry]);
  },
);
