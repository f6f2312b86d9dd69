/** Converts measured text to PptxGenJS's runs, paragraphs and tables. */
import type PptxGenJS from "pptxgenjs";
import { NOT_XML } from "../../core/persistence/screenshot";
import { publicPage } from "../../core/settings/hosted-page";
import type { Placement } from "./pptx-package";
import type {
  Block,
  Box,
  Panel,
  Paragraph,
  TableBlock,
  TableCell,
  TextBlock,
  TextBox,
  TextRun,
} from "./types";

/** Exists everywhere, and is as wide as the page's monospace typeface. */
const CODE_FONT = "Courier New";
/** PowerPoint has nine levels of lists. */
const MAX_LEVEL = 8;
/** Slightly less than the exact 0.75, so that a full line does not wrap in the other typeface. */
const POINTS_PER_PIXEL = 0.73;

/** At 96 px per inch, the frame is PowerPoint's widescreen slide. */
export const inInches = ({ x, y, width, height }: Box): Placement => ({
  x: x / 96,
  y: y / 96,
  w: width / 96,
  h: height / 96,
});

/** The library escapes markup, but not the characters that XML forbids. */
export const xmlText = (words: string): string => words.replaceAll(NOT_XML, "");
export const oneLine = (words: string): string => xmlText(words).replaceAll(/[\t\r\n]+/g, " ");

const inPoints = (pixels: number): number => pixels * 0.75;

/** A link to a lesson stays text if only this computer could open it. */
function hyperlinkOf(link = ""): PptxGenJS.TextPropsOptions {
  const url = link.startsWith("./") ? (publicPage() ?? "") + link.slice(2) : link;
  return URL.canParse(url) ? { hyperlink: { url } } : {};
}

const styleOf = ({
  color,
  size,
  isBold,
  isItalic,
  isCode,
  isStruck,
  link,
  highlight,
}: TextRun): PptxGenJS.TextPropsOptions => ({
  ...(isStruck && { strike: true }),
  ...hyperlinkOf(link),
  ...(color && { color }),
  ...(highlight && { highlight }),
  ...(isItalic && { italic: true }),
  ...(isCode && { fontFace: CODE_FONT }),
  fontSize: Math.round(2 * size * POINTS_PER_PIXEL) / 2,
  bold: isBold,
});

export function textOf({ paragraphs }: TextBox): PptxGenJS.TextProps[] {
  const text = paragraphs.flatMap((runs) =>
    runs.map((run, at) => ({
      text: oneLine(run.text),
      options: { ...styleOf(run), breakLine: at === runs.length - 1 },
    })),
  );
  return text.length > 0 ? text : [{ text: "" }];
}

function formatOf({ item, lineHeight, spaceBefore }: Paragraph): PptxGenJS.TextPropsOptions {
  return {
    lineSpacing: inPoints(lineHeight),
    paraSpaceBefore: inPoints(spaceBefore),
    ...(item && {
      indentLevel: Math.min(item.level, MAX_LEVEL),
      bullet: {
        indent: inPoints(item.indent),
        ...(item.isNumbered && { type: "number", numberStartAt: item.start ?? 1 }),
      },
    }),
  };
}

/** The library takes a paragraph's format from its first run, and drops an empty run. */
export const textOfBlock = ({ paragraphs }: TextBlock): PptxGenJS.TextProps[] =>
  paragraphs.flatMap((paragraph) =>
    paragraph.runs.map((run, at, { length }) => ({
      text: oneLine(run.text) || " ",
      options: { ...styleOf(run), ...(at === 0 && formatOf(paragraph)), breakLine: at === length - 1 },
    })),
  );

function addTable(slide: PptxGenJS.Slide, { box, rows, rule }: TableBlock): void {
  const none = { type: "none" } as const;
  const cellOf = (cell: TableCell): PptxGenJS.TableCell => ({
    text: textOf(cell),
    options: {
      border: [none, none, { type: "solid", pt: 0.75, ...(rule && { color: rule }) }, none],
      valign: "middle",
      ...(cell.align && { align: cell.align }),
      ...(cell.fill && { fill: { color: cell.fill } }),
    },
  });
  slide.addTable(
    rows.map((row) => row.map(cellOf)),
    {
      ...inInches(box),
      colW: (rows[0] ?? []).map((cell) => inInches(cell.box).w),
      rowH: rows.map(([cell]) => inInches(cell?.box ?? box).h),
    },
  );
}

export function addBlock(slide: PptxGenJS.Slide, block: Block): void {
  if (block.kind === "table") return addTable(slide, block);
  if (block.kind === "arrow") {
    const { box, color } = block;
    return void slide.addShape("triangle", {
      ...inInches(box),
      flipV: true,
      ...(color && { fill: { color } }),
    });
  }
  const { fill, border, padding }: Panel = block.panel ?? { fill: undefined, padding: { x: 0, y: 0 } };
  const [x, y] = [inPoints(padding.x), inPoints(padding.y)];
  slide.addText(textOfBlock(block), {
    ...inInches(block.box),
    // The library reads these as left, right, bottom and top.
    margin: [x, inPoints(padding.right ?? padding.x), 0, y],
    valign: "top",
    ...((fill ?? border) && { shape: "roundRect", rectRadius: 0.12 }),
    ...(fill && { fill: { color: fill } }),
    ...(border?.color && {
      line: {
        color: border.color,
        width: inPoints(border.width),
        dashType: border.isDashed ? "dash" : "solid",
      },
    }),
  });
}
