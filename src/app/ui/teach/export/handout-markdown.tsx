/** A slide's Markdown with its images, for a handout. */
import type { CSSProperties, ReactNode } from "react";
import type { ImageTable } from "../../../../shared/contracts/images";
import { separateFigures } from "../../../../shared/text/image-references";
import {
  Markdown,
  MarkdownImages,
  type ImageRenderer,
  type ShownImage,
} from "../../core/components/markdown";
import { imageAt } from "../../core/session/images";

/** Overrides the style of a slide's picture. */
const IMAGE: CSSProperties = { position: "static", width: "auto", height: "auto", maxWidth: "100%" };
const FIGURE: CSSProperties = {
  display: "flex",
  justifyContent: "center",
  alignItems: "center",
  gap: "0.5em",
  breakInside: "avoid",
};
const DARK: CSSProperties = { background: "#171717", printColorAdjust: "exact" };

const picture = ({ image, description }: ShownImage, maxHeight: string): ReactNode => (
  <img
    src={image.url}
    alt={description}
    style={{ ...IMAGE, maxHeight, ...(image.backdrop === "dark" && DARK) }}
  />
);

interface Props {
  readonly text: string;
  readonly images: ImageTable | undefined;
  /** Of a figure, so that the section fits on half a page. */
  readonly maxHeight: string;
}

const rendererOf = (images: ImageTable, maxHeight: string): ImageRenderer => ({
  find: (address) => imageAt(images, address),
  inline: (shown) => picture(shown, "7em"),
  figure: (all) => (
    <div style={FIGURE}>
      {all.map((shown, i) => (
        <div key={i}>{picture(shown, maxHeight)}</div>
      ))}
    </div>
  ),
});

export function HandoutMarkdown({ text, images, maxHeight }: Props): ReactNode {
  const renderer = rendererOf(images ?? {}, maxHeight);
  return (
    <MarkdownImages value={renderer}>
      <Markdown text={separateFigures(text, (address) => renderer.find(address) !== undefined).markdown} />
    </MarkdownImages>
  );
}
