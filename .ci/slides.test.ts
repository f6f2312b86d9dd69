import path from "node:path";
import { expect, it } from "vitest";
import { readArguments } from "./slides.mjs";

it("reads lectures, ranges of slides, deck files and languages", () => {
  const { runs } = readArguments(["storage:3,7-9", "README.md", "--lang", "en,de"], process.cwd());
  expect(runs.map(({ deck, language, slides }) => [deck, language, slides])).toEqual([
    ["storage", "en", [3, 7, 8, 9]],
    ["storage", "de", [3, 7, 8, 9]],
    [path.resolve("README.md"), "en", undefined],
    [path.resolve("README.md"), "de", undefined],
  ]);
});

it.each([
  [[], "Name a lecture"],
  [["storgae"], "neither a lecture nor a file"],
  [["storage:9-7"], "not a range"],
  [["storage:0"], "not a range"],
  [["storage", "--lang", "fr"], "--lang takes"],
])("refuses %j", (args, message) => {
  expect(() => readArguments(args, process.cwd())).toThrow(message);
});
