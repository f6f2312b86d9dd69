/** A slide's header and caption, which surround the view on every screen. */
import type { ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { slideMessages } from "../../../i18n/slide";
import { dockTabOf, viewOf } from "../../core/navigation/layers";
import { useNavigation } from "../../core/navigation/navigation";
import { useSlide } from "../../core/session/slide";
import { withCodeSpans } from "../../core/components/code-spans";
import { SlideCaption, type CaptionOptions } from "./slide-caption";
import { SlideChanges } from "./slide-changes";
import { SlidePointers } from "./slide-pointers";
import { SlideProblems } from "./slide-problems";
import { SlideStatus } from "./slide-status";
import { useAside } from "./use-aside";
import { useFittedText } from "../../core/hooks/use-fitted-text";
import "./slide.css";
import "./content.css";
import "./stacked.css";
import "./views.css";
import "./code.css";
import "./aside.css";

function Title({ title }: { readonly title: string }): ReactNode {
  const box = useFittedText(title);
  return (
    <div ref={box} className="slide-title">
      <h1 data-slide-title>{withCodeSpans(title)}</h1>
    </div>
  );
}

/** The teacher's panels, for the style sheets. With `:has()`, each change of the picture would restyle it all. */
function usePanelAttributes(): Readonly<Record<`data-${string}`, string | true | undefined>> {
  const hasBody = useSlide(({ slide }) => slide?.body !== undefined);
  const hasCard = useNavigation((state) => viewOf(state).name === "machines");
  const hasDock = useNavigation((state) => dockTabOf(state) !== null);
  return {
    "data-aside": useAside(),
    "data-has-card": (hasCard && !hasBody) || undefined,
    "data-has-dock": hasDock || undefined,
  };
}

export interface SlideFrameProps extends CaptionOptions {
  /** Makes the slide's number a button. */
  readonly onOverview?: () => void;
  /** For the teacher's screens. */
  readonly showsProblems?: boolean;
  /** Leaves out the title and the number. */
  readonly isBare?: boolean;
}

export function SlideFrame(props: SlideFrameProps): ReactNode {
  const { onOverview, showsProblems = false, isBare = false, ...options } = props;
  const slide = useSlide((state) => state.slide);
  const isAdvanced = useSlide((state) => state.isAdvanced);
  const position = slide && deckMessages().position(slide.index + 1, slide.count);
  const panels = usePanelAttributes();
  // Only on the projector do the header and the caption lie outside another landmark.
  const Header = onOverview ? "header" : "div";
  // Both keep their height without a slide, so that the view is laid out only once.
  return (
    <>
      <Header className="slide-header" {...(onOverview && panels)}>
        {slide && (
          <>
            {isBare || slide.body?.isTitle ? <div className="slide-title" /> : <Title title={slide.title} />}
            <SlideChanges />
            <SlideStatus
              isShown={!options.isLoading && (slide.showsStatus === true || slide.isInterrupted === true)}
            />
            {slide.count > 0 && !isBare && (
              <p className="flex-none text-mut">
                {onOverview ? (
                  <button
                    type="button"
                    className="-m-[0.5em] cursor-pointer rounded-em-md p-[0.5em] hover:bg-card2 hover:text-ink"
                    title={slideMessages().overview}
                    aria-haspopup="dialog"
                    data-slide-number
                    onClick={onOverview}
                  >
                    {position}
                  </button>
                ) : (
                  position
                )}
              </p>
            )}
          </>
        )}
      </Header>
      {showsProblems && <SlideProblems />}
      {slide?.point && <SlidePointers targets={slide.point} />}
      <section
        className="slide-footer"
        data-own-text={Boolean(slide?.caption) || slide?.question?.state === "asked"}
        data-slide-position={slide && !options.isLoading ? `${slide.index + 1}.${slide.step + 1}` : undefined}
        data-has-question={slide?.question ? "" : undefined}
        data-advanced={isAdvanced || undefined}
        data-slide-steps={slide?.stepCount}
        data-empty={(slide?.body && !slide.caption && !slide.question) || undefined}
        aria-label={onOverview && deckMessages().slide.caption}
      >
        {slide && <SlideCaption slide={slide} {...options} />}
      </section>
    </>
  );
}

/** Outside projector mode the stage keeps its bars, and gets only the slide's problems and its own words. */
export function EditedSlideFrame(): ReactNode {
  const slide = useSlide((state) => state.slide);
  return (
    <>
      <SlideProblems />
      <SlideChanges />
      {slide && (slide.caption ?? slide.question) && (
        <section className="slide-footer" aria-label={deckMessages().slide.caption}>
          <SlideCaption slide={slide} />
        </section>
      )}
    </>
  );
}
