import type { ReactNode } from "react";
import type { Chart } from "../../../../../engine/controller-tests/results";
import { testResultMessages } from "../../../../i18n/test-results";
import { styled } from "../../../core/components/styled";

/** Two labels that are closer than this percentage of the height would overlap. */
const MIN_LABEL_GAP = 22;

const Label = styled("span", "absolute -translate-y-1/2 px-[0.5em] text-smaller whitespace-nowrap");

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
    <div
      className="relative my-[0.5em] mr-[5.4em] ml-[1.6em] h-[4.4em] text-mut"
      role="img"
      aria-label={messages.chart(highest, last.have, last.wanted)}
    >
      <svg
        className="size-full overflow-visible"
        fill="none"
        viewBox="0 0 104 100"
        preserveAspectRatio="none"
      >
        <path
          d={path("wanted")}
          className="stroke-current stroke-2"
          strokeDasharray="6 5"
          vectorEffect="non-scaling-stroke"
        />
        <path d={path("have")} className="stroke-(--verdict) stroke-3" vectorEffect="non-scaling-stroke" />
      </svg>
      {ticks.map((count) => (
        <Label key={count} style={{ top: `${y(count)}%`, right: "100%" }}>
          {count}
        </Label>
      ))}
      <Label style={{ top: `${y(last.wanted)}%`, left: "100%" }}>{messages.wanted}</Label>
    </div>
  );
}
