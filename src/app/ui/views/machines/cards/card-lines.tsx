import type { ReactNode } from "react";
import { apiLink, runtimeLink, uplink, uplinkNames } from "../layout/card-lines";
import type { CardPlan } from "../layout/card-plans";
import { Arrow } from "../../shared/kit/arrow";
import { BEND_RADIUS } from "../wires/wire-paths";
import type { Point } from "../../shared/kit/geometry";

interface CardLinesProps {
  readonly plan: CardPlan;
  /** The names of the components that are drawn as running. */
  readonly running: readonly string[];
  /** The provider's line leads to this card. */
  readonly leadsCloud: boolean;
}

const FRAME_RADIUS = 9;

/** Joins a card's components to its API server, to containerd, and to the wires at its edge. */
export function CardLines({ plan, running, leadsCloud }: CardLinesProps): ReactNode {
  const { runtime } = plan;
  const dashedUnlessRunning = (points: readonly Point[] | undefined, ...ends: readonly string[]): ReactNode =>
    points && (
      <Arrow
        key={ends.join()}
        points={points}
        radius={BEND_RADIUS / 16}
        meaning={ends.every((end) => running.includes(end)) ? "idle" : "former"}
      />
    );
  return (
    <svg className="card-lines" width={plan.w} height={plan.h} aria-hidden>
      {runtime && <rect x={runtime.x} y={runtime.y} width={runtime.w} height={runtime.h} rx={FRAME_RADIUS} />}
      {running.includes("kube-apiserver") &&
        running.map((name) => {
          const points = apiLink(plan, name);
          return points && <Arrow key={name} points={points} meaning="idle" data-api-line={name} />;
        })}
      <g className="uplinks">
        {uplinkNames(plan)
          .filter((name) => leadsCloud || name !== "cloud-controller-manager")
          .map((name) => dashedUnlessRunning(uplink(plan, name), name))}
      </g>
      {dashedUnlessRunning(runtimeLink(plan), "kubelet", "containerd")}
    </svg>
  );
}
