/** The chart for screen readers. */
import type { ReactNode } from "react";
import type { Curve, Span, Stretch } from "../../scene/gap/types";
import { gapWords } from "../i18n/gap";
import { exactSpanText } from "../i18n/units";
import { NUMBERS } from "./scale";

export const stretchWords = ({ key, from, to, seconds }: Stretch): readonly [long: string, short: string] =>
  gapWords().stretches[key](exactSpanText(to - from), seconds);

/** A shorter interval would show the same start and end time after rounding (µs). */
const SHORTEST = 1e5;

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
  const words = gapWords();
  const time = (at: number): string => exactSpanText(Math.max(0, at - origin));
  const during = ({ from, to }: Span, what: string): string => `${time(from)} – ${time(to)}: ${what}`;
  const notes = [
    ...stretches
      .filter(({ from, to }) => to - from >= SHORTEST)
      .map((one) => during(one, stretchWords(one)[0])),
    ...outages.map((one) => during(one, words.failedOf(one.failed, one.total))),
  ];
  return (
    <div className="sr-only">
      <table>
        <caption>{rows.length < changes ? `${name}: ${words.folded(changes)}` : name}</caption>
        <thead>
          <tr>
            {(["time", ...NUMBERS] as const).map((column) => (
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
              {NUMBERS.map((column) => (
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
