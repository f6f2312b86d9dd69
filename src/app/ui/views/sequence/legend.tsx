/** Legend for the arrows, shown in the top right corner if the first rows leave it free. */
import type { ReactNode } from "react";
import type { Row } from "../../../../scene/sequence/types";
import { sequenceMessages } from "../../../i18n/sequence";
import type { Layout } from "./layout";
import { rowText } from "./labels";

const KINDS = ["request", "watch", "answer", "write"] as const;
/** Legend dimensions, in em. */
const SIZE = { width: 14, line: 1.5, letter: 0.6 };

export function Legend({
  rows,
  layout,
}: {
  readonly rows: readonly Row[];
  readonly layout: Layout;
}): ReactNode {
  const kinds = KINDS.filter((kind) => kind === "request" || rows.some((row) => row.kind === kind));
  const [first] = layout.sections;
  const covered = Math.ceil((kinds.length * SIZE.line + 0.5) / layout.rowHeight);
  const reachOf = (row: Row): number => {
    const ends = [row.from, row.to].flatMap((id) => first?.columns.get(id)?.x ?? []);
    const words = rowText(row).length * SIZE.letter;
    return ends.length === 0
      ? (layout.width + layout.times + words) / 2
      : Math.max(...ends, Math.min(...ends) + words);
  };
  if (
    !first?.columns.size ||
    first.end < covered ||
    // With only a few lanes, the sample arrows could be mistaken for messages.
    rows.some((row) => row.isLost) ||
    rows.slice(0, covered).some((row) => reachOf(row) > layout.width - SIZE.width)
  )
    return null;
  return (
    <div className="seq-legend" aria-hidden>
      {kinds.map((kind) => (
        <div key={kind} data-kind={kind} data-way="right">
          <i className="seq-line" />
          {sequenceMessages().legend[kind]}
        </div>
      ))}
    </div>
  );
}
