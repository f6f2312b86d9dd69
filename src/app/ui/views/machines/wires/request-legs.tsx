/** Draws the path of a traced request. Its styles come with the tour. */
import type { ReactNode } from "react";
import { firstPart } from "../../../../../shared/text/path";
import type { RequestPath } from "../../../core/settings/ui-store";
import { isOutside } from "../layout/lanes";
import { podsOn } from "../../shared/use-scene";
import { createRouter, pointAlongRoute, type StageGeometry } from "./routes";

interface RequestLegsProps {
  readonly layout: StageGeometry;
  readonly path: RequestPath;
}

/** The route fraction for the arrow tip. It is below 1, because a zero-length last segment has no direction. */
const TIP = 0.9999;

export function RequestLegs({ layout, path: { legs, entry } }: RequestLegsProps): ReactNode {
  // Only the leg of a load balancer passes a Service's card. All others run above that row.
  const viaEntry = createRouter(layout, podsOn);
  const direct = createRouter({ ...layout, shown: [] }, podsOn);
  return (
    <svg className="request-path" aria-hidden>
      {legs.map(({ from, to, state }, at) => {
        const routeOf = entry && [from, to].map(firstPart).some(isOutside) ? viaEntry : direct;
        // An API server connects straight to a kubelet.
        const route = routeOf(from, to, [], true);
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
