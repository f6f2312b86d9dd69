/** Draws the arrows of a step or a traced request on the framed map. */
import { useCallback, type ReactNode } from "react";
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import { afterFirst, firstPart } from "../../../../../shared/text/path";
import { entityMark, symbolMark } from "../../../core/navigation/entity-mark";
import type { Point } from "../../shared/kit/geometry";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../../shared/kit/measured-arrows";
import { podsOn } from "../../shared/use-scene";
import { isAtLeft, isAtRight, numberPlace, routeInGutters, type End } from "./gutters";
import { SERVICE_END, type Link } from "./step-links";

const CARDS = ".picture-node, [data-provider], .beyond > *";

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
    `[data-summary-of="${CSS.escape(part)}"]`,
  ];
}

function endOf(id: string, { parent, boxOf, em }: Measurement): End | undefined {
  const element = selectorsOf(id)
    .map((selector) => parent.querySelector(selector))
    .find(Boolean);
  const [box, card] = [boxOf(element), boxOf(element?.closest(CARDS))];
  if (!box || !card) return undefined;
  // A pod in the middle of a row cannot be reached without crossing others.
  return isAtLeft({ box, card }, em) || isAtRight({ box, card }, em)
    ? { box, card }
    : { box: { ...box, x: card.x, w: card.w }, card };
}

function routeLinks(links: readonly Link[], measurement: Measurement): MeasuredArrow[] {
  const { parent, boxOf, em } = measurement;
  const obstacles = [...parent.querySelectorAll(`${CARDS}, .phone-heading > *`)].flatMap(
    (one) => boxOf(one) ?? [],
  );
  const numbers: Point[] = [];
  return links.flatMap(({ from, to, number, ...arrow }): MeasuredArrow[] => {
    const [start, end] = [endOf(from, measurement), endOf(to, measurement)];
    if (!start || !end) return [];
    const points = routeInGutters(start, end, arrow.meaning === "watch", { em, obstacles });
    const at = number === undefined ? undefined : numberPlace(points, numbers, em);
    if (at) numbers.push(at);
    return [{ ...arrow, points, radius: 0.25, label: at && { at, number } }];
  });
}

export function StepArrows({ links }: { readonly links: readonly Link[] }): ReactNode {
  const route = useCallback((measurement: Measurement) => routeLinks(links, measurement), [links]);
  return links.length > 0 && <MeasuredArrows route={route} />;
}
