/** A future as a strip of time: each stretch shows the worst that holds, by colour and by pattern. */
import { Flag } from "lucide-react";
import type { ReactNode } from "react";
import type { Future } from "../../futures/experiment";
import { futureWords } from "../i18n/futures";
import { momentOf, TimeLine } from "./time-line";

interface StripProps {
  readonly future: Future;
  readonly label: string;
  /** When somebody expected its end (µs). */
  readonly guess?: number | undefined;
  readonly enter: (after: number) => void;
}

export function Strip({ future, label, guess, enter }: StripProps): ReactNode {
  const { length, strip, worstAt } = future;
  const words = futureWords();
  return (
    <TimeLine
      length={length}
      label={label}
      usual={worstAt}
      tell={(time) => words.goThere(momentOf(time))}
      choose={enter}
    >
      {strip.length === 0 && <i data-fare="none" style={{ flexGrow: 1 }} />}
      {strip.map(({ from, fare }, i) => (
        <i
          key={from}
          data-fare={fare}
          style={{ flexGrow: ((strip[i + 1]?.from ?? length) - from) / length, flexBasis: 0 }}
        />
      ))}
      {guess !== undefined && (
        <span className="guess" style={{ left: `${(100 * guess) / length}%` }}>
          <Flag size={18} aria-hidden />
        </span>
      )}
    </TimeLine>
  );
}
