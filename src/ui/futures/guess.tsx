/** Lets the user predict the recovery time before the scenarios run, then shows the actual time. */
import type { ReactNode } from "react";
import {
  REQUEST_FAILURE_KNOBS,
  AVAILABILITY_LEVELS,
  DEFAULT_SCENARIO_DURATION,
  type AvailabilitySpan,
} from "../../futures/experiment";
import { attempt } from "../actions/requests";
import { Button } from "../components/button";
import { intoView } from "../hooks/into-view";
import { futureWords } from "../i18n/futures";
import { exactSpanText, text } from "../i18n/text";
import { guessEnd, isKnob, useFutures, type Subject } from "../store/futures";
import { nameOf } from "./asked";
import { Hours } from "./hours";
import { momentOf, TimeLine } from "./time-line";

const isAboutAnswers = (subject: Subject): boolean => isKnob(subject) && REQUEST_FAILURE_KNOBS.has(subject);

/** Time at which the workload recovers (µs), or undefined if it never does. */
function endOf(strip: readonly AvailabilitySpan[], subject: Subject): number | undefined {
  const good = isAboutAnswers(subject)
    ? AVAILABILITY_LEVELS.indexOf("fewer")
    : AVAILABILITY_LEVELS.indexOf("declared");
  const bad = strip.findLastIndex(({ fare }) => AVAILABILITY_LEVELS.indexOf(fare) > good);
  return bad < 0 ? 0 : strip[bad + 1]?.from;
}

export function Guess(): ReactNode {
  const { subject, workload, past, variations } = useFutures();
  const length = variations[0]?.length ?? DEFAULT_SCENARIO_DURATION;
  const words = futureWords();
  const guess = (time: number | undefined): void => attempt(words.title, guessEnd(time));
  if (past === null) return null;
  const question = (isAboutAnswers(subject) ? words.guessAnswers : words.guess)(nameOf(workload));
  return (
    <div className="ask-guess" ref={intoView}>
      <p>{question}</p>
      <Hours length={length} />
      <TimeLine
        length={length}
        label={question}
        usual={length / 2}
        tell={(time) => words.guessHere(momentOf(time))}
        choose={guess}
      >
        <i data-fare="none" className="grid place-items-center not-italic" style={{ flexGrow: 1 }}>
          {text.top.guessHere}
        </i>
      </TimeLine>
      <Button onClick={() => guess(undefined)}>{words.noGuess}</Button>
    </div>
  );
}

/** Compares the guess with the result once the batch has finished. */
export function Guessed(): ReactNode {
  const { subject, guess, futures, variations, batch } = useFutures();
  const words = futureWords();
  const now = variations.find(({ isNow }) => isNow);
  const strip = futures.find(({ id }) => id === now?.id && !batch.has(id))?.strip;
  if (guess === null || guess === undefined || strip === undefined || strip.length === 0) return null;
  const end = endOf(strip, subject);
  const real =
    end === undefined
      ? words.never(exactSpanText(now?.length ?? DEFAULT_SCENARIO_DURATION))
      : exactSpanText(end);
  return <p className="from">{words.guessed(exactSpanText(guess), real)}</p>;
}
