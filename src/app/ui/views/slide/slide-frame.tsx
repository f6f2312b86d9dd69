/** A slide's header and caption, which surround the view in the page and in the export's frame. */
import type { ReactNode } from "react";
import { deckMessages } from "../../../i18n/deck";
import { useSlide } from "../../core/session/slide";
import { SlideCaption } from "./slide-caption";
import { SlideStatus } from "./slide-status";
import { useFittedText } from "./use-fitted-text";
import "./slide.css";
import "./views.css";

function Title({ title }: { readonly title: string }): ReactNode {
  const box = useFittedText(title);
  return (
    <div ref={box} className="slide-title">
      <h1 data-slide-title>{title}</h1>
    </div>
  );
}

export function SlideFrame(): ReactNode {
  const slide = useSlide((state) => state.slide);
  // Both keep their height without a slide, so that the view is laid out only once.
  return (
    <>
      <header className="slide-header">
        {slide && (
          <>
            <Title title={slide.title} />
            <SlideStatus />
            {slide.count > 0 && (
              <p className="flex-none text-mut">{deckMessages().position(slide.index + 1, slide.count)}</p>
            )}
          </>
        )}
      </header>
      <section
        className="slide-footer"
        data-own-text={Boolean(slide?.caption)}
        aria-label={deckMessages().slide.caption}
      >
        {slide && <SlideCaption slide={slide} />}
      </section>
    </>
  );
}
