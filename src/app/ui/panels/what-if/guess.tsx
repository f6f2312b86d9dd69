/** Lets the user predict the recovery time before the scenarios run, then shows the actual time. */
import type { ReactNode } from "react";
import {
  REQUEST_FAILURE_KNOBS,
  AVAILABILITY_LEVELS,
  DEFAULT_SCENARIO_DURATION,
  type AvailabilitySpan,
} from "../../../../engine/scenarios/experiment";
import { attempt } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { intoView } from "../../core/hooks/into-view";
import { scenarioMessages } from "../../../i18n/scenarios";
import { exactSpanText, text } from "../../../i18n/text";
import { submitRecoveryGuess, isKnob, useScenarios, type Subject } from "../../core/session/scenarios";
import { nameOf } from "./question-picker";
import { TimeAxis } from "./time-axis";
import { formatMinutesSeconds, TimeLine } from "./time-line";

const isAboutResponses = (subject: Subject): boolean => isKnob(subject) && REQUEST_FAILURE_KNOBS.has(subject);

/** Time at which the workload recovers (µs), or undefined if it never does. */
function recoveryTime(strip: readonly AvailabilitySpan[], subject: Subject): number | undefined {
  const good = isAboutResponses(subject)
    ? AVAILABILITY_LEVELS.indexOf("fewer")
    : AVAILABILITY_LEVELS.indexOf("declared");
  const bad = strip.findLastIndex(({ fare: level }) => AVAILABILITY_LEVELS.indexOf(level) > good);
  return bad < 0 ? 0 : strip[bad + 1]?.from;
}

export function GuessPrompt(): ReactNode {
  const { subject, workload, past, variations } = useScenarios();
  const length = variations[0]?.length ?? DEFAULT_SCENARIO_DURATION;
  const words = scenarioMessages();
  const guess = (time: number | undefined): void => attempt(words.title, submitRecoveryGuess(time));
  if (past === null) return null;
  const question = (isAboutResponses(subject) ? words.guessOutage : words.guess)(nameOf(workload));
  return (
    <div className="mt-[1.5em] grid max-w-[46em] justify-items-start gap-[2em]" ref={intoView}>
      <p className="text-larger font-semibold">{question}</p>
      <TimeAxis length={length} className="-mb-[1.6em] w-full text-smaller text-mut" />
      <TimeLine
        length={length}
        label={question}
        defaultTime={length / 2}
        labelAt={(time) => words.guessHere(formatMinutesSeconds(time))}
        choose={guess}
        className="h-[2.4em] w-full"
      >
        <i data-fare="none" className="grid grow place-items-center rounded-sm not-italic">
          {text.top.guessHere}
        </i>
      </TimeLine>
      <Button onClick={() => guess(undefined)}>{words.noGuess}</Button>
    </div>
  );
}

/** Compares the guess with the result once the batch has finished. */
export function GuessResult(): ReactNode {
  const { subject, guess, results, variations, batch } = useScenarios();
  const words = scenarioMessages();
  const now = variations.find(({ isNow }) => isNow);
  const strip = results.find(({ id }) => id === now?.id && !batch.has(id))?.strip;
  if (guess === null || guess === undefined || strip === undefined || strip.length === 0) return null;
  const end = recoveryTime(strip, subject);
  const real =
    end === undefined
      ? words.never(exactSpanText(now?.length ?? DEFAULT_SCENARIO_DURATION))
      : exactSpanText(end);
  return <p className="basis-full text-mut">{words.guessed(exactSpanText(guess), real)}</p>;
}
