/** Lays out the images of a text slide. A figure takes the space that the text leaves. */
import { clsx } from "clsx";
import { useMemo, type ReactNode } from "react";
import type { ImageTable, SlideImage } from "../../../../shared/contracts/images";
import { separateFigures, type Figures } from "../../../../shared/text/image-references";
import type { ImageRenderer } from "../../core/components/markdown";
import { styleVars } from "../../core/components/style-vars";
import { imageAt, useImages } from "../../core/session/images";
import { useSlide } from "../../core/session/slide";

/** The side of a figure that stands beside the text. */
type Side = "left" | "right" | undefined;

/** A wider figure, or less text, leaves the figure more space above or below the text. */
const MAX_RATIO_BESIDE = 2.4;
const MIN_TEXT_BESIDE = { rows: 3, length: 160 };
/** The ratio of a slide's body on a projector. */
const BODY_RATIO = 2.1;

const BACKDROPS = { light: "bg-white", dark: "bg-neutral-900" };
const PROSE_BESIDE = { left: "pl-[54%] in-data-small:pl-0", right: "pr-[54%] in-data-small:pr-0" };
const FIGURE_BESIDE = "absolute inset-y-0 w-[51%] in-data-small:static in-data-small:w-auto";
const NO_IMAGES: Readonly<Record<string, string>> = {};

const ratioOf = ({ width, height }: SlideImage): number => width / height;

function sideOf({ figures, texts }: Figures, table: ImageTable): Side {
  const text = texts.join("\n");
  const rows = text.split("\n").filter((row) => row.trim() !== "").length;
  const isShort = rows < MIN_TEXT_BESIDE.rows && text.length < MIN_TEXT_BESIDE.length;
  const images = figures.flat().flatMap((address) => imageAt(table, address) ?? []);
  if (figures.length !== 1 || isShort || images.some((image) => ratioOf(image) > MAX_RATIO_BESIDE))
    return undefined;
  return texts[0] === "" ? "left" : "right";
}

/** The number of columns that gives the images the largest area in a box of this ratio. */
function columnsOf(images: readonly SlideImage[], boxRatio: number): number {
  const areas = images.map((_, i) => {
    const [width, height] = [boxRatio / (i + 1), 1 / Math.ceil(images.length / (i + 1))];
    return images.map(ratioOf).reduce((sum, ratio) => sum + Math.min(width, height * ratio) ** 2 / ratio, 0);
  });
  return areas.indexOf(Math.max(...areas)) + 1;
}

const picture = (image: SlideImage, description: string, className: string): ReactNode => (
  <img
    className={clsx("rounded-em-sm", image.backdrop && BACKDROPS[image.backdrop], className)}
    style={styleVars({ "--ratio": String(ratioOf(image)), "--width": `${image.width}px` })}
    src={image.url}
    alt={description}
    data-slide-image
  />
);

function rendererOf(table: ImageTable, side: Side, count: number): ImageRenderer {
  return {
    find: (address) => imageAt(table, address),
    // The size is known before the image is decoded, and shrinks with the text.
    inline: ({ image, description }) =>
      picture(image, description, "block aspect-(--ratio) w-[min(var(--width),5em*var(--ratio))] max-w-full"),
    figure: (shown) => (
      <div
        className={clsx(
          "my-[0.3em] grid flex-1 auto-rows-fr gap-[0.5em]",
          "min-h-[max(280*var(--u)/var(--figures),120px*var(--fit,1))]",
          "grid-cols-[repeat(var(--columns),1fr)] in-data-small:portrait:grid-cols-[repeat(var(--narrow),1fr)]",
          side && [FIGURE_BESIDE, side === "left" ? "left-0" : "right-0"],
        )}
        style={styleVars({
          "--figures": String(Math.max(1, count)),
          "--columns": String(
            columnsOf(
              shown.map(({ image }) => image),
              side ? 1 : BODY_RATIO,
            ),
          ),
          "--narrow": String(
            columnsOf(
              shown.map(({ image }) => image),
              1 / BODY_RATIO,
            ),
          ),
        })}
        data-slide-figure
      >
        {shown.map(({ image, description }, i) => (
          <div
            key={i}
            className={clsx(
              "flex justify-center [container-type:size]",
              side ? "items-start" : "items-center",
            )}
          >
            {picture(image, description, "aspect-(--ratio) w-[min(100cqw,100cqh*var(--ratio))]")}
          </div>
        ))}
      </div>
    ),
  };
}

interface BodyImages {
  /** The Markdown to render. */
  readonly text: string;
  readonly renderer: ImageRenderer | undefined;
  /** Changes when an image arrives. */
  readonly key: string;
  /** For the body, and for its prose; undefined without a figure. */
  readonly bodyClass: string | undefined;
  readonly proseClass: string | undefined;
}

export function useBodyImages(markdown: string): BodyImages {
  const table = useSlide(({ slide }) => slide?.images) ?? NO_IMAGES;
  const key = useImages(({ images }) =>
    Object.values(table)
      .filter((id) => images.has(id))
      .join(),
  );
  return useMemo(() => {
    if (key === "")
      return { text: markdown, renderer: undefined, key, bodyClass: undefined, proseClass: undefined };
    const found = separateFigures(markdown, (address) => imageAt(table, address) !== undefined);
    const [side, count] = [sideOf(found, table), found.figures.length];
    return {
      text: found.markdown,
      renderer: rendererOf(table, side, count),
      key,
      bodyClass: count > 0 ? "flex flex-col" : undefined,
      proseClass: count > 0 ? clsx("relative flex flex-1 flex-col", side && PROSE_BESIDE[side]) : undefined,
    };
  }, [markdown, table, key]);
}
