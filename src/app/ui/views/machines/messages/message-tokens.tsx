/** The control plane's messages outside a beat. With reduced motion, each has a highlighted path and stands still. */
import type { ReactNode } from "react";
import { afterFirst, firstPart } from "../../../../../shared/text/path";
import { useReducedMotion } from "../../../core/hooks/use-media";
import { currentScene, playbackOf, useCluster } from "../../../core/scene/cluster-store";
import { Arrow, Arrows } from "../../shared/kit/arrow";
import type { Point } from "../../shared/kit/geometry";
import { Token } from "../../shared/kit/token";
import { useTruth } from "../../shared/use-scene";
import { textSizeOf } from "../layout/card-plans";
import { processRect } from "../layout/layout";
import { tokenRoute } from "../tokens/token-routes";
import type { Router, StageGeometry } from "../wires/routes";
import { BEND_RADIUS } from "../wires/wire-paths";
import { untilRest } from "./resting-place";
import { useMessageTokens } from "./use-message-tokens";

interface MessageTokensProps {
  readonly layout: StageGeometry;
  readonly route: Router;
}

/** A line without visible length, at the end of another. */
const standingAtEnd = (points: readonly Point[]): Point[] =>
  points.slice(-1).flatMap(([x, y]): Point[] => [
    [x, y - 0.01],
    [x, y],
  ]);

/** A component on standby does nothing with what it learns, and a master's own kubelet is usually not drawn. */
function isBystander(layout: StageGeometry, process: string): boolean {
  const host = firstPart(process);
  if (!layout.masters.includes(host) || !layout.plans.has(host)) return false;
  const { name, role } = currentScene()?.hosts[host]?.processes.find(({ id }) => id === process) ?? {};
  return (role === "standby" && name !== "etcd") || !processRect(layout, host, afterFirst(process));
}

export function MessageTokens({ layout, route }: MessageTokensProps): ReactNode {
  const truth = useTruth();
  const { tokens, remove } = useMessageTokens(
    // A lost message would give away a failure that the user has to find.
    (leg) =>
      (truth || !leg.isLost) &&
      ![leg.from, leg.to].some((one) => isBystander(layout, one)) &&
      tokenRoute(layout, route, leg, false).length > 0,
  );
  const isReduced = useReducedMotion();
  const isPlaying = useCluster((state) => playbackOf(state).playing);
  const size = textSizeOf(layout.detail);
  return tokens.map((token) => {
    const { message, leg, hasLabel, ms, rests } = token;
    const whole = tokenRoute(layout, route, leg, hasLabel);
    if (whole.length === 0) return null;
    const stops = rests || isReduced;
    const way = stops ? untilRest(whole, leg) : whole;
    return (
      <div key={message.id}>
        {stops && (
          <Arrows em={size} className="beat-path" clipPath="url(#beside-balancer)">
            <Arrow
              points={tokenRoute(layout, route, leg, false)}
              radius={BEND_RADIUS / size}
              meaning={leg.kind === "watch" ? "watch" : "request"}
              state={leg.isLost ? "failed" : "current"}
            />
          </Arrows>
        )}
        <Token
          leg={leg}
          points={isReduced ? standingAtEnd(way) : way}
          ms={rests ? ms / 2 : isReduced ? 2 * ms : ms}
          within={layout.size.w}
          hasLabel={hasLabel}
          isFrozen={!isPlaying && !rests}
          onArrival={rests ? undefined : () => remove(token)}
        />
      </div>
    );
  });
}
