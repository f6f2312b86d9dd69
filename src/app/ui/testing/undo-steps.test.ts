import { expect, it } from "vitest";
import { Branches, type BranchState } from "../../worker/host/branches";
import { splitUndoSteps } from "../panels/timeline/undo-steps";

const ENTRIES = [1, 2, 3].map((n) => ({
  at: 10 * n,
  command: { type: "power-off", host: `worker-${n}` } as const,
}));
const run = (actions: number, time: number): BranchState => ({ time, entries: ENTRIES.slice(0, actions) });

function listedIds(branches: Branches, current: BranchState): readonly number[] {
  branches.prune(current);
  return splitUndoSteps(branches.view(current)).listed.map(({ id }) => id);
}

it("lists one branch for three Undos in a row, and keeps the others", () => {
  const branches = new Branches();
  for (const actions of [3, 2, 1]) branches.leave(run(actions, 10 * actions + 15));
  expect(listedIds(branches, run(0, 12))).toEqual([1, 4]);
  expect(branches.others).toHaveLength(3);
  branches.rename(2, "two down");
  expect(listedIds(branches, run(0, 12))).toEqual([1, 2, 4]);
});

it("lists the run that a later action was added to", () => {
  const branches = new Branches();
  branches.leave(run(1, 60));
  expect(listedIds(branches, run(2, 30))).toEqual([1, 2]);
});
