/** A text slide's Markdown, or a title slide, in place of the picture. */
import { useRef, type ReactNode } from "react";
import { linkedLessons } from "../../../../shared/contracts/slides";
import { slideMessages } from "../../../i18n/slide";
import { LinkBase, Markdown } from "../../core/components/markdown";
import { useSlide } from "../../core/session/slide";
import { withCodeSpans } from "./code-spans";
import { HomeworkCode } from "./homework-code";
import { useFittedText } from "../shared/use-fitted-text";
import { useRevealed } from "./use-revealed";
import "./content.css";

/** An exported slide cannot scroll, so its text shrinks much further than a caption. */
const MIN_PERCENT = 16;

export interface SlideBodyProps {
  /** Also draws a text slide's title, for a screen without the slide's header. */
  readonly hasTitle?: boolean;
}

export function SlideBody({ hasTitle = false }: SlideBodyProps): ReactNode {
  const title = useSlide(({ slide }) => slide?.title ?? "");
  const body = useSlide(({ slide }) => slide?.body);
  const { markdown = "", isTitle = false } = body ?? {};
  const hostedAt = useSlide(({ slide }) => slide?.hostedAt);
  const lessons = linkedLessons({ markdown, isTitle });
  const box = useFittedText(JSON.stringify([title, markdown, isTitle, hasTitle, hostedAt]), MIN_PERCENT);
  const prose = useRef<HTMLDivElement>(null);
  useRevealed(prose, body);
  return (
    <div
      ref={box}
      role="group"
      aria-label={slideMessages().text}
      tabIndex={0}
      data-slide-body={isTitle ? "title" : "text"}
    >
      {(isTitle || hasTitle) && <h1 data-slide-title>{withCodeSpans(title)}</h1>}
      {hostedAt && lessons.length > 0 && <HomeworkCode {...{ hostedAt, lessons }} />}
      <div ref={prose} className="slide-prose **:data-unrevealed:invisible">
        <LinkBase value={hostedAt}>
          <Markdown text={markdown} />
        </LinkBase>
      </div>
    </div>
  );
}
