/** Draws a request's path, and the lines from outside, over the picture of addresses. */
import { useCallback, useMemo, useState, type ReactNode } from "react";
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import type { NodeAddresses } from "../../../../worker/protocol/protocol";
import type { RequestPath } from "../../../core/settings/ui-store";
import type { Point } from "../../shared/kit/geometry";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../../shared/kit/measured-arrows";
import { callLegs, withoutRules, type Leg } from "./call-legs";
import { permanentLines, type Entrance } from "./entrance";
import { entranceRoutes, leavesPort } from "./entrance-routes";
import { numberPlace, routeOf, type End } from "./leg-routes";
import type { Packet } from "./packet";

function endOf(end: string, { parent, boxOf }: Measurement): End | undefined {
  const find = (name: string, value: string): Element | null =>
    parent.querySelector(`[data-${name}="${CSS.escape(value)}"]`);
  const [host = "", name] = end.split("/");
  const card = find("end", `${host}/`) ?? find("end", end);
  const [node, pods] = [boxOf(card), boxOf(card?.querySelector(".addressed-pods"))];
  if (!node || !pods) {
    const all = boxOf(".addressed-nodes");
    return node && all && { kind: "outside", box: node, node: all, pods: all };
  }
  const isRules = end === `${host}/${NODE_RULES}`;
  const box = boxOf(isRules ? find("rules", host) : name ? find("end", end) : null);
  return { kind: !box ? "node" : isRules ? "rules" : "pod", box: box ?? node, node, pods };
}

/** The legs in the order and the direction in which the packet takes them. */
function travelled(legs: readonly Leg[], packet: Packet | undefined): readonly Leg[] {
  const made = legs.filter(({ state }) => state !== "next");
  return packet?.kind === "response" ? made.toReversed() : made;
}

interface RequestLinesProps {
  readonly path: RequestPath | undefined;
  readonly packet: Packet | undefined;
  readonly entrance: Entrance | undefined;
  readonly nodes: readonly NodeAddresses[];
  readonly hasRules: boolean;
}

const keyOf = ({ from, to }: Leg, { path, packet }: Pick<RequestLinesProps, "path" | "packet">): string =>
  [path?.stop?.trace.id, from, to, packet?.kind === "response"].join();

/** The legs of the stop that was displayed before. Only the dot depends on them, so a link needs none. */
function useLegsBefore(now: readonly string[], path: RequestPath | undefined): readonly string[] {
  const stop = `${path?.stop?.trace.id} ${path?.stop?.index}`;
  const [seen, setSeen] = useState<{ stop: string; now: typeof now; before: typeof now }>({
    stop,
    now,
    before: [],
  });
  if (seen.stop !== stop) setSeen({ stop, now, before: seen.now });
  return seen.before;
}

function innerRoutes(
  legs: readonly Leg[],
  measurement: Measurement,
): readonly (readonly Point[] | undefined)[] {
  const { parent, em, boxOf } = measurement;
  const obstacles = [...parent.querySelectorAll(".pod, .hop-box")].flatMap((one) => boxOf(one) ?? []);
  return legs.map((leg) => {
    const [from, to] = [endOf(leg.from, measurement), endOf(leg.to, measurement)];
    return from && to && routeOf(from, to, { em, obstacles });
  });
}

export function RequestLines({ path, packet, entrance, nodes, hasRules }: RequestLinesProps): ReactNode {
  const legs = useMemo(() => {
    const all = path && packet ? callLegs(path, packet) : [];
    return hasRules ? all : withoutRules(all);
  }, [path, packet, hasRules]);
  const made = useMemo(() => travelled(legs, packet), [legs, packet]);
  const keys = made.map((leg) => keyOf(leg, { path, packet }));
  const before = useLegsBefore(keys, path);
  const route = useCallback(
    (measurement: Measurement): readonly MeasuredArrow[] => {
      const [permanent, routes] = entrance
        ? entranceRoutes(permanentLines(entrance, nodes), legs, measurement)
        : [[], innerRoutes(legs, measurement)];
      const added = made.filter((leg) => !before.includes(keyOf(leg, { path, packet })));
      // The line from a port to the rules only continues the line to the port.
      const numbered = [...made, ...legs.filter((leg) => !made.includes(leg))].filter(
        (leg) => !leavesPort(leg) || !leg.to.endsWith(`/${NODE_RULES}`),
      );
      const isResponse = packet?.kind === "response";
      const arrows = legs.flatMap((leg, at): MeasuredArrow | [] => {
        const points = isResponse ? routes[at]?.toReversed() : routes[at];
        if (!points) return [];
        const number = numbered.indexOf(leg) + 1;
        return {
          points,
          meaning: isResponse ? "response" : "request",
          state: leg.state === "next" ? "ahead" : leg.state,
          radius: 0.3,
          label: number > 0 ? { at: numberPlace(points, measurement.em), number } : undefined,
          order: added.includes(leg) ? [added.indexOf(leg), added.length] : undefined,
          "data-leg": leg.state,
        };
      });
      return [...permanent, ...arrows];
    },
    [path, packet, entrance, nodes, legs, made, before],
  );
  return <MeasuredArrows route={route} />;
}
