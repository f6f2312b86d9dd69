import type { BranchesView, BranchView } from "../../../worker/protocol/protocol";

/**
 * Separates the branches that several Undos in a row leave behind. Such a branch has no action of its own, and diverges
 * where the one before it does. The first of the row has all of the actions, and represents the others.
 */
export function splitUndoSteps({
  current,
  branches,
}: BranchesView): Record<"listed" | "steps", readonly BranchView[]> {
  const steps = branches.filter(({ id, name, deed, last, from }, at) => {
    const before = branches[at - 1];
    return id !== current && name === "" && !deed && last && before?.id !== current && before?.from === from;
  });
  return { listed: branches.filter((branch) => !steps.includes(branch)), steps };
}
