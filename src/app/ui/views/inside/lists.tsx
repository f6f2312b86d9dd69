/** List components shared by the inside views. */
import type { ReactNode } from "react";
import type { InsideView } from "../../../../scene/inside/types";
import { Button, SelectButton } from "../../core/components/button";
import { insideMessages } from "../../../i18n/inside";
import { clockText } from "../../../i18n/text";
import { currentScene } from "../../core/scene/cluster-store";
import { lookInside } from "../../core/navigation/inside";
import { getLayer } from "../../core/navigation/navigation";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";
import { useShowsDetails } from "./station";

/** Formats a time like the clock below the stage. */
export function timeText(at: number): string {
  const since = at - (currentScene()?.openedAt ?? 0);
  return since < 0 ? insideMessages().frame.atStart : clockText(since);
}

/** Shows a round of the open component, by default that of the last action. */
export const showRound = ({ component, host, loop }: InsideView, round?: number): void =>
  lookInside({ component, host, loop, round, detail: getLayer("inside")?.place?.detail });

/** The first items of a list, and how many more there are. */
export function TruncatedList({
  max,
  total,
  children,
}: {
  readonly max: number;
  readonly total?: number;
  readonly children: readonly ReactNode[];
}): ReactNode {
  const more = (total ?? children.length) - Math.min(max, children.length);
  return (
    <>
      {children.slice(0, max)}
      {more > 0 && <small>{insideMessages().frame.more(more)}</small>}
    </>
  );
}

const MAX_SQUARES = 24;

/** A count of pods or addresses, as squares. */
export function Squares({
  count,
  lookOf,
}: {
  readonly count: number;
  readonly lookOf: (at: number) => "wanted" | "ready" | "unready" | "missing" | "surplus";
}): ReactNode {
  return (
    <div className="tally" data-many={count > 5} aria-hidden>
      <TruncatedList max={MAX_SQUARES} total={count}>
        {Array.from({ length: Math.min(count, MAX_SQUARES) }, (_, at) => (
          <i key={at} data-tally={lookOf(at)} />
        ))}
      </TruncatedList>
    </div>
  );
}

interface RoundChipsProps {
  readonly view: InsideView;
  readonly title: string;
  /** The selectable rounds, oldest first. */
  readonly rounds: readonly { readonly id: number; readonly at: number; readonly label: string }[];
  readonly maxChips?: number;
  /** A trailing button, which also remains without the details. */
  readonly children?: ReactNode;
}

/** Round picker: chips for the current round and its neighbours, and a dropdown of all rounds. */
export function RoundChips({ view, title, rounds, maxChips = 3, children }: RoundChipsProps): ReactNode {
  const shown = view.round?.id;
  const at = rounds.findIndex(({ id }) => id === shown);
  const from = Math.max(0, Math.min(rounds.length - maxChips, at < 0 ? Infinity : at - 1));
  if (!useShowsDetails())
    return (
      <div className="chips round-chips" {...OMIT_FROM_PICTURES}>
        {children}
      </div>
    );
  return (
    <div className="chips round-chips" {...OMIT_FROM_PICTURES} role="group" aria-label={title}>
      <small>{title}</small>
      {rounds.slice(from, from + maxChips).map(({ id, at: time, label }) => (
        <Button
          key={id}
          aria-pressed={id === shown}
          data-round={id}
          title={label}
          onClick={() => showRound(view, id)}
        >
          <span>
            {timeText(time)} · {label}
          </span>
        </Button>
      ))}
      {rounds.length > maxChips && (
        <SelectButton
          aria-label={title}
          value=""
          onChange={({ target }) => showRound(view, Number(target.value))}
        >
          <option value="" hidden>
            {insideMessages().frame.more(rounds.length - maxChips)}
          </option>
          {rounds.toReversed().map(({ id, at: time, label }) => (
            <option key={id} value={id}>
              {timeText(time)} · {label}
            </option>
          ))}
        </SelectButton>
      )}
      {children}
    </div>
  );
}
