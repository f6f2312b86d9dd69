/** The lines of a pod's drawing: from a container to the one that waits for it, and to its volumes. */
import { useCallback, type ReactNode } from "react";
import type { PodContainer, PodVolume } from "../../../../../scene/pod/types";
import { bottom, centreX, centreY, line, type Point, type Rect } from "../../shared/kit/geometry";
import { MeasuredArrows, type MeasuredArrow, type Measurement } from "../../shared/kit/measured-arrows";
import { between } from "../../shared/kit/polyline";

/** A container's index, and the index of its volume, unless the line leads to the next container. */
type Link = readonly [container: number, volume?: number];

/** Slanted lines, unlike bent ones, share no segment. */
function mountBelow(from: Rect, to: Rect): Point[] {
  const points = between(from, to);
  return points.length === 2
    ? points
    : [
        [centreX(from), bottom(from)],
        [centreX(to), to.y],
      ];
}

function routeLinks(links: readonly Link[], { parent, boxOf }: Measurement): MeasuredArrow[] {
  const containers = Array.from(parent.querySelectorAll("[data-container]"), boxOf);
  const volumes = Array.from(parent.querySelectorAll("[data-pod-volume]"), boxOf);
  const isStacked = parent.closest("[data-form=upright]") !== null;
  return links.flatMap(([at, volume]): MeasuredArrow[] => {
    const [from, to] = [containers[at], volume === undefined ? containers[at + 1] : volumes[volume]];
    if (!from || !to) return [];
    if (volume === undefined) return [{ meaning: "request", points: between(from, to) }];
    if (!isStacked) return [{ meaning: "mounts", points: mountBelow(from, to) }];
    // Each container has its own lane in the left margin.
    const lane = (from.x * (at + 1)) / (containers.length + 1);
    const y = to.y + (to.h * (containers.length - at)) / (containers.length + 1);
    return [
      { meaning: "mounts", points: line([from.x, centreY(from)], centreY(from), lane, y, to.x), radius: 0.3 },
    ];
  });
}

interface ConnectionsProps {
  readonly containers: readonly PodContainer[];
  readonly volumes: readonly PodVolume[];
}

export function Connections({ containers, volumes }: ConnectionsProps): ReactNode {
  // The pod is queried several times a second, but its links stay the same.
  const links = JSON.stringify(
    containers.flatMap(({ name, role }, at): Link[] => [
      ...(role === "init" || role === "sidecar" ? [[at] as const] : []),
      ...volumes.flatMap(({ mounts }, volume): Link[] =>
        mounts.some(({ container }) => container === name) ? [[at, volume]] : [],
      ),
    ]),
  );
  const route = useCallback(
    (measurement: Measurement) => routeLinks(JSON.parse(links), measurement),
    [links],
  );
  return links !== "[]" && <MeasuredArrows route={route} />;
}
