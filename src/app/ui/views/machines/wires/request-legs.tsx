/** Draws the path of a traced request. */
import type { ReactNode } from "react";
import { firstPart } from "../../../../../shared/text/path";
import type { RequestPath } from "../../../core/settings/ui-store";
import { isOutside } from "../layout/lanes";
import { podsOn } from "../../shared/use-scene";
import { Arrow, Arrows } from "../../shared/kit/arrow";
import { cornersOf } from "./causal-path";
import { createRouter, type StageGeometry } from "./routes";

interface RequestLegsProps {
  readonly layout: StageGeometry;
  readonly path: RequestPath;
}

/** Larger than the map's text, so that the path stands out from the wires. */
const EM = 24;

export function RequestLegs({ layout, path: { legs, entry } }: RequestLegsProps): ReactNode {
  // Only the leg of a load balancer passes a Service's card. All others run above that row.
  const viaEntry = createRouter(layout, podsOn);
  const direct = createRouter({ ...layout, shown: [] }, podsOn);
  return (
    <Arrows em={EM} className="request-path">
      {legs.map(({ from, to, state }, at) => {
        const routeOf = entry && [from, to].map(firstPart).some(isOutside) ? viaEntry : direct;
        // An API server connects straight to a kubelet.
        const route = routeOf(from, to, [], true);
        const isPassed = state === "done";
        return (
          <Arrow
            key={at}
            points={cornersOf(route)}
            meaning="request"
            state={state === "next" ? "ahead" : state}
            end={isPassed ? "none" : undefined}
            data-leg={state}
          />
        );
      })}
    </Arrows>
  );
}
