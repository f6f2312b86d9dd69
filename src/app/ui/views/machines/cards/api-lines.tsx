import type { ReactNode } from "react";
import { apiLink } from "../layout/api-links";
import type { CardPlan } from "../layout/card-plans";
import { svgPath, line, type Point } from "../layout/geometry";

interface ApiLinesProps {
  readonly plan: CardPlan;
  /** The names of the components that are drawn as running. */
  readonly running: readonly string[];
}

const MIN_LENGTH = 10;

/** Extends the line between two close boxes into both, since it would look like a dot. */
function withMinLength(points: readonly Point[]): readonly Point[] {
  const [from, to] = points;
  if (points.length > 2 || !from || !to || Math.abs(to[1] - from[1]) >= MIN_LENGTH) return points;
  const top = (from[1] + to[1] - MIN_LENGTH) / 2;
  return line([from[0], top], top + MIN_LENGTH);
}

/** Joins a card's running components to its API server. */
export function ApiLines({ plan, running }: ApiLinesProps): ReactNode {
  return (
    <svg className="api-lines" width={plan.w} height={plan.h} aria-hidden>
      {running.includes("kube-apiserver") &&
        running.map((name) => {
          const points = apiLink(plan, name);
          return points && <path key={name} data-api-line={name} d={svgPath(withMinLength(points))} />;
        })}
    </svg>
  );
}
