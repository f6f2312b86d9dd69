/** Draws the path of a traced request. Its styles come with the tour. */
import type { ReactNode } from "react";
import { firstPart } from "../../../../../shared/text/path";
import type { RequestPath } from "../../../core/settings/ui-store";
import { centreX, right } from "../layout/geometry";
import { isOutside } from "../layout/lanes";
import { podsOn } from "../../shared/use-scene";
import { createRouter, pointAlongRoute, type StageGeometry } from "./routes";

interface RequestLegsProps {
  readonly layout: StageGeometry;
  readonly path: RequestPath;
}

/** The route fraction for the arrow tip. It is below 1, because a zero-length last segment has no direction. */
const TIP = 0.9999;
const LANE_OFFSET = 7;
const BALANCER_CLEARANCE = 20;

/** An API server connects straight to a kubelet, so that leg crosses to the workers beside the API load balancer. */
function tunnelLayout(layout: StageGeometry, ends: readonly string[]): StageGeometry | undefined {
  const server = ends.find((end) => end.endsWith("/kube-apiserver"));
  const master = server && layout.hosts.get(firstPart(server));
  const balancer = layout.hosts.get("load-balancer");
  if (!master || !balancer || !ends.some((end) => end.endsWith("/kubelet"))) return undefined;
  const x = centreX(master);
  const clearX = x < balancer.x - BALANCER_CLEARANCE ? x : Math.max(x, right(balancer) + BALANCER_CLEARANCE);
  return { ...layout, hub: [clearX, layout.hub[1]] };
}

export function RequestLegs({ layout, path: { legs, entry } }: RequestLegsProps): ReactNode {
  // Only the leg of a load balancer passes a Service's card. All others run above that row.
  const viaEntry = createRouter(layout, podsOn);
  const direct = createRouter({ ...layout, shown: [], laneY: layout.services.y - LANE_OFFSET }, podsOn);
  return (
    <svg className="request-path" aria-hidden>
      {legs.map(({ from, to, state }, at) => {
        const routeOf = entry && [from, to].map(firstPart).some(isOutside) ? viaEntry : direct;
        const tunnel = tunnelLayout(layout, [from, to]);
        const route = (tunnel ? createRouter(tunnel, podsOn) : routeOf)(from, to, []);
        if (!route || route.length === 0) return null;
        const { x, y, angle } = pointAlongRoute(route, TIP, { x: 0, y: 0, angle: 0 });
        return (
          <g key={at} data-leg={state}>
            <path d={`M${route.points.join(" ")}`} />
            <polygon
              points="3,0 -12,-9 -12,9"
              transform={`translate(${x} ${y}) rotate(${(angle * 180) / Math.PI})`}
            />
          </g>
        );
      })}
    </svg>
  );
}
