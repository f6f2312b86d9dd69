/** Shows the current caption as the largest text on the screen, and announces it to screen readers. */
import { clsx } from "clsx";
import { Fragment, lazy, useEffect, useState } from "react";
import type { ReactNode } from "react";
import { useStore } from "zustand";
import { useShallow } from "zustand/shallow";
import { readingTime } from "../../core/components/reading-time";
import type { CaptionText } from "../../../i18n/captions";
import { isHeld, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useConcealsLinks } from "../../core/scene/concealed-links";
import { useIsOpen } from "../../core/navigation/navigation";
import { holdBeat } from "../../core/playback/time-navigation";
import type { CaptionView } from "../../../worker/protocol/protocol";
import { lengthStyle, Welcome } from "./greeting";
import { FittedLines } from "../shared/fitted-lines";
import { ShowGap } from "./show-gap";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";
import { awaitedBeat, captionTextOf, storyOf, storyTrack } from "../../core/playback/story";
import { StepDots } from "../../core/components/step-dots";
import { captionParts } from "../../core/components/caption-parts";
import { TrackedSuspense } from "../../core/components/pending-parts";

/** The caption is complete without the button, so a failed load is not reported. */
const HowButton = lazy(() =>
  import("./how-button").then(
    (loaded) => ({ default: loaded.HowButton }),
    () => ({ default: (): ReactNode => null }),
  ),
);

/** Holds a beat as long as possible while one of its terms is explained. */
const EXPLANATION_HOLD_MS = 60_000;

/** The detail of these captions says why something fails, so even a compact layout shows it. */
const NAMES_CAUSE: ReadonlySet<CaptionView["key"]> = new Set([
  "refused",
  "manifest-unsent",
  "request-forbidden",
  "pods-unplaced",
  "pods-waiting",
  "pods-rejected",
  "mount-failed",
  "claim-blocked",
  "drain-blocked",
  "master-step-failed",
  "kubelet-unreachable",
  "not-let-in",
  "not-let-out",
  "problem-remains",
]);

/** Renders the text between names. */
type TextRenderer = (words: string) => ReactNode;

/** Protects machine names from line breaks and from translation. */
const withUnbrokenNames = (words: string, format?: TextRenderer): ReactNode =>
  words.split(/(\b[a-z]+-\d+\b)/).map((part, at) =>
    at % 2 === 0 ? (
      <Fragment key={at}>{format ? format(part) : part}</Fragment>
    ) : (
      <span key={at} translate="no" className="whitespace-nowrap" aria-hidden={format && true}>
        {part}
      </span>
    ),
  );

/** A sentence with its subject marked where it occurs. */
function MarkedSentence({ format, ...caption }: CaptionText & { readonly format?: TextRenderer }): ReactNode {
  const [before, subject, after] = captionParts(caption);
  return (
    <>
      {withUnbrokenNames(before, format)}
      {subject && <em aria-hidden={format && true}>{withUnbrokenNames(subject)}</em>}
      {after && withUnbrokenNames(after, format)}
    </>
  );
}

export function Sentence({ caption }: { readonly caption: CaptionView }): ReactNode {
  return <MarkedSentence {...captionTextOf(caption)} />;
}

/** Screen readers have already announced the sentence, so only its explainable terms are exposed. */
const AriaHidden = ({ children }: { readonly children: string }): ReactNode => (
  <span aria-hidden>{children}</span>
);
const Explained = lazy(() =>
  import("../../core/glossary/glossary-text").then(
    ({ GlossaryText }) => ({ default: GlossaryText }),
    () => ({ default: AriaHidden }),
  ),
);

const READING_BAR = clsx(
  "reading invisible absolute right-0.5 bottom-0.5 h-0.75 w-[2.2em] rounded-xs bg-line",
  "bg-linear-[var(--gold),var(--gold)] bg-size-[0%_100%] bg-no-repeat",
  "data-[held=true]:visible data-[held=true]:animate-[reading_linear_forwards]",
  "motion-reduce:[animation-timing-function:steps(10)]!",
);

interface BeatProps {
  readonly beat: CaptionView;
  /** One of the caption's terms is being explained. */
  readonly isDefinitionOpen: boolean;
  readonly onDefinitionToggle: (isOpen: boolean) => void;
}

function Beat({ beat, isDefinitionOpen, onDefinitionToggle }: BeatProps): ReactNode {
  const spoken = captionTextOf(beat);
  const held = useCluster((state) => isHeld(state) && state.clock.playing);
  const ms = readingTime(spoken);
  useEffect(() => {
    if (held) holdBeat(beat.id, isDefinitionOpen ? EXPLANATION_HOLD_MS : ms);
  }, [held, beat.id, ms, isDefinitionOpen]);
  const format = (words: string, above = ""): ReactNode => (
    <TrackedSuspense fallback={<AriaHidden>{words}</AriaHidden>}>
      <Explained plain={AriaHidden} above={above} onDefinitionToggle={onDefinitionToggle}>
        {words}
      </Explained>
    </TrackedSuspense>
  );
  return (
    <>
      <FittedLines caption={spoken}>
        <p
          className="message motion-safe:transition-opacity starting:opacity-30"
          style={lengthStyle(spoken.sentence)}
        >
          <MarkedSentence {...spoken} format={format} />
        </p>
        {spoken.more !== "" && (
          <p className="more" style={lengthStyle(spoken.more)}>
            {format(spoken.more, spoken.sentence)}
          </p>
        )}
      </FittedLines>
      <TrackedSuspense fallback={null}>
        <HowButton caption={beat} />
      </TrackedSuspense>
      {"wants" in beat.values && <ShowGap />}
      <i
        className={READING_BAR}
        {...OMIT_FROM_PICTURES}
        data-held={held}
        style={{ animationDuration: `${ms}ms` }}
      />
    </>
  );
}

function StoryDots(): ReactNode {
  const position = useCluster(
    useShallow((state) => {
      const { beats, index, isOpen } = storyOf(state);
      return { count: beats.length, index, isOpen };
    }),
  );
  const isAwaited = useStore(awaitedBeat, ({ cancel }) => cancel !== null);
  if (position.count === 0) return null;
  return (
    <StepDots
      {...position}
      isAwaited={isAwaited}
      show={(index) => storyTrack().show(index)}
      onEnd={(by) => storyTrack().onEnd(by)}
      className={clsx(
        "absolute bottom-0 left-0 h-[0.34em] before:absolute before:inset-x-0 before:-top-1.5",
        "before:bottom-0 low:hidden in-[.dock-caption]:hidden",
      )}
    />
  );
}

export function Caption(): ReactNode {
  const isInLab = useIsOpen("lab");
  const now = useCluster((state) => {
    const beat = sceneOf(state)?.beat ?? null;
    // A lab's setup is not the student's story.
    return isInLab && beat && state.clock.marks.findLast(({ at }) => at <= beat.at)?.setup ? null : beat;
  });
  const turned = useCluster((state) => state.turned + state.epoch);
  // Pins the beat while a term is explained, unless the user navigates.
  const [pinned, setPinned] = useState<{ readonly beat: CaptionView; readonly turned: number } | null>(null);
  const isPinned = pinned?.turned === turned;
  const beat = isPinned ? pinned.beat : now;
  // The text depends on it.
  useConcealsLinks();
  const spoken = beat && captionTextOf(beat);
  // The tour narrates in this space.
  if (useIsOpen("tour")) return <div className="caption" />;
  return (
    <>
      <div aria-live="polite" aria-atomic="true" className="sr-only">
        {spoken && `${spoken.sentence} ${spoken.more}`}
      </div>
      <div
        className="caption"
        data-caption={beat?.key ?? ""}
        data-names-cause={(beat && NAMES_CAUSE.has(beat.key)) || undefined}
      >
        {beat ? (
          <Beat
            key={beat.id}
            beat={beat}
            isDefinitionOpen={isPinned}
            onDefinitionToggle={(isOpen) => setPinned(isOpen ? { beat, turned } : null)}
          />
        ) : (
          <Welcome />
        )}
        {beat && <StoryDots />}
      </div>
    </>
  );
}
