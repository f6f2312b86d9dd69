/** Timeline of a scenario. Each segment shows its worst availability by colour and pattern. */
import { clsx } from "clsx";
import { Flag } from "lucide-react";
import type { ReactNode } from "react";
import {
  DEFAULT_SCENARIO_DURATION,
  type ScenarioResult,
  type Scenario,
} from "../../../../engine/scenarios/experiment";
import { scenarioMessages } from "../../../i18n/scenarios";
import { useProgress } from "../../core/session/scenarios";
import { formatMinutesSeconds, TimeLine } from "./time-line";

function Segments({ strip, length }: Pick<ScenarioResult, "strip" | "length">): ReactNode {
  if (strip.length === 0) return <i data-fare="none" className="grow rounded-sm" />;
  return strip.map(({ from, fare: level }, i) => (
    <i
      key={from}
      data-fare={level}
      className="first:rounded-l-sm last-of-type:rounded-r-sm"
      style={{ flexGrow: ((strip[i + 1]?.from ?? length) - from) / length, flexBasis: 0 }}
    />
  ));
}

interface Sized {
  /** Sets the height. */
  readonly className: string;
}

/** Partial timeline of a running scenario, which cannot be opened yet. */
export function GrowingStrip({ variation, className }: Sized & { readonly variation: Scenario }): ReactNode {
  const { id, length = DEFAULT_SCENARIO_DURATION } = variation;
  const progress = useProgress((all) => all[id]);
  const left = 1 - (progress?.lived ?? 0) / length;
  return (
    <div className={clsx("overflow-hidden rounded-sm", className)} data-fare="none" aria-hidden>
      <div
        className="flex h-full duration-100 ease-linear motion-safe:transition-[clip-path]"
        style={{ clipPath: `inset(0 ${100 * left}% 0 0)` }}
      >
        {progress && <Segments strip={progress.strip} length={length} />}
      </div>
    </div>
  );
}

interface StripProps extends Sized {
  readonly result: ScenarioResult;
  readonly label: string;
  /** The recovery time that the user predicted (µs). */
  readonly guess?: number | undefined;
  readonly enter: (after: number) => void;
}

export function Strip({ result, label, guess, enter, className }: StripProps): ReactNode {
  const { length, strip, worstAt } = result;
  const words = scenarioMessages();
  return (
    <TimeLine
      length={length}
      label={label}
      defaultTime={worstAt}
      labelAt={(time) => words.goThere(formatMinutesSeconds(time))}
      choose={enter}
      className={className}
    >
      <Segments strip={strip} length={length} />
      {guess !== undefined && (
        <span
          className="pointer-events-none absolute bottom-1/2 -ml-0.75 text-ink max-[700px]:bottom-0"
          style={{ left: `${(100 * guess) / length}%` }}
        >
          <Flag size="1.5em" className="fill-gold" aria-hidden />
        </span>
      )}
    </TimeLine>
  );
}
