/** Mirrors the worker's history on the page, so that it outlives a crashed or unresponsive worker. */
import type { BranchesUpdate, HistoryUpdate } from "../../../worker/client/client";
import type { BranchRecord, HistoryEntry } from "../../../worker/protocol/protocol";

let known: HistoryEntry[] = [];
let branch = 0;
const otherBranches = new Map<number, Pick<BranchRecord, "entries" | "engine" | "checkpoints">>();

/** The current branch's history. */
export const knownHistory = (): readonly HistoryEntry[] => known;

/** Called on each history change with the number of entries that are still valid. */
let historyListener: (kept: number) => void = () => undefined;
export const onHistoryChanged = (listener: (kept: number) => void): void => {
  historyListener = listener;
};

export function mirrorHistory({ branch: to, kept, entries }: HistoryUpdate): void {
  if (to !== branch) {
    otherBranches.set(branch, { entries: [...known] });
    otherBranches.delete(to);
    branch = to;
  }
  known.splice(kept, Infinity, ...entries);
  historyListener(kept);
}

export function mirrorBranches({ branches, records = [] }: BranchesUpdate): void {
  for (const record of records) otherBranches.set(record.id, record);
  const existing = new Set(branches.branches.map(({ id }) => id));
  for (const id of otherBranches.keys()) if (!existing.has(id)) otherBranches.delete(id);
}

export function forgetHistory(): void {
  known = [];
  otherBranches.clear();
}

/** The records from which a worker rebuilds all branches, with `entries` as the current one's history. */
export function branchRecords(
  view: BranchesUpdate["branches"],
  entries: readonly HistoryEntry[],
): { readonly branch: number; readonly branches: readonly BranchRecord[] } {
  const branches = view.branches.map(({ id, name, to }): BranchRecord => {
    const record = id === branch ? { entries } : (otherBranches.get(id) ?? { entries: [] });
    return { id, name, time: to, ...record };
  });
  // The first worker may have failed before it reported a branch.
  if (branches.length === 0) branches.push({ id: branch, name: "", time: 0, entries: [] });
  return { branch, branches };
}
