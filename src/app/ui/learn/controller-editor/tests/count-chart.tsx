import type { ReactNode } from "react";
import type { Chart } from "../../../../../engine/controller-tests/results";
import { testResultMessages } from "../../../../i18n/test-results";

/** Two labels that are closer than this percentage of the height would overlap. */
const MIN_LABEL_GAP = 22;

/** A step chart of the actual and the wanted count. Labels are HTML, so that the plot can stretch. */
export function CountChart({ points }: { readonly points: Chart }): ReactNode {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined || last.at === first.at) return null;
  const messages = testResultMessages();
  const highest = Math.max(...points.map(({ have }) => have));
  const top = Math.max(1, highest, ...points.map(({ wanted }) => wanted));
  const x = (at: number): number => (100 * (at - first.at)) / (last.at - first.at);
  const y = (count: number): number => 100 - (100 * count) / top;
  const path = (series: "have" | "wanted"): string =>
    `M0 ${y(first[series])}${points.map((point) => `H${x(point.at)}V${y(point[series])}`).join("")}H104`;
  const ticks = [last.wanted, top, last.have, 0].filter((count, i, all) =>
    all.slice(0, i).every((other) => Math.abs(y(other) - y(count)) >= MIN_LABEL_GAP),
  );
  return (
    <div className="count-chart" role="img" aria-label={messages.chart(highest, last.have, last.wanted)}>
      <svg viewBox="0 0 104 100" preserveAspectRatio="none">
        <path d={path("wanted")} />
        <path d={path("have")} data-actual />
      </svg>
      {ticks.map((count) => (
        <span key={count} style={{ top: `${y(count)}%`, right: "100%" }}>
          {count}
        </span>
      ))}
      <span style={{ top: `${y(last.wanted)}%`, left: "100%" }}>{messages.wanted}</span>
    </div>
  );
}
