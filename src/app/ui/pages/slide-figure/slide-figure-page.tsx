/** A slide with a figure's controls. */
import { clsx } from "clsx";
import { ChevronLeft, ChevronRight, RotateCcw } from "lucide-react";
import type { ReactNode } from "react";
import { figureMessages } from "../../../i18n/figure";
import { Button } from "../../core/components/button";
import { LazyBoundary } from "../../core/components/lazy-boundary";
import { Loading } from "../../core/components/loading";
import type { Figure } from "../../core/navigation/figure-address";
import { useSlide, type Slide } from "../../core/session/slide";
import { SlideScreen } from "../../views/current-view/current-view";
import { FigureFrame, MoveButtons, OpenLink, PauseButton } from "../figure/figure-parts";
import { useFigure } from "../figure/figure-store";
import { stopOnMissingPart } from "../figure/lifecycle";
import { appAddress, continuedAddress } from "../figure/open";
import { pressButton } from "./experiment";
import { replay, stepBy } from "./player";
import { choiceMade, useSlideFigure } from "./slide-figure-store";

interface FigureProps {
  readonly figure: Figure;
}

function lectureAddress(figure: Figure, slide: Slide | null): string {
  const address = new URL(appAddress(figure));
  const place = slide
    ? `&slide=${slide.index + 1}&step=${slide.step + 1}`
    : `&slide=${encodeURIComponent(figure.lecture?.slide ?? "1")}`;
  const name = figure.lecture?.name;
  address.search = `lecture${name ? `=${encodeURIComponent(name)}` : ""}${place}${address.search.replace("?", "&")}`;
  return address.href;
}

function StepButtons({ step, stepCount, isInterrupted }: Slide): ReactNode {
  const { previous, next } = figureMessages();
  const isAtEnd = step === stepCount - 1 && !isInterrupted;
  return (
    <>
      <Button
        label={previous}
        data-action="previous"
        aria-disabled={step === 0 && !isInterrupted}
        onClick={() => stepBy(-1)}
      >
        <ChevronLeft aria-hidden /> <span className="max-sm:hidden">{previous}</span>
      </Button>
      <Button
        tone={isAtEnd ? "normal" : "primary"}
        data-action="next"
        aria-disabled={isAtEnd}
        onClick={() => stepBy(1)}
      >
        <span>{next}</span> <ChevronRight aria-hidden />
      </Button>
    </>
  );
}

function Controls({ figure }: FigureProps): ReactNode {
  const isStopped = useFigure(({ phase }) => phase === "stopped");
  const slide = useSlide((state) => (isStopped ? null : state.slide));
  const buttons = useSlideFigure((state) => state.buttons);
  const hasSteps = slide !== null && slide.stepCount > 1;
  const hasButtons = slide !== null && buttons.length > 0;
  const isBare = figure.lecture?.isBare === true;
  return (
    <div className={clsx("figure-controls flex-wrap px-3! pt-1!", !isBare && "md:px-[3.75%]!")}>
      {hasSteps && <StepButtons {...slide} />}
      {(hasSteps || hasButtons) && (
        <Button tone="plain" data-action="replay" onClick={replay}>
          <RotateCcw aria-hidden /> <span>{figureMessages().replay}</span>
        </Button>
      )}
      {hasButtons && (
        <div className="flex flex-wrap gap-[inherit] max-md:order-1 max-md:w-full">
          <MoveButtons buttons={buttons} hasPrimary={!hasSteps} onPress={pressButton} />
        </div>
      )}
      <div className="figure-tools">
        {hasButtons && (
          // Keeps its space, so that the row does not wrap after a press.
          <div className={slide.isInterrupted ? "flex" : "invisible flex"}>
            <PauseButton />
          </div>
        )}
        {(isStopped || !isBare) && (
          <OpenLink
            href={lectureAddress(figure, slide)}
            resolve={slide?.isInterrupted ? () => continuedAddress(figure) : undefined}
          />
        )}
      </div>
    </div>
  );
}

export function SlideFigurePage({ figure }: FigureProps): ReactNode {
  const phase = useFigure((state) => state.phase);
  const chosen = useSlideFigure((state) => state.chosen);
  return (
    <FigureFrame className="figure px-0! pt-0! text-md! lg:text-reading!">
      {phase !== "stopped" && phase !== "waiting" && (
        <div className="isolate [grid-area:picture]">
          <LazyBoundary failed={stopOnMissingPart} fallback={<Loading />}>
            <SlideScreen
              chosen={chosen}
              onChoose={choiceMade}
              isLoading={phase !== "ready"}
              isBare={figure.lecture?.isBare === true}
            />
          </LazyBoundary>
        </div>
      )}
      <Controls figure={figure} />
    </FigureFrame>
  );
}
