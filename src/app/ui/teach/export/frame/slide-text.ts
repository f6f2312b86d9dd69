/** Reads the text around a slide's view as the browser laid it out, so that PowerPoint can set it in the same way. */
import { assertDefined } from "../../../../../shared/assert";
import type { CaptionText } from "../../../../i18n/captions";
import type { Box, SlideLayout, TextBox, TextRun } from "../types";

/** Arrows, outlines and shadows reach this far beyond the view (px). */
const VIEW_BLEED = { x: 24, y: 6 };

const find = (selector: string): Element =>
  assertDefined(document.querySelector(selector), `the slide has no ${selector}`);
const findAll = (selector: string): readonly Element[] => [...document.querySelectorAll(selector)];

/** Converts any CSS colour to `rrggbb`, or to nothing if it is transparent. */
function hexOf(color: string): string | undefined {
  const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  const context = assertDefined(canvas, "no 2D canvas");
  context.fillStyle = color;
  context.fillRect(0, 0, 1, 1);
  const channels = [...context.getImageData(0, 0, 1, 1).data];
  return channels.pop() ? channels.map((value) => value.toString(16).padStart(2, "0")).join("") : undefined;
}

function boxOf(element: Element, bleed = { x: 0, y: 0 }): Box {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x - bleed.x, y: y - bleed.y, width: width + 2 * bleed.x, height: height + 2 * bleed.y };
}

function runsOf(element: Element): readonly TextRun[] {
  const { color, backgroundColor, fontSize, fontWeight } = getComputedStyle(element);
  const style = { color: hexOf(color), size: Number.parseFloat(fontSize), isBold: Number(fontWeight) >= 600 };
  // Dots and the check mark become characters.
  if (element.matches("i:empty"))
    return [
      {
        text: "● ",
        color: hexOf(backgroundColor) ?? style.color,
        size: 1.8 * element.clientHeight,
        isBold: false,
      },
    ];
  if (element.matches("[data-right] > svg")) return [{ ...style, text: "✓ " }];
  // A second space stands in for the gap after an answer's letter.
  if (element.matches("[data-slide-answer] > b")) return [{ ...style, text: `${element.textContent} ` }];
  return [...element.childNodes].flatMap((node) =>
    node instanceof Element ? runsOf(node) : [{ ...style, text: node.textContent ?? "" }],
  );
}

function textBoxOf(element: Element, paragraphs: readonly Element[] = [element]): TextBox {
  const { backgroundColor, borderTopColor, borderTopWidth } = getComputedStyle(element);
  return {
    box: boxOf(element),
    paragraphs: paragraphs.map(runsOf),
    fill: hexOf(backgroundColor),
    outline: borderTopWidth === "0px" ? undefined : hexOf(borderTopColor),
  };
}

export function readLayout(): SlideLayout {
  const labels = findAll("[data-slide-answer], [data-slide-elapsed], .slide-header p, .slide-dots");
  return {
    background: hexOf(getComputedStyle(find("[data-slide]")).backgroundColor),
    view: boxOf(find(".stage-grid"), VIEW_BLEED),
    title: textBoxOf(find(".slide-title")),
    caption: textBoxOf(find("[data-slide-caption]"), findAll("[data-slide-caption] > p")),
    labels: labels.map((label) => textBoxOf(label)),
  };
}

/** A slide without a caption is described by its title. */
export function readCaption(): CaptionText {
  const [subject = "", sentence, more = ""] = ["em", ".message", ".more"].map(
    (part) => document.querySelector(`[data-slide-caption] ${part}`)?.textContent,
  );
  return { subject, sentence: sentence || find("[data-slide-title]").textContent, more };
}
