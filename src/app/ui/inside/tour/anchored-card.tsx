/** The frame of a tour's card, which floats near an element of the map and points to it. */
import { useLayoutEffect, useRef } from "react";
import type { ReactNode } from "react";
import { InlineIcon } from "../../components/component-icon";
import { connector, placeCard } from "./placement";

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

function position(
  card: HTMLElement,
  line: SVGPathElement,
  actor: Element | undefined,
  staysAtTop: boolean,
): void {
  // The line fills the grid area in which the card floats.
  const view = line.ownerSVGElement?.getBoundingClientRect();
  if (!view) return;
  const area = new DOMRect(view.x + MARGIN, view.y, view.width - 2 * MARGIN, view.height);
  const anchor = actor?.getBoundingClientRect();
  const avoid = [...document.querySelectorAll(".stage [data-lit]")].map((one) => one.getBoundingClientRect());
  const box = placeCard(
    card.getBoundingClientRect(),
    area,
    staysAtTop ? new DOMRect(area.x, area.y, area.width, 0) : (anchor ?? area),
    anchor ? [anchor, ...avoid] : avoid,
  );
  card.style.left = `${Math.round(box.x - view.x)}px`;
  card.style.top = `${Math.round(box.y - view.y)}px`;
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
  /** Keeps the card over the control plane, unless it would cover a highlighted element there. */
  readonly staysAtTop?: boolean;
  readonly children: ReactNode;
}

export function AnchoredCard(props: AnchoredCardProps): ReactNode {
  const { title, icon, state, anchor, fallback, staysAtTop = false, children } = props;
  const card = useRef<HTMLDivElement>(null);
  const line = useRef<SVGPathElement>(null);
  useLayoutEffect(() => {
    let actor: Element | undefined;
    const update = (): void => {
      const drawn = elementOf(anchor) ?? elementOf(fallback);
      if (drawn !== actor) actor?.removeAttribute("data-tour-actor");
      actor = drawn;
      actor?.toggleAttribute("data-tour-actor", true);
      if (card.current && line.current) position(card.current, line.current, actor, staysAtTop);
    };
    const frame = requestAnimationFrame(update);
    const timer = setInterval(update, REPOSITION_MS);
    return () => {
      cancelAnimationFrame(frame);
      clearInterval(timer);
      actor?.removeAttribute("data-tour-actor");
    };
  }, [anchor, fallback, staysAtTop]);
  return (
    <>
      <svg className="tour-line" aria-hidden>
        <path ref={line} />
      </svg>
      <div ref={card} className="tour-card" role="group" aria-label={title} data-state={state}>
        <h3>
          <InlineIcon name={icon} />
          {title}
        </h3>
        {children}
      </div>
    </>
  );
}
