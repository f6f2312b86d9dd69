/** The frame of a component's drawing, with its faults and the arrows between its boxes. */
import { clsx } from "clsx";
import { useCallback, useContext, type MouseEvent, type ReactNode } from "react";
import type { InsideView } from "../../../../scene/inside/types";
import { entityOfMark } from "../../core/navigation/entity-mark";
import { inspect } from "../../core/navigation/navigation";
import type { Form } from "../shared/kit/forms";
import { Frame } from "../shared/kit/frame";
import { bottom, centreX, centreY, type Point, type Rect } from "../shared/kit/geometry";
import type { LineState } from "../shared/kit/line-styles";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../shared/kit/measured-arrows";
import { between } from "../shared/kit/polyline";
import { Faults } from "./faults";
import "./picture.css";
import { shownStation, StationContext, type ShownStation } from "./station";

/** An arrow between two selectors. */
export interface Link {
  readonly from: string;
  readonly to: string;
  /** The station whose state the arrow shows. */
  readonly station: string;
  readonly isWatch?: boolean;
  readonly isFailed?: boolean | undefined;
  /** A vertical arrow runs through the element with this selector. */
  readonly via?: string;
  /** If the target lies below, the arrow runs down the source's left edge, and enters from the side. */
  readonly isBranch?: boolean;
}

/** Joins the children of `parent` in their order. Each arrow shows one of `stations`. */
export const chain = (parent: string, stations: readonly string[]): Link[] =>
  stations.map((station, at) => ({
    from: `${parent} > :nth-child(${at + 1})`,
    to: `${parent} > :nth-child(${at + 2})`,
    station,
  }));

/**
 * The forms of most drawings, from their least widths in em. A `brief` form omits the upstream terms and each
 * `.extra`.
 */
export const formsOf = (wide: number, narrow: number): Form[] => [
  { name: "wide", w: wide },
  { name: "narrow", w: narrow },
  { name: "wide brief", w: wide },
  { name: "narrow brief", w: narrow },
];

function lineState({ isCurrent, card }: ShownStation): LineState {
  if (isCurrent) return "current";
  return card.isInactive ? "ahead" : "done";
}

function pointsOf({ via, isBranch }: Link, from: Rect, to: Rect, { boxOf, em }: Measurement): Point[] {
  const anchor = via === undefined ? undefined : boxOf(via);
  if (anchor) {
    const ends = from.y < to.y ? [bottom(from), to.y] : [from.y, bottom(to)];
    return ends.map((y) => [centreX(anchor), y]);
  }
  if (!isBranch || to.y < bottom(from)) return between(from, to);
  const x = from.x + em / 2;
  return [
    [x, bottom(from)],
    [x, centreY(to)],
    [to.x, centreY(to)],
  ];
}

function Links({ links }: { readonly links: readonly Link[] }): ReactNode {
  const stations = useContext(StationContext);
  // The view is replaced as time passes. Comparing by content keeps the arrows from being measured each time.
  const content = JSON.stringify(
    links.map((link) => [link, lineState(shownStation(stations, link.station))]),
  );
  const route = useCallback(
    (measurement: Measurement): MeasuredArrow[] => {
      const all: readonly (readonly [Link, LineState])[] = JSON.parse(content);
      return all.flatMap(([link, state]): MeasuredArrow[] => {
        const [from, to] = [measurement.boxOf(link.from), measurement.boxOf(link.to)];
        if (!from || !to) return [];
        return [
          {
            points: pointsOf(link, from, to, measurement),
            meaning: link.isWatch ? "watch" : "request",
            state: link.isFailed ? "failed" : state,
            order: state === "current" ? [0, 1] : undefined,
          },
        ];
      });
    },
    [content],
  );
  return <MeasuredArrows route={route} />;
}

/** An inside view has no selection, so a click on a pod or on a node's name opens the inspector. */
function inspectTarget({ target }: MouseEvent): void {
  const button = target instanceof Element ? target.closest("button[data-entity]") : null;
  const entity = entityOfMark(button?.getAttribute("data-entity") ?? "");
  if (entity) inspect(entity);
}

/** A drawing has few words, so it may grow more than other pictures. */
const MAX_SCALE = 1.7;

interface PictureProps {
  readonly view: InsideView;
  readonly forms: readonly Form[];
  readonly links: readonly Link[];
  readonly className?: string;
  readonly children: ReactNode;
}

export function Picture({ view, forms, links, className, children }: PictureProps): ReactNode {
  const { current } = useContext(StationContext);
  // Rounds that are not narrated can follow each other quickly, so they share a font.
  const subject = [view.host, view.component, view.loop, current && view.round?.id].join();
  return (
    <Frame
      forms={forms.map((form) => ({ maxScale: MAX_SCALE, ...form }))}
      subject={subject}
      className={clsx("picture", className)}
      translate="no"
      role="group"
      aria-label={view.component}
      tabIndex={0}
      onClick={inspectTarget}
    >
      <Faults view={view} />
      {children}
      <Links links={links} />
    </Frame>
  );
}
