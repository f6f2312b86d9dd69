/** Timeline of a scenario. Each segment shows its worst availability by colour and pattern. */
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
  if (strip.length === 0) return <i data-fare="none" style={{ flexGrow: 1 }} />;
  return strip.map(({ from, fare: level }, i) => (
    <i
      key={from}
      data-fare={level}
      style={{ flexGrow: ((strip[i + 1]?.from ?? length) - from) / length, flexBasis: 0 }}
    />
  ));
}

/** Partial timeline of a running scenario, which cannot be opened yet. */
export function GrowingStrip({ variation }: { readonly variation: Scenario }): ReactNode {
  const { id, length = DEFAULT_SCENARIO_DURATION } = variation;
  const progress = useProgress((all) => all[id]);
  const left = 1 - (progress?.lived ?? 0) / length;
  return (
    <div className="coming" data-fare="none" aria-hidden>
      <div style={{ clipPath: `inset(0 ${100 * left}% 0 0)` }}>
        {progress && <Segments strip={progress.strip} length={length} />}
      </div>
    </div>
  );
}

interface StripProps {
  readonly result: ScenarioResult;
  readonly label: string;
  /** The recovery time that the user predicted (µs). */
  readonly guess?: number | undefined;
  readonly enter: (after: number) => void;
}

export function Strip({ result, label, guess, enter }: StripProps): ReactNode {
  const { length, strip, worstAt } = result;
  const words = scenarioMessages();
  return (
    <TimeLine
      length={length}
      label={label}
      defaultTime={worstAt}
      labelAt={(time) => words.goThere(formatMinutesSeconds(time))}
      choose={enter}
    >
      <Segments strip={strip} length={length} />
      {guess !== undefined && (
        <span className="guess" style={{ left: `${(100 * guess) / length}%` }}>
          <Flag size={18} aria-hidden />
        </span>
      )}
    </TimeLine>
  );
}
