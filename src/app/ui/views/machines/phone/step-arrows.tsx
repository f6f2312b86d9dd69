/** Draws the arrows of a step or a traced request on the phone's map. */
import { useCallback, type ReactNode } from "react";
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { afterFirst, firstPart } from "../../../../../shared/text/path";
import { entityMark, symbolMark } from "../../../core/navigation/entity-mark";
import { centreX, centreY, type Point, type Rect } from "../../shared/kit/geometry";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../../shared/kit/measured-arrows";
import { podsOn } from "../../shared/use-scene";
import { isAtLeft, isAtRight, numberPlace, routeInGutters, type End } from "./gutters";
import { SERVICE_END, type Link } from "./step-links";

const CARDS = ".picture-node, [data-provider], .beyond > *, .phone-note [data-entity]";
/** The gaps of a map that scrolls are narrower than those in a frame, by this factor. */
const NARROW = 0.4;

const entity = (mark: string): string => `[data-entity="${CSS.escape(mark)}"]`;

/** The most specific first. A component of a hidden master is on the provider's card. */
function selectorsOf(id: string): readonly string[] {
  if (id.startsWith(SERVICE_END)) return [entity(entityMark("service", id.slice(SERVICE_END.length)))];
  const [host, part] = [firstPart(id), afterFirst(id)];
  const pod = podsOn(host).find(({ name }) => part.startsWith(`${name}/`));
  const rules = id === `${host}/${NODE_RULES}` ? symbolMark("rules", host) : undefined;
  return [
    entity(pod ? entityMark("pod", pod.uid) : (rules ?? entityMark("process", id))),
    `[data-host="${CSS.escape(host)}"]`,
    entity(entityMark("host", host)),
    `[data-summary-of="${CSS.escape(part)}"]`,
  ];
}

/** `own` is the box of the element itself. */
function endOf(id: string, { parent, boxOf, em }: Measurement): (End & { readonly own: Rect }) | undefined {
  const element = selectorsOf(id)
    .map((selector) => parent.querySelector(selector))
    .find(Boolean);
  const [box, card] = [boxOf(element), boxOf(element?.closest(CARDS))];
  if (!box || !card) return undefined;
  // A pod in the middle of a row cannot be reached without crossing others.
  const isAtEdge = isAtLeft({ box, card }, em) || isAtRight({ box, card }, em);
  return { box: isAtEdge ? box : { ...box, x: card.x, w: card.w }, card, own: box };
}

export interface LinkRoute {
  readonly points: readonly Point[];
  /** The middles of the sender and the receiver. */
  readonly ends: readonly [Point, Point];
}

/** A link has no route if an end is not drawn, or one element stands for both. */
export function linkRouter(measurement: Measurement): (link: Link) => LinkRoute | undefined {
  const { parent, boxOf } = measurement;
  const em = measurement.em * (parent.dataset["form"] ? 1 : NARROW);
  const obstacles = [...parent.querySelectorAll(`${CARDS}, .phone-heading > :not(.phone-note)`)].flatMap(
    (one) => boxOf(one) ?? [],
  );
  const middle = (box: Rect): Point => [centreX(box), centreY(box)];
  return ({ from, to, meaning }) => {
    const [start, end] = [from, to].map((id) => endOf(id, { ...measurement, em }));
    if (!start || !end || deepEqual(start.own, end.own)) return undefined;
    const points = routeInGutters(start, end, meaning === "watch", { em, obstacles });
    return { points, ends: [middle(start.own), middle(end.own)] };
  };
}

function routeLinks(links: readonly Link[], measurement: Measurement): MeasuredArrow[] {
  const route = linkRouter(measurement);
  const numbers: Point[] = [];
  return links.flatMap((link): MeasuredArrow[] => {
    const { from: _from, to: _to, number, ...arrow } = link;
    const { points } = route(link) ?? {};
    if (!points) return [];
    const at = number === undefined ? undefined : numberPlace(points, numbers, measurement.em);
    if (at) numbers.push(at);
    // A narrow gap has no space for a head.
    const end = measurement.parent.dataset["form"] || link.state === "failed" ? undefined : "none";
    return [{ ...arrow, end, points, radius: 0.25, label: at && { at, number } }];
  });
}

export function StepArrows({ links }: { readonly links: readonly Link[] }): ReactNode {
  const route = useCallback((measurement: Measurement) => routeLinks(links, measurement), [links]);
  return links.length > 0 && <MeasuredArrows route={route} />;
}
