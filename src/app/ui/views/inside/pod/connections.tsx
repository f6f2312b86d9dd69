/** The lines of a pod's drawing: from a container to the next in start order, to those it calls, and to volumes. */
import { useCallback, type ReactNode } from "react";
import type { PodContainer } from "../../../../../scene/pod/types";
import { bottom, centreX, centreY, line, right, type Point, type Rect } from "../../shared/kit/geometry";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../../shared/kit/measured-arrows";
import { between } from "../../shared/kit/polyline";
import type { DrawnVolume } from "./drawn-volumes";

/** A container's index, and the index of its volume, unless the line leads to the next container. */
type Link = readonly [container: number, volume?: number, meaning?: "mounts" | "refers"];

/**
 * Slanted lines, unlike bent ones, share no segment.
 * @param top the top of the first row of volumes, below which a line keeps to its volume's column
 */
function lineBelow(from: Rect, to: Rect, top: number): Point[] {
  const points = between(from, to);
  return points.length === 2
    ? points
    : [
        [centreX(from), bottom(from)],
        [centreX(to), top],
        [centreX(to), to.y],
      ];
}

function routeLinks(links: readonly Link[], { parent, boxOf }: Measurement): MeasuredArrow[] {
  const containers = Array.from(parent.querySelectorAll("[data-container]"), boxOf);
  const volumes = Array.from(parent.querySelectorAll(".pod-volume"), boxOf);
  const isStacked = parent.closest("[data-form=upright]") !== null;
  return links.flatMap(([at, volume, meaning = "mounts"]): MeasuredArrow[] => {
    const [from, to] = [containers[at], volume === undefined ? containers[at + 1] : volumes[volume]];
    if (!from || !to) return [];
    if (volume === undefined) return [{ meaning: "request", points: between(from, to) }];
    if (!isStacked) return [{ meaning, points: lineBelow(from, to, Math.min(to.y, volumes[0]?.y ?? to.y)) }];
    // Each container has its own lane in the left margin.
    const lane = (from.x * (at + 1)) / (containers.length + 1);
    const y = to.y + (to.h * (containers.length - at)) / (containers.length + 1);
    return [{ meaning, points: line([from.x, centreY(from)], centreY(from), lane, y, to.x), radius: 0.3 }];
  });
}

/** The indexes of the caller and the callee. */
type Call = readonly [from: number, to: number, address: string, isOk: boolean];

function routeCalls(calls: readonly Call[], { parent, em, boxOf }: Measurement): MeasuredArrow[] {
  const containers = Array.from(parent.querySelectorAll("[data-container]"), boxOf);
  const isStacked = parent.closest("[data-form=upright]") !== null;
  return calls.flatMap(([caller, callee, text, isOk]): MeasuredArrow[] => {
    const [from, to] = [containers[caller], containers[callee]];
    if (!from || !to) return [];
    const arrow = { meaning: "request", state: isOk ? "ok" : "failed", radius: 0.4, order: [0, 1] } as const;
    // The labels of several calls would overlap. The callers' cards have the same addresses.
    const label = (at: Point, anchor: "start" | "middle") =>
      calls.length === 1 && { label: { at, text, anchor } };
    // Calls in opposite directions must not share a line.
    const side = (caller < callee ? 1 : -1) * em;
    if (!isStacked) {
      const [x0, x1, y] = [centreX(from) + side, centreX(to) + side, from.y - 1.1 * em - side / 6];
      const points: Point[] = [
        [x0, from.y],
        [x0, y],
        [x1, y],
        [x1, to.y],
      ];
      return [{ ...arrow, points, ...label([(x0 + x1) / 2, y - 0.7 * em], "middle") }];
    }
    if (Math.abs(caller - callee) > 1) {
      const x = right(from) + 1.1 * em + side / 6;
      return [
        {
          ...arrow,
          points: [
            [right(from), centreY(from)],
            [x, centreY(from)],
            [x, centreY(to)],
            [right(to), centreY(to)],
          ],
        },
      ];
    }
    const x = from.x + from.w / 4 + side;
    const [y0, y1] = caller < callee ? [bottom(from), to.y] : [from.y, bottom(to)];
    return [
      {
        ...arrow,
        points: [
          [x, y0],
          [x, y1],
        ],
        ...label([x + 0.6 * em, (y0 + y1) / 2], "start"),
      },
    ];
  });
}

interface ConnectionsProps {
  readonly showsCalls: boolean;
  readonly containers: readonly PodContainer[];
  readonly volumes: readonly DrawnVolume[];
}

export function Connections({ containers, volumes, showsCalls }: ConnectionsProps): ReactNode {
  // The pod is queried several times a second, but its links stay the same.
  const links = JSON.stringify(
    containers.flatMap(({ name, role }, at): Link[] => [
      ...(role === "init" || role === "sidecar" ? [[at] as const] : []),
      ...volumes.flatMap(({ mounts, readers }, volume): Link[] => {
        if (mounts.some(({ container }) => container === name)) return [[at, volume]];
        return readers.includes(name) ? [[at, volume, "refers"]] : [];
      }),
    ]),
  );
  const calls = JSON.stringify(
    (showsCalls ? containers : []).flatMap((caller, at) =>
      caller.calls.map(({ to, address, isOk }): Call => [
        at,
        containers.findIndex(({ name }) => name === to),
        address,
        isOk,
      ]),
    ),
  );
  const route = useCallback(
    (measurement: Measurement) => [
      ...routeLinks(JSON.parse(links), measurement),
      ...routeCalls(JSON.parse(calls), measurement),
    ],
    [links, calls],
  );
  return (links !== "[]" || showsCalls) && <MeasuredArrows route={route} />;
}
