/** One row: an arrow, a note or a wait. */
import { memo, type ReactNode } from "react";
import type { Row } from "../../../../scene/sequence/types";
import { styleVars } from "../../core/components/style-vars";
import { sequenceMessages } from "../../../i18n/sequence";
import type { Section } from "./layout";
import { fullName, rowText } from "./labels";

/** Distance by which a lost message stops short of its receiver, in em. */
const LOST_GAP = 1.6;

/** `lit`: the story's caption refers to this row, and the user is not stepping through rows. */
export type RowState = "past" | "current" | "lit" | "ahead";

interface RowProps {
  readonly row: Row;
  readonly index: number;
  readonly count: number;
  readonly section: Section;
  /** Empty if the row shows no timestamp. */
  readonly time: string;
  readonly state: RowState;
  readonly isSelected: boolean;
  readonly isTabStop: boolean;
  readonly onOpen: (index: number) => void;
}

export const SequenceRow = memo(function SequenceRow(props: RowProps): ReactNode {
  const { row, index, count, section, time, state, isSelected, isTabStop, onOpen } = props;
  const words = sequenceMessages();
  const [from, to] = [section.columns.get(row.from), section.columns.get(row.to)];
  const [start, goal] = [from?.x ?? 0, to?.x ?? 0];
  const way = goal > start ? "right" : "left";
  // A message from a process to itself starts just beside its lane.
  const ends = [
    start === goal ? start + LOST_GAP : start,
    goal - (row.isLost ? Math.sign(goal - start) * LOST_GAP : 0),
  ];
  const place = { "--at": index - section.start, "--left": Math.min(...ends), "--right": Math.max(...ends) };
  const text = rowText(row);
  return (
    <li aria-posinset={index + 1} aria-setsize={count} style={styleVars(place)}>
      <button
        type="button"
        className="seq-row"
        data-row={index}
        data-kind={row.kind}
        data-label={row.label.key}
        data-arrow={from && row.kind}
        data-way={from && way}
        data-lost={row.isLost || undefined}
        data-about={row.about.join(" ")}
        data-about-selected={isSelected || undefined}
        data-step={state}
        aria-current={state === "current" ? "step" : undefined}
        tabIndex={isTabStop ? 0 : -1}
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => onOpen(index)}
      >
        <span className="seq-time">{time}</span>
        {from && to && (
          <span className="sr-only">{` ${words.fromTo(fullName(from.lane), fullName(to.lane))}: `}</span>
        )}
        <span className="seq-label">
          <span title={text}>{text}</span>
        </span>
        {from && <i className="seq-line" />}
        {row.isLost && <span className="sr-only">, {words.lost}</span>}
      </button>
    </li>
  );
});
