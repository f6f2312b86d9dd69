/** A text slide's Markdown, or a title slide, in place of the picture. */
import { clsx } from "clsx";
import { useRef, type ReactNode } from "react";
import { linkedLessons } from "../../../../shared/contracts/slides";
import { slideMessages } from "../../../i18n/slide";
import { LinkBase, Markdown, MarkdownImages } from "../../core/components/markdown";
import { useSlide } from "../../core/session/slide";
import { useBodyImages } from "./body-images";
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
  const images = useBodyImages(markdown);
  const box = useFittedText(
    JSON.stringify([title, markdown, isTitle, hasTitle, hostedAt, images.key]),
    MIN_PERCENT,
  );
  const prose = useRef<HTMLDivElement>(null);
  useRevealed(prose, body && { ...body, markdown: images.text });
  return (
    <div
      ref={box}
      className={hostedAt && lessons.length > 0 ? undefined : images.bodyClass}
      role="group"
      aria-label={slideMessages().text}
      tabIndex={0}
      data-slide-body={isTitle ? "title" : "text"}
    >
      {(isTitle || hasTitle) && <h1 data-slide-title>{withCodeSpans(title)}</h1>}
      {hostedAt && lessons.length > 0 && <HomeworkCode {...{ hostedAt, lessons }} />}
      <div ref={prose} className={clsx("slide-prose **:data-unrevealed:invisible", images.proseClass)}>
        <LinkBase value={hostedAt}>
          <MarkdownImages value={images.renderer}>
            <Markdown text={images.text} />
          </MarkdownImages>
        </LinkBase>
      </div>
    </div>
  );
}
