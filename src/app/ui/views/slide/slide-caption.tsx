/** The text below a slide's picture: the caption or a question, and the step's position. */
import { Check, Clock } from "lucide-react";
import type { ReactNode } from "react";
import { useStore } from "zustand";
import type { CaptionText } from "../../../i18n/captions";
import { deckMessages } from "../../../i18n/deck";
import { withShortNames } from "../../../i18n/short-names";
import { text } from "../../../i18n/text";
import { spanText, withUnbrokenUnits } from "../../../i18n/units";
import { CaptionLines } from "../../core/components/caption-lines";
import { captionTextOf } from "../../core/playback/story";
import { trackStore, type Track } from "../../core/playback/tracks";
import { useBoard } from "../../core/session/board";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useNavigation } from "../../core/navigation/navigation";
import type { Slide } from "../../core/session/slide";
import { useFittedText } from "./use-fitted-text";

type Question = NonNullable<Slide["question"]>;

/** Shorter gaps between two steps are not mentioned (virtual µs). */
const MIN_ELAPSED = 10_000_000;
/** A longer list shows the dots around the current one. */
const MAX_DOTS = 16;

const NO_CAPTION: CaptionText = { subject: "", sentence: "", more: "" };

const captionOf = (track: Track | undefined): CaptionText | undefined =>
  track?.steps[track.index]?.caption ?? track?.idleCaption;

/** The track of an inside view, a tour or Sequence, if it has a caption. */
function useViewTrack(): Track | undefined {
  // Subscribe, since Sequence's track reads the row when it is called.
  useNavigation(({ diagram }) => diagram.row);
  const { stations, tour, rows } = useStore(trackStore);
  return [stations?.(), tour?.(), rows?.()].find(captionOf);
}

function useCaption({ caption, question }: Slide, track: Track | undefined): CaptionText {
  const beat = useCluster((state) => sceneOf(state)?.beat);
  const short = withShortNames(useCluster((state) => state.config));
  if (question?.state === "asked") return { ...NO_CAPTION, sentence: question.text };
  const { subject, sentence, more } =
    caption ?? captionOf(track) ?? (beat ? captionTextOf(beat) : NO_CAPTION);
  const format = (part: string): string => withUnbrokenUnits(short(part));
  return { subject: format(subject), sentence: format(sentence), more: format(more) };
}

interface AnswerProps {
  readonly question: Question;
  readonly index: number;
}

function Answer({ question: { answers, right, state }, index }: AnswerProps): ReactNode {
  const votes = useBoard(({ tally }) => tally?.[index]);
  const words = deckMessages().slide;
  const isRight = state === "answered" && index === right;
  return (
    <li data-slide-answer={index} data-right={isRight || undefined}>
      {isRight && <Check size="1.1em" strokeWidth={3} role="img" aria-label={words.right} />}
      <b>{String.fromCodePoint(0x41 + index)}</b> {answers[index]}{" "}
      {votes !== undefined && <small data-votes={votes}>{words.votes(votes)}</small>}
    </li>
  );
}

function Dots({ index, count }: Readonly<Record<"index" | "count", number>>): ReactNode {
  if (count < 2 || index < 0) return null;
  const first = Math.max(0, Math.min(index - MAX_DOTS / 2, count - MAX_DOTS));
  return (
    <span className="slide-dots" role="img" aria-label={text.story.position(index + 1, count, false)}>
      {Array.from({ length: Math.min(count, MAX_DOTS) }, (_, at) => (
        <i key={at} data-reached={first + at <= index} />
      ))}
    </span>
  );
}

export function SlideCaption({ slide }: { readonly slide: Slide }): ReactNode {
  const { question, step, stepCount, elapsed = 0 } = slide;
  const track = useViewTrack();
  const caption = useCaption(slide, track);
  const tally = useBoard((state) => state.tally);
  const box = useFittedText(JSON.stringify([caption, question, tally]));
  return (
    <>
      <div className="slide-text" aria-live="polite" aria-atomic>
        {elapsed >= MIN_ELAPSED && (
          <p className="slide-elapsed" data-slide-elapsed>
            <Clock size="1em" aria-hidden />
            {deckMessages().slide.later(spanText(elapsed))}
          </p>
        )}
        <div ref={box} data-slide-caption data-question-state={question?.state}>
          <CaptionLines {...caption} />
          {question && question.state !== "playing" && (
            <ol className="slide-answers">
              {question.answers.map((_, index) => (
                <Answer key={index} question={question} index={index} />
              ))}
            </ol>
          )}
        </div>
      </div>
      {track && stepCount < 2 ? (
        <Dots index={track.index} count={track.steps.length} />
      ) : (
        <Dots index={step} count={stepCount} />
      )}
    </>
  );
}
