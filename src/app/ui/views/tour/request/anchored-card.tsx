/** The frame of a hop's card, which floats near an element of the map and points to it. */
import { clsx } from "clsx";
import { useLayoutEffect, useRef } from "react";
import type { ReactNode } from "react";
import { InlineIcon } from "../../../core/components/component-icon";
import { CARD } from "../tour-frame";
import { connector, placeCard } from "../../../core/components/card-placement";

/** The polling interval. The map can move without re-rendering the card, when it pans or mounts. */
const REPOSITION_MS = 150;
const MARGIN = 10;

const elementOf = (mark: string): Element | undefined =>
  document.querySelector(`.stage [data-entity="${CSS.escape(mark)}"]:not([hidden], [hidden] *)`) ?? undefined;

/** A clip path that leaves out the labels between masters and workers, so that the line passes behind them. */
function behindLabels(view: DOMRect): string {
  const labels = [...document.querySelectorAll(".stage :is(.waiting, .lb)")];
  const boxes = [view, ...labels.map((label) => label.getBoundingClientRect())].map(
    ({ x, y, width, height }) => `M${x - view.x} ${y - view.y}h${width}v${height}h${-width}Z`,
  );
  return `path(evenodd, "${boxes.join("")}") view-box`;
}

function position(card: HTMLElement, line: SVGPathElement, actor: Element | undefined): void {
  // The line fills the grid area in which the card floats.
  const view = line.ownerSVGElement?.getBoundingClientRect();
  if (!view?.width) return;
  const area = new DOMRect(view.x + MARGIN, view.y, view.width - 2 * MARGIN, view.height);
  const anchor = actor?.getBoundingClientRect();
  const avoid = [...document.querySelectorAll(".stage [data-lit]")].map((one) => one.getBoundingClientRect());
  const box = placeCard(
    card.getBoundingClientRect(),
    area,
    // Over the control plane, which takes no part in a request.
    new DOMRect(area.x, area.y, area.width, 0),
    anchor ? [anchor, ...avoid] : avoid,
  );
  // The speaker's window scales its slide, while the rectangles are in the viewport's pixels.
  const scale = view.width / (line.ownerSVGElement?.clientWidth || view.width);
  line.ownerSVGElement?.setAttribute("viewBox", `0 0 ${view.width} ${view.height}`);
  card.style.left = `${Math.round((box.x - view.x) / scale)}px`;
  card.style.top = `${Math.round((box.y - view.y) / scale)}px`;
  const ends = anchor && connector(box, anchor).map(([x, y]) => `${x - view.x} ${y - view.y}`);
  line.style.clipPath = behindLabels(view);
  line.setAttribute("d", ends ? `M${ends.join(" ")}` : "");
}

interface AnchoredCardProps {
  readonly title: string;
  readonly icon: string;
  readonly state: string;
  /** The `data-entity` of the element to point to, and of the one to use if that is not drawn. */
  readonly anchor: string;
  readonly fallback: string;
  readonly children: ReactNode;
}

export function AnchoredCard(props: AnchoredCardProps): ReactNode {
  const { title, icon, state, anchor, fallback, children } = props;
  const card = useRef<HTMLDivElement>(null);
  const line = useRef<SVGPathElement>(null);
  useLayoutEffect(() => {
    let actor: Element | undefined;
    const update = (): void => {
      const drawn = elementOf(anchor) ?? elementOf(fallback);
      if (drawn !== actor) actor?.removeAttribute("data-tour-actor");
      actor = drawn;
      actor?.toggleAttribute("data-tour-actor", true);
      if (card.current && line.current) position(card.current, line.current, actor);
    };
    const frame = requestAnimationFrame(update);
    const timer = setInterval(update, REPOSITION_MS);
    return () => {
      cancelAnimationFrame(frame);
      clearInterval(timer);
      actor?.removeAttribute("data-tour-actor");
    };
  }, [anchor, fallback]);
  return (
    <>
      <svg
        className={clsx(
          "tour-line pointer-events-none absolute z-note size-full stroke-mut stroke-[1.5]",
          "[grid-area:view] stacked:hidden",
        )}
        aria-hidden
      >
        <path ref={line} />
      </svg>
      <div
        ref={card}
        className={clsx(
          CARD,
          "absolute flex max-h-full w-[39em] max-w-[calc(100%-20px)] flex-wrap items-center",
          "justify-between gap-x-[1em] gap-y-[0.25em] overflow-auto px-[0.7em] py-[0.55em]",
          "text-smaller shadow-floating [grid-area:view] stacked:max-h-none",
          "stacked:overflow-visible stacked:text-[1em]",
        )}
        role="group"
        aria-label={title}
        data-state={state}
      >
        <h3 className="text-larger font-bold">
          <InlineIcon name={icon} />
          {title}
        </h3>
        {children}
      </div>
    </>
  );
}
