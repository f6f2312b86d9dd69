/** Compares a node's rules with those of the step before. */
import { compareText } from "../../../../../shared/text/compare";
import type { NodeAddresses, RuleGroup, RuleRow } from "../../../../worker/protocol/protocol";
import type { Change } from "../../shared/kit/changes";

export interface ComparedRow extends RuleRow {
  readonly change?: Exclude<Change, "changed"> | undefined;
  /** Its share or its state differs. */
  readonly isChanged?: boolean;
}

const isWritten = ({ state }: RuleRow): boolean => state !== "missing";

/** The group's rows, and those that the step removed. A row that was or is only counted is neither new nor gone. */
export function comparedRows(group: RuleGroup, before: NodeAddresses | undefined): readonly ComparedRow[] {
  if (!before?.isExpanded || before.table === "unknown") return group.rows;
  const was = before.groups.find(({ addresses }) => addresses.some((one) => group.addresses.includes(one)));
  const wasComplete = (was?.omittedRows ?? before.omittedAddresses) === 0;
  const rows = group.rows.map((row): ComparedRow => {
    const old = was?.rows.find(({ target }) => target === row.target);
    if (!old && !wasComplete) return row;
    if (isWritten(row) && !(old && isWritten(old))) return { ...row, change: "new" };
    const hasOtherShare = row.state === "current" && was?.endpointCount !== group.endpointCount;
    return { ...row, isChanged: old?.state !== row.state || hasOtherShare };
  });
  const gone = (group.omittedRows === 0 && was ? was.rows : [])
    .filter((old) => isWritten(old) && !rows.some(({ target }) => target === old.target))
    .map((old): ComparedRow => ({ ...old, change: "gone" }));
  return [...rows, ...gone].toSorted(
    (a, b) => Number(isWritten(b)) - Number(isWritten(a)) || compareText(a.target, b.target),
  );
}
