import { expect, it } from "vitest";
import { indexesProblem } from "../validation/job-indexes";
import { formatIndexes, parseIndexes, readIndexes } from "./job-indexes";

it.each([
  [[], ""],
  [[3], "3"],
  [[4, 3], "3,4"],
  [[1, 3, 4, 5, 9, 10], "1,3-5,9,10"],
])("round-trips %j", (indexes, text) => {
  expect(formatIndexes(indexes)).toBe(text);
  expect(parseIndexes(text, 100)).toEqual([...indexes].sort((a, b) => a - b));
});

it.each(["a", "3-1", "1,1", "2,1", "1,", "5"])("rejects %j with 5 completions", (text) => {
  expect(parseIndexes(text, 5)).toBeUndefined();
});

it.each([
  ["0,1-3, 5", 'cannot convert string to integer for index: " 5"'],
  ["0,1-3,5", 'too large index: "5"'],
  ["1-3,0", "non-increasing order, previous: 3, current: 0"],
  ["1-1", "non-increasing order, previous: 1, current: 1"],
  [
    "1--3",
    `the fragment "1--3" violates the requirement that an index interval can have at most two parts separated by '-'`,
  ],
])("reports the error in %j with 5 completions", (text, problem) =>
  expect(indexesProblem(text, 5)).toBe(problem),
);

it("drops indexes beyond completions", () => {
  expect([...readIndexes("0,2-5", 4)]).toEqual([0, 2, 3]);
});
