import { clsx } from "clsx";
import type { ReactNode } from "react";
import { spanText } from "../../../i18n/text";

/** Tick positions, as fractions of a strip's length. */
const TICKS = [0, 0.2, 0.4, 0.6, 0.8, 1];

/** Centers each label on its tick, whatever its length. */
const LABEL =
  "flex w-0 justify-center whitespace-nowrap first:justify-start last:justify-end @max-[24em]:last:invisible";

export function TimeAxis({
  length,
  className,
}: {
  readonly length: number;
  readonly className?: string;
}): ReactNode {
  return (
    <span className={clsx("hours @container flex justify-between font-normal", className)} aria-hidden>
      {TICKS.map((part) => (
        <i key={part} className={clsx(LABEL, "not-italic")}>
          {part === 0 ? "0" : spanText(part * length)}
        </i>
      ))}
    </span>
  );
}
