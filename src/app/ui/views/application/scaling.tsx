/** An autoscaler's charts, from cause to effect: the load, each metric against its target, and the replicas. */
import { clsx } from "clsx";
import { use, type ReactNode } from "react";
import { applicationMessages } from "../../../i18n/application";
import { text } from "../../../i18n/text";
import { exactSpanText } from "../../../i18n/units";
import { reasonText } from "../../../i18n/why";
import type { MetricHistory, ScalingHistory } from "../../../../scene/application/types";
import { asSteps, type Sample } from "../../../../shared/contracts/samples";
import { baseName } from "../../../../shared/text/path";
import { Card } from "../shared/kit/card";
import { Frame } from "../shared/kit/frame";
import { Curve, Level, PlotLabel, shareOfTime, type PlotScale } from "../shared/kit/plot";
import { useIsOnSlide } from "../shared/on-slide";
import { replicasText } from "./replicas-text";
import { RequestsContext } from "./use-application";

const MINUTE = 60_000_000;
const TICK_STEPS = [0.5, 1, 2, 5].map((minutes) => minutes * MINUTE);
const MAX_TICKS = 5;
/** The space above the highest value holds a label. */
const HEADROOM = 1.35;
/** Labels need this share of the axis. */
const LABEL_SHARE = 0.07;
/** A reported usage is the average over the interval between two scrapes of metrics-server. */
const MEASURED_OVER = MINUTE / 4;
const FORMS = [
  { name: "wide", w: 30 },
  { name: "upright", w: 20 },
];
/** The columns of a chart's heading, and of its plot. */
const COLUMNS = "grid grid-cols-[8.4em_minmax(0,1fr)] px-[0.6em] in-data-[form=upright]:grid-cols-1";

type Range = Omit<PlotScale, "max">;
const maxOf = (samples: readonly Sample[]): number =>
  samples.reduce((max, { value }) => Math.max(max, value), 0);

interface ChartProps {
  readonly kind: "load" | "metric" | "replicas";
  readonly title: string;
  readonly value: string;
  readonly note?: string;
  readonly className: string;
  readonly children: ReactNode;
}

const Chart = ({ kind, title, value, note, className, children }: ChartProps): ReactNode => (
  <Card
    as="section"
    surface="zone"
    className={clsx(COLUMNS, "py-[0.3em] in-data-[form=upright]:grid-rows-[auto_1fr]", className)}
    data-chart={kind}
    aria-label={title}
  >
    <header
      className={clsx(
        "flex min-w-0 flex-col justify-center gap-x-[0.6em] in-data-[form=upright]:flex-row",
        "in-data-[form=upright]:flex-wrap in-data-[form=upright]:items-baseline in-data-[form=upright]:justify-start",
      )}
    >
      <b className="truncate text-ink">{title}</b>
      <b className="text-largest leading-[1.1]">{value}</b>
      {note && <small>{note}</small>}
    </header>
    <div
      className={clsx("relative border-b border-line2", kind === "load" ? "min-h-[2.4em]" : "min-h-[5.4em]")}
    >
      {children}
    </div>
  </Card>
);

function MetricChart({
  metric,
  range,
}: {
  readonly metric: MetricHistory;
  readonly range: Range;
}): ReactNode {
  const words = applicationMessages().scaling;
  const { name, target, current } = metric;
  // Drawn from its report on, a value would lie above the replicas that it caused.
  const periods = metric.periods.map(({ samples, to }) => ({
    samples: samples.map((sample) => ({ ...sample, at: Math.max(range.from, sample.at - MEASURED_OVER) })),
    to,
  }));
  const samples = periods.flatMap((period) => period.samples);
  const highest = maxOf(samples);
  const scale = { ...range, max: HEADROOM * Math.max(highest, 1.5 * target.value, 1) };
  const peak = samples.find(({ value }) => value === highest && value > 1.1 * target.value);
  // The target's label keeps away from the peak.
  const isPeakEarly = peak !== undefined && shareOfTime(scale, peak.at) < 0.5;
  return (
    <Chart
      kind="metric"
      className="grow-5 text-pull"
      title={name === "cpu" || name === "memory" ? words.usage(text.placement[name]) : name}
      value={current?.text ?? words.unknown}
      note={target.text.endsWith("%") ? words.ofRequests : ""}
    >
      {periods.map((period, index) => (
        <Curve key={index} scale={scale} samples={asSteps(period.samples, period.to)} />
      ))}
      <Level className="text-gold" scale={scale} sample={target} />
      <PlotLabel
        className={clsx("text-gold", isPeakEarly && "-translate-x-full")}
        scale={scale}
        sample={{ ...target, at: isPeakEarly ? range.to : range.from }}
        data-target
      >
        {words.target(target.text)}
      </PlotLabel>
      {peak && (
        <PlotLabel
          className={clsx(shareOfTime(scale, peak.at) > 0.85 && "-translate-x-1/2")}
          scale={scale}
          sample={peak}
        >
          {peak.text}
        </PlotLabel>
      )}
    </Chart>
  );
}

function ReplicasChart({
  history,
  range,
}: {
  readonly history: ScalingHistory;
  readonly range: Range;
}): ReactNode {
  const words = applicationMessages().scaling;
  const { desired, ready, min, max, to, workload } = history;
  const scale = {
    ...range,
    max: HEADROOM * Math.max(maxOf(desired), maxOf(ready), Math.min(max, 2 * min), 1),
  };
  const limit = { at: range.from, value: max };
  const hasRoom = ({ at }: Sample, index: number): boolean =>
    shareOfTime(scale, desired[index + 1]?.at ?? Infinity) - shareOfTime(scale, at) > LABEL_SHARE;
  return (
    <Chart
      kind="replicas"
      className="grow-3 text-good"
      title={words.replicas(baseName(workload))}
      value={replicasText(desired, to) ?? words.unknown}
      note={words.ready(ready.at(-1)?.value ?? 0)}
    >
      <Curve look="area" scale={scale} samples={asSteps(ready, to)} />
      <Curve look="line" scale={scale} samples={asSteps(desired, to)} />
      {maxOf(desired) >= max && (
        <>
          <Level className="text-gold" scale={scale} sample={limit} />
          <PlotLabel className="translate-y-full text-gold" scale={scale} sample={limit}>
            {`maxReplicas ${max}`}
          </PlotLabel>
        </>
      )}
      {desired.filter(hasRoom).map((sample) => (
        <PlotLabel key={sample.at} className="pl-[0.25em]" scale={scale} sample={sample}>
          {sample.value}
        </PlotLabel>
      ))}
    </Chart>
  );
}

/** Counts from the chart's left edge. */
function Axis({ range }: { readonly range: Range }): ReactNode {
  const length = range.to - range.from;
  const step = TICK_STEPS.find((one) => length / one <= MAX_TICKS) ?? 5 * MINUTE;
  const ages = Array.from({ length: Math.floor((0.92 * length) / step) }, (_, index) => (index + 1) * step);
  return (
    <div className={COLUMNS} aria-hidden>
      <div className="relative -col-end-1 h-[1.25em] text-mut">
        {ages.map((age) => (
          <PlotLabel
            key={age}
            className="-translate-x-1/2 font-normal!"
            scale={{ ...range, max: 1 }}
            sample={{ at: range.from + age, value: 0 }}
          >
            {exactSpanText(age)}
          </PlotLabel>
        ))}
      </div>
    </div>
  );
}

export function Scaling(): ReactNode {
  const { scaling: history } = use(RequestsContext);
  const words = applicationMessages();
  // A slide has its own sentence.
  const isOnSlide = useIsOnSlide();
  if (!history) return <p className="objects-note">{words.scaling.none}</p>;
  const { from, to, load, metrics, workload, decision } = history;
  // The newest change needs room for its label.
  const range = { from, to: from + Math.max(1.5 * MINUTE, (to - from) * (1 + LABEL_SHARE)) };
  return (
    <Frame
      forms={FORMS}
      subject={`${workload} ${metrics.length}`}
      className="flex flex-col gap-[0.35em]"
      data-scaling={workload}
      translate="no"
    >
      {!isOnSlide && (
        <p className="m-0 px-[0.6em] leading-tight wrap-anywhere" data-scaling-decision={decision.cause}>
          {reasonText({ key: "autoscaler", values: { decision } })}
        </p>
      )}
      {load.length > 0 && (
        <Chart
          kind="load"
          className="grow text-mut"
          title={words.scaling.load}
          value={words.rate(Math.round(load.at(-1)?.value ?? 0))}
        >
          <Curve scale={{ ...range, max: 1.1 * maxOf(load) }} samples={asSteps(load, to)} />
        </Chart>
      )}
      {metrics.map((metric, index) => (
        <MetricChart key={index} metric={metric} range={range} />
      ))}
      <ReplicasChart history={history} range={range} />
      <Axis range={range} />
    </Frame>
  );
}
