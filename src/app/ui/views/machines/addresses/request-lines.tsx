/** Draws a request's path over the picture of addresses. */
import { useCallback, useState, type ReactNode } from "react";
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import type { RequestPath } from "../../../core/settings/ui-store";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../../shared/kit/measured-arrows";
import { callLegs, type Leg } from "./call-legs";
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
function travelled(legs: readonly Leg[], { kind }: Packet): readonly Leg[] {
  const made = legs.filter(({ state }) => state !== "next");
  return kind === "response" ? made.toReversed() : made;
}

const keyOf = ({ from, to }: Leg, { stop }: RequestPath, { kind }: Packet): string =>
  [stop?.trace.id, from, to, kind === "response"].join();

interface RequestLinesProps {
  readonly path: RequestPath;
  readonly packet: Packet;
}

/** The legs of the stop that was displayed before. Only the dot depends on them, so a link needs none. */
function useLegsBefore({ path, packet }: RequestLinesProps): readonly string[] {
  const stop = `${path.stop?.trace.id} ${path.stop?.index}`;
  const now = travelled(callLegs(path, packet), packet).map((leg) => keyOf(leg, path, packet));
  const [seen, setSeen] = useState({ stop, now, before: now.slice(0, 0) });
  if (seen.stop !== stop) setSeen({ stop, now, before: seen.now });
  return seen.before;
}

export function RequestLines({ path, packet }: RequestLinesProps): ReactNode {
  const before = useLegsBefore({ path, packet });
  const route = useCallback(
    (measurement: Measurement): readonly MeasuredArrow[] => {
      const { parent, em, boxOf } = measurement;
      const obstacles = [...parent.querySelectorAll(".pod, .hop-box")].flatMap((one) => boxOf(one) ?? []);
      const legs = callLegs(path, packet);
      const made = travelled(legs, packet);
      const added = made.filter((leg) => !before.includes(keyOf(leg, path, packet)));
      const isResponse = packet.kind === "response";
      return legs.flatMap((leg): MeasuredArrow | [] => {
        const [from, to] = [endOf(leg.from, measurement), endOf(leg.to, measurement)];
        if (!from || !to) return [];
        const forward = routeOf(from, to, { em, obstacles });
        const points = isResponse ? forward.toReversed() : forward;
        const number = made.indexOf(leg) + 1;
        return {
          points,
          meaning: isResponse ? "response" : "request",
          state: leg.state === "next" ? "ahead" : leg.state,
          radius: 0.3,
          label: number > 0 ? { at: numberPlace(points, em), number } : undefined,
          order: added.includes(leg) ? [added.indexOf(leg), added.length] : undefined,
          "data-leg": leg.state,
        };
      });
    },
    [path, packet, before],
  );
  return <MeasuredArrows route={route} />;
}
