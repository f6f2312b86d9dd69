/** Writes slides as a PowerPoint file: the view as a picture, and everything around it as editable text. */
import PptxGenJS from "pptxgenjs";
import { exportMessages } from "../../../i18n/exporting";
import { NOT_XML } from "../../core/persistence/screenshot";
import { pictureOfView } from "./crop";
import { repairPackage, type Placement } from "./pptx-package";
import type { Box, Slide, SlideLayout, TextBox, TextRun } from "./types";

const MIME_TYPE = "application/vnd.openxmlformats-officedocument.presentationml.presentation";
const LAYOUT = "Kubarium";

/** The page's typeface cannot be embedded. This one exists everywhere, and is about as wide. */
const FONT = "Arial";
/** Slightly less than the exact 0.75, so that a full line does not wrap in the other typeface. */
const POINTS_PER_PIXEL = 0.73;

/** At 96 px per inch, the frame is PowerPoint's widescreen slide. */
const inInches = ({ x, y, width, height }: Box): Placement => ({
  x: x / 96,
  y: y / 96,
  w: width / 96,
  h: height / 96,
});

/** The library escapes markup, but not the characters that XML forbids. */
const xmlText = (words: string): string => words.replaceAll(NOT_XML, "");
const oneLine = (words: string): string => xmlText(words).replaceAll(/[\t\r\n]+/g, " ");

const styleOf = ({ color, size, isBold }: TextRun): PptxGenJS.TextBaseProps => ({
  ...(color && { color }),
  fontSize: Math.round(2 * size * POINTS_PER_PIXEL) / 2,
  bold: isBold,
});

function textOf({ paragraphs }: TextBox): PptxGenJS.TextProps[] {
  const text = paragraphs.flatMap((runs) =>
    runs.map((run, at) => ({
      text: oneLine(run.text),
      options: { ...styleOf(run), breakLine: at === runs.length - 1 },
    })),
  );
  return text.length > 0 ? text : [{ text: "" }];
}

function defineLayout(file: PptxGenJS, { background, title, caption }: SlideLayout): void {
  const color = title.paragraphs[0]?.[0]?.color;
  const style = { margin: 0, align: "left", ...(color && { color }) } as const;
  const placeholders = [
    { ...inInches(title.box), name: "title", type: "title", valign: "middle", bold: true, fontSize: 28 },
    { ...inInches(caption.box), name: "caption", type: "body", valign: "top", fontSize: 20 },
  ] as const;
  file.defineSlideMaster({
    title: LAYOUT,
    ...(background && { background: { color: background } }),
    objects: placeholders.map((options) => ({
      placeholder: { options: { ...style, ...options }, text: "" },
    })),
  });
}

function addLabel(slide: PptxGenJS.Slide, label: TextBox): void {
  const { box, fill, outline } = label;
  slide.addText(textOf(label), {
    ...inInches(box),
    margin: 0,
    valign: "middle",
    align: fill ? "center" : "right",
    ...(fill && { shape: "roundRect", rectRadius: 0.1, fill: { color: fill } }),
    ...(outline && { line: { color: outline, width: 1.5 } }),
    // A box of one line is as narrow as its text.
    wrap: box.height > 2 * Math.max(...label.paragraphs.flat().map(({ size }) => size)),
  });
}

async function addSlide(file: PptxGenJS, step: Slide): Promise<void> {
  const { caption, notes, layout } = step;
  const slide = file.addSlide({ masterName: LAYOUT });
  slide.addText(textOf(layout.title), { placeholder: "title" });
  slide.addImage({
    ...inInches(layout.view),
    data: await pictureOfView(step),
    altText: oneLine(exportMessages().altText(`${caption.sentence} ${caption.more}`.trim())),
  });
  slide.addText(textOf(layout.caption), { placeholder: "caption" });
  for (const label of layout.labels) addLabel(slide, label);
  slide.addNotes(xmlText(notes));
}

export async function encodePptx(
  slides: readonly Slide[],
  title: string,
  signal?: AbortSignal,
): Promise<Blob> {
  const file = new PptxGenJS();
  Object.assign(file, {
    layout: "LAYOUT_WIDE",
    title: oneLine(title),
    author: LAYOUT,
    subject: "",
    theme: { headFontFace: FONT, bodyFontFace: FONT },
  });
  if (slides[0]) defineLayout(file, slides[0].layout);
  for (const slide of slides) {
    signal?.throwIfAborted();
    await addSlide(file, slide);
  }
  const data = await file.write({ outputType: "uint8array" });
  if (!(data instanceof Uint8Array)) throw new TypeError("pptxgenjs returned no bytes");
  const placements = slides.map(({ layout }) => [layout.title.box, layout.caption.box].map(inInches));
  return new Blob([repairPackage(data, placements)], { type: MIME_TYPE });
}
