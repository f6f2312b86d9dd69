/** Values over time, with the levels that they are compared with. It fills its positioned parent. */
import { clsx } from "clsx";
import type { ComponentProps, CSSProperties, ReactNode } from "react";
import type { Sample } from "../../../../../shared/contracts/samples";

export interface PlotScale {
  readonly from: number;
  readonly to: number;
  /** The value at the upper edge. The lower edge is zero. */
  readonly max: number;
}

export const shareOfTime = ({ from, to }: PlotScale, at: number): number => (at - from) / (to - from || 1);
const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;
const placeOf = (scale: PlotScale, { at, value }: Sample): CSSProperties => ({
  left: percent(shareOfTime(scale, at)),
  bottom: percent(value / scale.max),
});

interface CurveProps extends Omit<ComponentProps<"svg">, "scale"> {
  readonly scale: PlotScale;
  /** In order of time. Straight lines join them, in the text's color. */
  readonly samples: readonly Sample[];
  readonly look?: "line" | "area" | "both";
}

export function Curve({ scale, samples, look = "both", className, ...rest }: CurveProps): ReactNode {
  const points = samples.map(({ at, value }) =>
    [1000 * shareOfTime(scale, at), 1000 * (1 - value / scale.max)].map((one) => one.toFixed(1)),
  );
  const [first, last] = [points[0], points.at(-1)];
  if (!first || !last) return null;
  const line = `M${points.join("L")}`;
  return (
    <svg
      // Samples before the scale's start are cut off, but not the width of a stroke along another edge.
      className={clsx(
        "absolute inset-0 size-full overflow-visible [clip-path:inset(-1em_-1em_-1em_0)]",
        className,
      )}
      viewBox="0 0 1000 1000"
      preserveAspectRatio="none"
      aria-hidden
      {...rest}
    >
      {look !== "line" && <path d={`${line}V1000H${first[0]}Z`} fill="currentColor" fillOpacity={0.2} />}
      {look !== "area" && (
        <path
          className="fill-none stroke-current stroke-[0.16em]"
          d={line}
          strokeLinejoin="round"
          vectorEffect="non-scaling-stroke"
        />
      )}
    </svg>
  );
}

/** A limit or a target, from the sample's time on. */
export function Level({
  scale,
  sample,
  className,
}: {
  readonly scale: PlotScale;
  readonly sample: Sample;
  readonly className: string;
}): ReactNode {
  return (
    <i
      className={clsx("absolute right-0 translate-y-1/2 border-t-[0.12em] border-dashed", className)}
      style={placeOf(scale, { ...sample, at: Math.max(scale.from, sample.at) })}
    />
  );
}

interface PlotLabelProps extends ComponentProps<"span"> {
  readonly scale: PlotScale;
  /** The label's lower left corner, unless its classes move it. */
  readonly sample: Sample;
}

export const PlotLabel = ({ scale, sample, className, ...rest }: PlotLabelProps): ReactNode => (
  <span
    className={clsx("absolute font-semibold whitespace-nowrap", className)}
    style={placeOf(scale, sample)}
    {...rest}
  />
);
