/** Routes the arrows from a value to the template's line that reads it, and from there to the result. */
import type { ChartExcerpt } from "../../../../../scene/chart/types";
import { right, type Point, type Rect } from "../../shared/kit/geometry";
import type { MeasuredArrow, Measurement } from "../../shared/kit/measured-arrows";

/** In em: the space around a line's text, the distance between two arrows, and the middle of a line's first row. */
const [CLEARANCE, LANE, MIDDLE] = [0.35, 0.42, 0.66];

interface Link {
  readonly from: Element | null | undefined;
  readonly to: Element | null;
}

const MARKED = ":has([data-span=marked])";

export function routeArrows(
  { sources, arrows }: ChartExcerpt,
  { parent, em, boxOf }: Measurement,
): MeasuredArrow[] {
  const { form } = parent.dataset;
  const templateLine = (line: number | undefined): Element | null =>
    parent.querySelector(`[data-template-line="${line}"]`);
  const values = [...parent.querySelectorAll("[data-chart-value]")];
  const reads = sources
    .flatMap(({ lines }) => lines)
    .flatMap(({ target }, at) =>
      target === undefined ? [] : { from: values[at], to: templateLine(target) },
    );
  const writes = arrows
    .toSorted((a, b) => a - b)
    .map((line) => ({
      from: templateLine(line),
      to: parent.querySelector(`[data-result-of="${line}"]${MARKED}`),
    }));
  const start = ({ x, y }: Rect): Point => [x - CLEARANCE * em, y + MIDDLE * em];
  const end = (box: Rect): Point => [right(box) + CLEARANCE * em, box.y + MIDDLE * em];

  /** @param margin the side on which the arrows run, if they lead to a card below */
  const route = (links: readonly Link[], margin: "left" | "right" | undefined): MeasuredArrow[] =>
    links.flatMap((link, at) => {
      const [from, to] = [link.from, link.to].map((line) => boxOf(line?.querySelector("code")));
      const card = boxOf(link.from?.closest(".picture-card"));
      if (!from || !to || !card) return [];
      const isLeft = margin === "left";
      const [first, last] = [isLeft ? start(from) : end(from), margin === "right" ? end(to) : start(to)];
      // Arrows that run down cross each other least if the upper one takes the outer lane.
      const lane = (last[1] > first[1] ? links.length - at : at + 1) * LANE * em;
      const x = isLeft ? card.x - lane : right(card) + lane;
      const isLevel = !margin && Math.abs(first[1] - last[1]) < 0.2 * em;
      const points: Point[] = isLevel
        ? [[first[0], last[1]], last]
        : [first, [x, first[1]], [x, last[1]], last];
      return { points, meaning: "request", state: "current", radius: 0.3 };
    });
  return [
    ...route(reads, form === "wide" || form === "stacked" ? undefined : "left"),
    ...route(writes, form === "wide" ? undefined : "right"),
  ];
}
