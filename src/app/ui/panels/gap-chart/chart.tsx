/** The gap chart. Lines are SVG that stretches with the dock; labels are HTML and keep their size. */
import { clsx } from "clsx";
import { useRef } from "react";
import type { ReactNode } from "react";
import type { GapView } from "../../../../scene/gap/types";
import { gapMessages } from "../../../i18n/gap";
import { formatCaption } from "../../../i18n/captions";
import { exactSpanText } from "../../../i18n/units";
import { marksOf, placeMarks, type PlacedMark } from "./marks";
import { useSizeInEm } from "../../core/hooks/use-size";
import { countTicks, placeOf, scaleOf, stepPath, timeTicks, type Scale, type Size } from "./scale";
import { goToMark, Scrubber } from "./scrubber";
import { intervalLabels } from "./table";
import { UsersRow } from "./users-row";
import { RowName } from "./row-name";

/** Margin left of the plot, in em (see `Chart`). */
const GUTTER = 4;

interface LayerProps {
  readonly view: GapView;
  readonly scale: Scale;
}

function Lines({
  view: { curve, other },
  scale,
  marks,
}: LayerProps & { readonly marks: readonly PlacedMark[] }): ReactNode {
  const actual = stepPath(curve, "actual", scale);
  const believed = stepPath(curve, "believed", scale);
  return (
    <svg
      className="absolute inset-0 size-full overflow-visible"
      viewBox="0 0 100 100"
      preserveAspectRatio="none"
      aria-hidden
    >
      {/* The next area covers this one except where believed exceeds actual. */}
      <path className="gap-unnoticed" d={`${believed}V100H0Z`} />
      <path className="gap-available" d={`${actual}V100H0Z`} />
      <path data-series="actual" d={actual} />
      <path className="gap-guides" d={marks.map(({ x, label }) => `M${x} ${label ? -5 : 92}V100`).join("")} />
      <path data-series="believed" d={believed} />
      {other && <path data-series="other" d={stepPath(other, "actual", scale)} />}
      <path data-series="desired" d={stepPath(curve, "desired", scale)} transform="translate(0 -3)" />
    </svg>
  );
}

/** Places each label inside the gap if a line of text fits, otherwise below it. */
function IntervalLabels({ view, scale, size }: LayerProps & { readonly size: Size }): ReactNode {
  const { x, y, widthOf } = scale;
  const line = 130 / size.height;
  return view.stretches.map((stretch, i) => {
    const { key, from, to, low, high } = stretch;
    const words = intervalLabels(stretch);
    const label = [...words, ...(key === "unnoticed" ? [exactSpanText(to - from)] : [])].find(
      (one) => widthOf(one) <= x(to) - x(from),
    );
    const middle =
      y(low) - y(high) >= line ? (y(low) + y(high)) / 2 : Math.min(y(low) + 0.6 * line, 100 - line / 2);
    return (
      label && (
        <span
          key={i}
          className={clsx(
            "absolute -translate-y-1/2 text-center",
            key === "unnoticed" ? "font-semibold text-bad" : "font-medium",
          )}
          data-stretch={key}
          style={{ ...placeOf(scale, stretch), top: `${middle}%` }}
          aria-hidden
        >
          {label}
        </span>
      )
    );
  });
}

function TimeAxis({ view, scale, size }: LayerProps & { readonly size: Size }): ReactNode {
  const words = gapMessages();
  const { origin, to, now, isCut, curve, other } = view;
  const folded = [curve, other].find((one) => one?.isFolded);
  const note = [
    isCut && words.forgotten,
    folded && words.folded(folded.changes),
    now > to && size.width > 30 && words.unchanged,
  ]
    .filter(Boolean)
    .join(" · ");
  return (
    <div className="gap-axis h-[1.3em] flex-none text-right text-mut">
      {timeTicks(to - origin, size).map((tick) => {
        const [label, x] = [exactSpanText(tick), scale.x(origin + tick)];
        return (
          x + scale.widthOf(label) / 2 < 100 - scale.widthOf(note) && (
            <span key={tick} className="absolute -translate-x-1/2" style={{ left: `${x}%` }} aria-hidden>
              {label}
            </span>
          )
        );
      })}
      {note}
    </div>
  );
}

export function Chart({ view }: { readonly view: GapView }): ReactNode {
  const words = gapMessages();
  const plot = useRef<HTMLDivElement>(null);
  const size = useSizeInEm(plot) ?? { width: 50, height: 6 };
  const scale = scaleOf(view, size);
  const marks = marksOf(view);
  const placed = placeMarks(marks, scale, (-100 * GUTTER) / size.width);
  return (
    <div className="ml-[3.4em] flex flex-1 flex-col *:relative">
      <div className="mb-[0.5em] h-[1.5em] min-h-6 flex-none">
        {placed.map(
          ({ mark, label }) =>
            label && (
              <button
                key={mark.at}
                type="button"
                className={clsx(
                  "absolute h-full rounded-sm font-medium hover:underline",
                  !mark.caption && "text-gold",
                )}
                data-gap-mark={mark.caption?.key ?? "action"}
                style={{ left: `${label.left}%`, width: `${label.width}%` }}
                title={mark.caption ? formatCaption(mark.caption).sentence : mark.words}
                onClick={() => goToMark(mark)}
              >
                {label.words}
              </button>
            ),
        )}
      </div>
      <div ref={plot} className="gap-plot mb-[0.25em] min-h-[3em] flex-1">
        {countTicks(scale.top, size).map((tick) => (
          <RowName key={tick} style={{ top: `${scale.y(tick)}%` }} aria-hidden>
            {tick}
          </RowName>
        ))}
        <Lines view={view} scale={scale} marks={placed} />
        {/* Dims everything after the viewed instant. */}
        {view.time < view.now && (
          <i
            className="absolute -inset-0.5 -top-[0.45em] border-l-3 border-gold bg-bg2/45"
            style={{ left: `${scale.x(view.time)}%` }}
          />
        )}
        <IntervalLabels view={view} scale={scale} size={size} />
        <Scrubber view={view} marks={marks} />
      </div>
      <UsersRow name={words.users} curve={view.curve} scale={scale} />
      {view.other && <UsersRow name={words.otherUsers} curve={view.other} scale={scale} />}
      <TimeAxis view={view} scale={scale} size={size} />
    </div>
  );
}
