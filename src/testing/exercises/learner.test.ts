import { expect, it } from "vitest";
import { ClusterHarness } from "../harness/cluster-harness";
import { readExercises } from "./exercise";
import { Learner } from "./learner";

const learner = new Learner(new ClusterHarness({ masters: 1, workers: 1, workload: "none" }).cluster);

const run = (steps: string): void => learner.do(readExercises(`== Title\n${steps}`)[0]!);

it.each(["$ echo a\na", "$ echo a; false\na\nexit: 1", "$ false\nexit: 1", "$ sleep 100\n^C"])(
  "accepts %j",
  (steps) => {
    expect(() => run(steps)).not.toThrow();
  },
);

it.each([
  ["$ false", "exit code 1, expected 0"],
  ["$ echo a; false\na", "exit code 1, expected 0"],
  ["? echo a; false\na", "exit code 1, expected 0"],
  ["$ echo a\na\nexit: 1", "exit code 0, expected 1"],
  ["$ echo a; (exit 130)\na", "exit code 130, expected 0"],
  ["$ echo a; false\nb\nexit: 1", 'no line "b"'],
])("rejects %j with: %s", (steps, message) => {
  expect(() => run(steps)).toThrow(message);
});
