/** One row of a pod's timeline. Labels are shortened or omitted where they would overlap. */
import type { ReactNode } from "react";
import { exactSpanText } from "../../../../i18n/units";
import { widthOf } from "../../shared/kit/text";
import { SECOND, type Label } from "./labels";
import type { Bar, Lane, Mark } from "./lanes";
import type { TimeRange } from "./time-range";

export interface Scale extends TimeRange {
  readonly now: number;
  /** The width of a row's track in em. */
  readonly width: number;
  /** Periods that are drawn longer than they were, each by this share of the track. */
  readonly stretches?: readonly (TimeRange & { readonly share: number })[];
}

const progressOf = ({ from, to }: TimeRange, time: number): number =>
  Math.max(0, Math.min(1, (time - from) / (to - from)));

function fractionOf(scale: Scale, time: number): number {
  const { stretches = [] } = scale;
  const lengthAt = (at: number): number =>
    stretches.reduce((sum, one) => sum + one.share * progressOf(one, at), progressOf(scale, at));
  return lengthAt(time) / lengthAt(scale.to);
}
export const percentOf = (scale: Scale, time: number): string => `${fractionOf(scale, time) * 100}%`;
export const offsetOf = (scale: Scale, time: number): number => fractionOf(scale, time) * scale.width;

/** The width of a label in em, including its padding. */
const labelWidth = (text: string): number => widthOf(text) + 0.7;

const fittingText = ({ text, short = "" }: Label, space: number): string | undefined =>
  [text, short].find((one) => labelWidth(one) <= space);

const shareOf = (scale: Scale, { from, to = scale.now }: Bar): number =>
  fractionOf(scale, to) - fractionOf(scale, from);

/** A back-off states its whole length, which shows how the delay grows. */
function barText(scale: Scale, bar: Bar): string | undefined {
  const { kind, from, due, to = due, text } = bar;
  const short =
    kind === "back-off" && to !== undefined && exactSpanText(Math.round((to - from) / SECOND) * SECOND);
  return fittingText(
    short ? { ...bar, text: `${text} ${short}`, short } : bar,
    shareOf(scale, bar) * scale.width,
  );
}

/** In em. */
const MIN_RUN_WIDTH = 0.9;

/** Stretches the scale at each short run that has ended, so that an audience can count the runs. */
export function withVisibleRuns(scale: Scale, lanes: readonly Lane[]): Scale {
  if (scale.width === 0) return scale;
  const stretches = lanes
    .flatMap(({ bars }) => bars)
    .flatMap((bar) => {
      const { kind, from, to = from } = bar;
      const share = MIN_RUN_WIDTH / scale.width - shareOf(scale, bar);
      return kind === "running" && from >= scale.from && to > from && share > 0 ? { from, to, share } : [];
    });
  return { ...scale, stretches };
}

/** Stretches of more than this share of the track make equal periods look unequal. */
const MAX_EVEN_STRETCH = 0.05;

export const isEven = ({ stretches = [] }: Scale): boolean =>
  stretches.reduce((sum, { share }) => sum + share, 0) <= MAX_EVEN_STRETCH;

/** Leaves out each successful pull that is too short for a label. */
export const withoutShortPulls = (lanes: readonly Lane[], scale: Scale): readonly Lane[] =>
  lanes.map((lane) => ({
    ...lane,
    bars: lane.bars.filter(
      (bar) => bar.kind !== "pull" || bar.tone === "bad" || bar.to === undefined || barText(scale, bar),
    ),
  }));

/** Names the containers' bars that are too short for a label. */
export function Legend({
  lanes,
  scale,
}: {
  readonly lanes: readonly Lane[];
  readonly scale: Scale;
}): ReactNode {
  const unlabelled = lanes
    .flatMap(({ kind, bars }) => (kind === "container" ? bars : []))
    .filter(
      (bar) =>
        shareOf(scale, bar) > 0 &&
        (bar.kind === "back-off" ? !barText(scale, bar)?.includes(bar.text) : !barText(scale, bar)),
    );
  return (
    <div className="lane-legend" aria-hidden>
      {Array.from(new Map(unlabelled.map((bar) => [bar.text, bar])).values(), ({ kind, text, tone }) => (
        <small key={text}>
          <i className="lane-bar" data-span={kind} data-tone={tone} /> {text}
        </small>
      ))}
    </div>
  );
}

interface MarksProps {
  readonly marks: readonly Mark[];
  readonly scale: Scale;
}

/** Labels each exit on the side that has space. The newest always has a label; exits under it become short ticks. */
function Exits({ marks, scale }: MarksProps): ReactNode {
  const placed: ReactNode[] = [];
  let freeUntil = scale.width;
  for (const [index, mark] of [...marks.entries()].toReversed()) {
    const { at, tone } = mark;
    const x = offsetOf(scale, at);
    const text = fittingText(mark, Math.max(x, scale.width - x)) || (mark.short ?? mark.text);
    const width = labelWidth(text);
    const isCovered = x > freeUntil;
    const fitsAfter = x + width <= freeUntil;
    const isNewest = placed.length === 0;
    const fitsBefore = x - width >= offsetOf(scale, marks[index - 1]?.at ?? scale.from);
    const isBefore = !isCovered && !fitsAfter && (fitsBefore || (isNewest && x > scale.width / 2));
    freeUntil = Math.min(freeUntil, isBefore ? x - width : x);
    placed.push(
      <span
        key={at}
        className="lane-exit"
        data-tone={tone}
        data-before={isBefore}
        data-covered={isCovered}
        data-at={at}
        title={mark.text}
        style={{ left: percentOf(scale, at), maxWidth: `${isBefore ? x : scale.width - x}em` }}
      >
        {(fitsAfter || isBefore || isNewest) && text}
      </span>,
    );
  }
  return placed;
}

/** Results that are too close for a symbol become strokes: short if passed, and tall if failed. */
function ProbeResults({ marks, scale }: MarksProps): ReactNode {
  return marks.map(({ at, text, short = "", tone }, index) => {
    const gap = Math.min(at - (marks[index - 1]?.at ?? -Infinity), (marks[index + 1]?.at ?? Infinity) - at);
    const space = (gap / (scale.to - scale.from)) * scale.width;
    return (
      <span
        key={index}
        className="lane-probe"
        data-tone={tone}
        data-at={at}
        title={text}
        style={{ left: percentOf(scale, at) }}
      >
        {[short, short.slice(0, 1)].find((one) => one.length * 0.7 <= space)}
      </span>
    );
  });
}

export function LaneRow({ lane, scale }: { readonly lane: Lane; readonly scale: Scale }): ReactNode {
  const { id, kind, name, bars, note } = lane;
  const marks = lane.marks.filter(({ at }) => at >= scale.from);
  if (kind === "exits" && marks.length === 0) return null;
  const Marks = kind === "exits" ? Exits : ProbeResults;
  return (
    <div className="pod-lane" data-lane={id} data-kind={kind} data-pod={lane.pod}>
      <span className="lane-name" title={name}>
        <bdi>{name}</bdi>
      </span>
      <div className="lane-track">
        {bars.map((bar, index) => {
          const { from, to = scale.now } = bar;
          const share = shareOf(scale, bar);
          return (
            to >= scale.from && (
              <span
                key={index}
                className="lane-bar"
                data-span={bar.kind}
                data-tone={bar.tone}
                title={bar.text}
                style={{ left: percentOf(scale, from), width: `${share * 100}%` }}
              >
                {barText(scale, bar)}
              </span>
            )
          );
        })}
        <Marks marks={marks} scale={scale} />
      </div>
      <span className="lane-note" data-tone={note?.tone} title={note?.text}>
        {note?.short ?? note?.text}
      </span>
    </div>
  );
}
