/** The bar above a moment, with the buttons that step, reset and leave. A slide draws the title itself. */
import { ChevronLeft, ChevronRight, Maximize, RotateCcw } from "lucide-react";
import { useEffect, type ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { labelWithKey } from "../../core/actions/keys";
import { fullScreenAction } from "../../core/actions/present";
import { perform } from "../../core/actions/registry";
import { attempt } from "../../core/actions/requests";
import { Bar } from "../../core/components/bar";
import { Button } from "../../core/components/button";
import { SlideFilesButton } from "../../core/slide-files/slide-files-button";
import { step } from "../../core/playback/tracks";
import { openLayer, useIsOpen } from "../../core/navigation/navigation";
import { useCluster } from "../../core/scene/cluster-store";
import { useSlide } from "../../core/session/slide";
import { useUi } from "../../core/settings/ui-store";
import { goBy, leaveDeck, resetMoment } from "./presentation";
import { usePresentation } from "./presentation-store";
import { SlideNumberEntry } from "./slide-number-entry";
import { SlideOverview } from "./slide-overview";
import { useControlsOnActivity } from "./use-controls";
import { startVoting } from "./voting";
import { text } from "../../../i18n/text";

/** @param children further buttons for the slide */
export function DeckBar({ children }: { readonly children?: ReactNode }): ReactNode {
  const words = deckMessages();
  const { shown, deck, isNextReady, isSwitching } = usePresentation();
  const { slides } = deck;
  // A seek has a notice of its own.
  const isSeeking = useCluster(
    ({ pinned, seekProgress }) => pinned?.cluster === "seeking" || seekProgress !== null,
  );
  const showsOverview = useIsOpen("overview");
  const slide = useSlide((state) => state.slide);
  const present = useUi((state) => state.present);
  useControlsOnActivity();
  useEffect(() => (present ? startVoting() : undefined), [present]);
  if (!shown) return null;
  const index = slides.findIndex(({ id }) => id === shown.id);
  const { title } = shown;
  const isLast = index === slides.length - 1;
  // While presenting, the arrows act like a clicker. While editing, they go from moment to moment.
  const { previous, next } = present ? words.slide : words;
  const move = (by: 1 | -1): void => void (present ? step(by) : goBy(by));
  return (
    <Bar
      as="nav"
      className={present ? "" : "border-b border-line py-1 max-sm:flex-wrap"}
      aria-label={words.title}
      data-moment={index}
      data-slide-step={slide?.step}
      data-next-ready={isNextReady || undefined}
      data-end={slide?.isEnd === true || undefined}
    >
      <h2
        className={present ? "sr-only" : "min-w-0 flex-auto truncate text-larger font-semibold"}
        aria-live="polite"
        aria-atomic
        title={title}
      >
        <span className="mr-[0.5em] font-normal text-mut">{words.position(index + 1, slides.length)}</span>{" "}
        {title}
      </h2>
      <div className="flex flex-none items-center gap-1" data-slide-controls>
        <Button icon label={previous} aria-disabled={!present && index <= 0} onClick={() => move(-1)}>
          <ChevronLeft size="1.2em" />
        </Button>
        <Button icon label={next} aria-disabled={!present && isLast} onClick={() => move(1)}>
          <ChevronRight size="1.2em" />
        </Button>
        {present && document.fullscreenEnabled && (
          <Button
            icon
            className="phone:hidden [:fullscreen_&]:hidden"
            label={labelWithKey(text.top.fullScreen, fullScreenAction.id)}
            onClick={() => perform(fullScreenAction)}
          >
            <Maximize size="1em" />
          </Button>
        )}
        {children}
        <Button title={words.resetHint} onClick={() => attempt(words.reset, resetMoment())}>
          <RotateCcw size="1em" aria-hidden />
          <span className="max-xl:sr-only">{words.reset}</span>
        </Button>
        {present && <SlideFilesButton open={async () => (await import("./slide-files")).openSlideFiles()} />}
        <Button className="phone:hidden" onClick={() => openLayer({ name: "export" })}>
          {text.top.export}…
        </Button>
        <Button title={words.leaveHint} onClick={() => attempt(words.leave, leaveDeck())}>
          {words.leave}
        </Button>
      </div>
      {isSwitching && !isSeeking && (
        <span className="loading flex-none" role="progressbar" aria-label={words.opening} />
      )}
      {present && <SlideNumberEntry />}
      {showsOverview && <SlideOverview />}
    </Bar>
  );
}
