/** Draws a request's path over the picture of addresses. Its styles come with the tour. */
import { useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { NODE_RULES } from "../../../../../shared/contracts/stage-symbols";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import type { RequestPath } from "../../../core/settings/ui-store";
import { rect, type Point, type Rect } from "../../shared/kit/geometry";
import { routeOf, type End } from "./leg-routes";
import { callLegs, type Leg } from "./call-legs";
import type { Packet } from "./packet";

interface Line {
  readonly state: Leg["state"];
  readonly points: readonly Point[];
  /** The packet reaches a machine but none of its pods, or a policy drops it. */
  readonly isLost: boolean;
}

/** The distance of the two lanes below the machines, and the length of an arrowhead (em). */
const LANES = [0.75, 1.1];
const ARROW = 0.6;
const CROSS_ARM = 0.4;

function measure(
  picture: HTMLElement,
  legs: readonly Leg[],
  em: number,
  isDropped: boolean,
): readonly Line[] {
  const origin = picture.getBoundingClientRect();
  // The speaker's window scales its slide.
  const scale = origin.width / picture.offsetWidth || 1;
  const boxOf = (element: Element): Rect => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return rect((x - origin.x) / scale, (y - origin.y) / scale, width / scale, height / scale);
  };
  const find = (name: string, value: string): Element | null =>
    picture.querySelector(`[data-${name}="${CSS.escape(value)}"]`);
  const endOf = (end: string): End | undefined => {
    const [host = "", name] = end.split("/");
    const node = find("end", `${host}/`) ?? find("end", end);
    const pods = node?.querySelector(".addressed-pods");
    if (!node || !pods) return node ? { kind: "outside", box: boxOf(node) } : undefined;
    const isRules = end === `${host}/${NODE_RULES}`;
    const part = isRules ? find("rules", host) : name && find("end", end);
    if (!part) return { kind: "node", box: boxOf(node), host, pods: boxOf(pods) };
    const hasHopBox = Boolean(node.querySelector(".hop-box")?.clientHeight);
    return { kind: isRules ? "rules" : "pod", box: boxOf(part), host, pods: boxOf(pods), hasHopBox };
  };
  const nodes = picture.querySelector(".addressed-nodes");
  const { y, h } = nodes ? boxOf(nodes) : rect(0, 0, 0, 0);
  return legs.flatMap(({ from, to, state }) => {
    const [start, end] = [endOf(from), endOf(to)];
    const lane = y + h + (LANES[Number(start?.kind === "outside")] ?? 0) * em;
    const isLost = state === "failed" && (isDropped || end?.kind === "node");
    return start && end ? { state, isLost, points: routeOf(start, end, lane, em) } : [];
  });
}

function Arrow({ points, state, isLost, em }: Line & { readonly em: number }): ReactNode {
  const [[x0, y0] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const [angle, size] = [Math.atan2(y - y0, x - x0), ARROW * em];
  if (isLost) {
    const arm = CROSS_ARM * em;
    const cross = `M${x - arm} ${y - arm} ${x + arm} ${y + arm}M${x - arm} ${y + arm} ${x + arm} ${y - arm}`;
    return (
      <g data-leg={state}>
        <path d={`M${points.join(" ")}${cross}`} />
      </g>
    );
  }
  const shaft = [
    ...points.slice(0, -1),
    [x - 0.8 * size * Math.cos(angle), y - 0.8 * size * Math.sin(angle)],
  ];
  return (
    <g data-leg={state}>
      <path d={`M${shaft.join(" ")}`} />
      <polygon
        points={`0,0 ${-size},${-0.6 * size} ${-size},${0.6 * size}`}
        transform={`translate(${x} ${y}) rotate(${(angle * 180) / Math.PI})`}
      />
    </g>
  );
}

export function RequestLines({
  path,
  packet,
}: {
  readonly path: RequestPath;
  readonly packet: Packet;
}): ReactNode {
  const svg = useRef<SVGSVGElement>(null);
  const [drawn, setDrawn] = useState<{ readonly lines: readonly Line[]; readonly em: number }>();
  useLayoutEffect(() => {
    const picture = svg.current?.parentElement;
    if (!picture) return undefined;
    const update = (): void => {
      const em = Number.parseFloat(getComputedStyle(picture).fontSize);
      const lines = measure(picture, callLegs(path, packet), em, packet.kind === "policy").map((line) =>
        packet.kind === "response" ? { ...line, points: line.points.toReversed() } : line,
      );
      setDrawn((before) => (deepEqual(before, { lines, em }) ? before : { lines, em }));
    };
    // Pods come and go without a render of this component. An observer also reports once at its start.
    const observer = new ResizeObserver(update);
    for (const part of [picture, ...picture.querySelectorAll("[data-end], [data-rules]")])
      observer.observe(part);
    return () => observer.disconnect();
  });
  return (
    <svg ref={svg} className="request-path" aria-hidden>
      {drawn?.lines.map((line, at) => (
        <Arrow key={at} {...line} em={drawn.em} />
      ))}
    </svg>
  );
}
