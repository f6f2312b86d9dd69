/** The card of a stop: the input and output of its component. */
import { Fragment, useLayoutEffect, useRef } from "react";
import type { ReactNode } from "react";
import { insideMessages } from "../../../i18n/inside";
import { withShortNames } from "../../../i18n/short-names";
import { text } from "../../../i18n/text";
import { firstPart } from "../../../shared/text/path";
import { openInside } from "../../actions/inside-actions";
import { Button } from "../../components/button";
import { useCluster } from "../../store/cluster-store";
import { entityMark } from "../../store/entity-mark";
import { connector, placeCard } from "./placement";
import type { Stop } from "./stops";
import type { Row } from "./summaries";

/** Larger counts are shown as a number only. */
const MAX_SQUARES = 8;
/** The map moves without rendering the card: by its camera, and while it mounts. */
const REPOSITION_MS = 150;
const MARGIN = 10;

function Squares({ want, have }: NonNullable<Row["count"]>): ReactNode {
  const kindOf = (at: number): string => {
    if (have === undefined) return "wanted";
    return at >= have ? "missing" : at >= want ? "extra" : "present";
  };
  return Array.from({ length: Math.max(want, have ?? 0) }, (_, at) => (
    <i key={at} data-square={kindOf(at)} />
  ));
}

/** A process that is not drawn falls back to its machine. */
const elementOf = (id: string): Element | undefined =>
  [entityMark("process", id), entityMark("host", firstPart(id))].flatMap(
    (mark) =>
      document.querySelector(`.stage [data-entity="${CSS.escape(mark)}"]:not([hidden], [hidden] *)`) ?? [],
  )[0];

function position(card: HTMLElement, line: SVGPathElement, actor: Element | undefined): void {
  // The line fills the grid area in which the card floats.
  const view = line.ownerSVGElement?.getBoundingClientRect();
  if (!view) return;
  const area = new DOMRect(view.x + MARGIN, view.y, view.width - 2 * MARGIN, view.height);
  const anchor = actor?.getBoundingClientRect();
  const avoid = [...document.querySelectorAll(".stage [data-lit]")].map((one) => one.getBoundingClientRect());
  const box = placeCard(
    card.getBoundingClientRect(),
    area,
    anchor ?? area,
    anchor ? [anchor, ...avoid] : avoid,
  );
  card.style.left = `${Math.round(box.x - view.x)}px`;
  card.style.top = `${Math.round(box.y - view.y)}px`;
  const ends = anchor && connector(box, anchor).map(([x, y]) => `${x - view.x} ${y - view.y}`);
  line.setAttribute("d", ends ? `M${ends.join(" ")}` : "");
}

export function Card({ stop }: { readonly stop: Stop }): ReactNode {
  const { title, rows, place, state, path, about } = stop;
  const card = useRef<HTMLDivElement>(null);
  const line = useRef<SVGPathElement>(null);
  const short = withShortNames(useCluster(({ config }) => config));
  const actorId = path[0] ?? about[0] ?? "";
  useLayoutEffect(() => {
    let actor: Element | undefined;
    const update = (): void => {
      actor = elementOf(actorId);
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
  }, [actorId]);
  const hasSquares = rows.every(({ count }) => Math.max(count?.want ?? 0, count?.have ?? 0) <= MAX_SQUARES);
  return (
    <>
      <svg className="tour-line" aria-hidden>
        <path ref={line} />
      </svg>
      <div ref={card} className="tour-card" role="group" aria-label={title} data-state={state}>
        <h3>{title}</h3>
        {place && (
          <Button data-look-inside onClick={() => openInside(place)}>
            {text.menu.lookInside}
          </Button>
        )}
        <dl>
          {rows.map(({ label, value, count }) => (
            <Fragment key={label}>
              <dt>{insideMessages().tour.rows[label]}</dt>
              <dd>
                {count && hasSquares && <Squares {...count} />}
                {short(value)}
              </dd>
            </Fragment>
          ))}
        </dl>
      </div>
    </>
  );
}
