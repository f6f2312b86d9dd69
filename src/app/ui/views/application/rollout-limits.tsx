/** A rollout's two numbers, each with a bar on which a line marks its limit. */
import type { ReactNode } from "react";
import { applicationMessages } from "../../../i18n/application";
import type { Rollout } from "./drawing";
import { LIMIT_ROW, limitsWidth } from "./sizes";

/** The least width of a bar, and of its part for one pod, in em. */
const MIN_WIDTH = { bar: 3, pod: 0.4 };

export function RolloutLimits({
  rollout,
  width,
}: {
  readonly rollout: Rollout;
  readonly width: number;
}): ReactNode {
  const { total, maxTotal, available, minAvailable, terminating } = rollout;
  const scale = Math.max(1, total, maxTotal, available);
  const bar = width - limitsWidth(rollout) - 0.5;
  const pod = bar / scale;
  const rows = [
    { name: "total", count: total, limit: maxTotal },
    { name: "available", count: available, limit: minAvailable },
  ] as const;
  const [pods, availability] = rows.map(({ name, count, limit }) => (
    <p
      key={name}
      className="application-limit"
      data-rollout-limit={name}
      style={{ height: `${LIMIT_ROW}em` }}
    >
      {applicationMessages().limits[name](count, limit)}
      {bar >= MIN_WIDTH.bar && (
        <span style={{ width: `${bar}em` }} aria-hidden>
          <i
            style={{
              width: `${count * pod}em`,
              backgroundSize: pod >= MIN_WIDTH.pod ? `${pod}em` : undefined,
            }}
          />
          <b style={{ left: `${limit * pod}em` }} />
        </span>
      )}
    </p>
  ));
  return (
    <>
      {pods}
      {terminating > 0 && (
        <p className="text-mut" style={{ height: `${LIMIT_ROW}em` }}>
          {applicationMessages().terminating(terminating)}
        </p>
      )}
      {availability}
    </>
  );
}
