/** The chart for screen readers. */
import type { ReactNode } from "react";
import type { Curve, Span, Stretch } from "../../../../scene/gap/types";
import { gapMessages } from "../../../i18n/gap";
import { exactSpanText } from "../../../i18n/units";
import { SERIES } from "./scale";

export const intervalLabels = ({ key, from, to, seconds }: Stretch): readonly [long: string, short: string] =>
  gapMessages().stretches[key](exactSpanText(to - from), seconds);

/** A shorter interval would show the same start and end time after rounding (µs). */
const MIN_INTERVAL = 1e5;

interface GapTableProps {
  readonly name: string;
  readonly curve: Curve;
  readonly origin: number;
  readonly stretches: readonly Stretch[];
}

export function GapTable({
  name,
  curve: { rows, changes, outages },
  origin,
  stretches,
}: GapTableProps): ReactNode {
  const words = gapMessages();
  const time = (at: number): string => exactSpanText(Math.max(0, at - origin));
  const during = ({ from, to }: Span, what: string): string => `${time(from)} – ${time(to)}: ${what}`;
  const notes = [
    ...stretches
      .filter(({ from, to }) => to - from >= MIN_INTERVAL)
      .map((one) => during(one, intervalLabels(one)[0])),
    ...outages.map((one) => during(one, words.failedOf(one.failed, one.total))),
  ];
  return (
    <div className="sr-only">
      <table>
        <caption>{rows.length < changes ? `${name}: ${words.folded(changes)}` : name}</caption>
        <thead>
          <tr>
            {(["time", ...SERIES] as const).map((column) => (
              <th key={column} scope="col">
                {words[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr key={i}>
              <th scope="row">{time(row.at)}</th>
              {SERIES.map((column) => (
                <td key={column}>{row[column]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {notes.map((note, i) => (
        <p key={i}>{note}</p>
      ))}
    </div>
  );
}
