import type { ReactNode } from "react";
import { spanText } from "../../../i18n/text";

/** Tick positions, as fractions of a strip's length. */
const TICKS = [0, 0.2, 0.4, 0.6, 0.8, 1];

export function TimeAxis({ length }: { readonly length: number }): ReactNode {
  return (
    <span className="hours" aria-hidden>
      {TICKS.map((part) => (
        <i key={part}>{part === 0 ? "0" : spanText(part * length)}</i>
      ))}
    </span>
  );
}
