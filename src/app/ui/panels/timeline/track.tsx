/**
 * The timeline of the whole run. Clicking or dragging shows any instant. Marks are user actions, bars are caption
 * counts, and the lines below are other branches.
 */
import { clsx } from "clsx";
import { memo, useEffect, useRef } from "react";
import type { KeyboardEvent, PointerEvent, ReactNode } from "react";
import { useShallow } from "zustand/shallow";
import { clockText, text } from "../../../i18n/text";
import { userActionText } from "../../../i18n/views";
import { isInPast, pastActions, presentTime, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { currentRecording } from "../../core/scene/displayed-scene";
import { onSlowPaint } from "../../core/scene/ticker";
import { lookAt, lookAtTime, switchToBranch } from "../../core/playback/time-navigation";
import { useIsOpen } from "../../core/navigation/navigation";
import { attempt } from "../../core/actions/requests";
import type { BranchView, MarkView } from "../../../worker/protocol/protocol";
import { splitUndoSteps } from "./undo-steps";
import { branchName } from "../../../i18n/branch-name";

const MINUTE = 60e6;
const SECOND = 1e6;
const BARS = 95;
const MAX_BRANCH_LANES = 3;
const LANE_HEIGHT = 5;
const FIRST_LANE = 9;
const RAIL = 17.5;
/** Clicks within this many pixels snap to a mark. */
const SNAP_DISTANCE = 7;

const LINE = "absolute top-4 left-0 h-[3px] rounded-xs";
const KNOB = "absolute top-[11px] -ml-[6.5px] size-[13px] rounded-full";

/** Span of the track (µs): doubles as time goes on, so that marks seldom move. */
export function spanFor(elapsed: number): number {
  let span = 2 * MINUTE;
  while (span < elapsed * 1.15) span *= 2;
  return span;
}

/** Counts the captions in each bucket of the span. */
export function storyBars(times: readonly number[], opened: number, span: number, bars: number): number[] {
  const counts = Array.from({ length: bars }, () => 0);
  for (const at of times) {
    const bar = Math.floor(((at - opened) / span) * bars);
    if (bar >= 0 && bar < bars) counts[bar] = (counts[bar] ?? 0) + 1;
  }
  return counts;
}

interface Scale {
  readonly opened: number;
  readonly span: number;
}

const percent = ({ opened, span }: Scale, time: number): number =>
  Math.min(1, Math.max(0, (time - opened) / span)) * 100;

const Bars = memo(function Bars({ opened, span }: Scale): ReactNode {
  const story = useCluster((state) => state.story);
  const end = useCluster(({ pinned }) => pinned?.time ?? Infinity);
  const counts = storyBars(
    story.map(({ at }) => at).filter((at) => at <= end),
    opened,
    span,
    BARS,
  );
  return counts.map((count, bar) =>
    count === 0 ? null : (
      <i
        key={bar}
        className="absolute bottom-[15px] w-[2.4px] bg-dim opacity-70"
        style={{ left: `${(bar / BARS) * 100}%`, height: Math.min(13, 3 + count * 2) }}
      />
    ),
  );
});

/** A line from where another branch diverges to where it ends. */
function Branch({
  branch,
  lane,
  scale,
}: {
  readonly branch: BranchView;
  readonly lane: number;
  readonly scale: Scale;
}) {
  const from = percent(scale, branch.from);
  const to = Math.max(from + 0.4, percent(scale, branch.to));
  const name = branchName(branch);
  // Branches cannot be switched during a comparison.
  const comparing = useIsOpen("compare");
  return (
    <button
      type="button"
      tabIndex={-1}
      aria-hidden
      className={clsx(
        "absolute rounded-bl-md border-b-[2.5px] border-l-[2.5px] border-gold",
        "after:absolute after:-right-[3px] after:-bottom-[5px] after:size-[7px] after:rounded-full after:bg-gold",
        // Only its lower edge takes clicks, because the knob and the rail lie above that.
        "pointer-events-none before:absolute before:-inset-x-[3px] before:top-full before:h-[7px]",
        !comparing && "before:pointer-events-auto",
      )}
      title={text.branches.switchTo(name)}
      style={{
        left: `${from}%`,
        width: `${to - from}%`,
        top: RAIL,
        height: FIRST_LANE + lane * LANE_HEIGHT,
      }}
      onPointerDown={(event) => event.stopPropagation()}
      onClick={() => attempt(text.branches.switchTo(name), switchToBranch(branch.id))}
    />
  );
}

const Branches = memo(function Branches({ opened, span }: Scale): ReactNode {
  const view = useCluster((state) => state.branches);
  const others = splitUndoSteps(view)
    .listed.filter(({ id }) => id !== view.current)
    .slice(-MAX_BRANCH_LANES);
  return others.map((branch, lane) => (
    <Branch key={branch.id} branch={branch} lane={lane} scale={{ opened, span }} />
  ));
});

/** The instant that a key seeks to; undefined for unhandled keys. */
function timeFor(
  key: string,
  time: number,
  marks: readonly MarkView[],
  end: number,
): number | MarkView | undefined {
  switch (key) {
    case "ArrowLeft":
    case "ArrowDown":
      return time - SECOND;
    case "ArrowRight":
    case "ArrowUp":
      return time + SECOND;
    case "PageUp":
      return marks.find(({ at }) => at > time) ?? end;
    case "PageDown":
      return marks.findLast(({ at }) => at < time) ?? 0;
    case "Home":
      return 0;
    case "End":
      return end;
    default:
      return undefined;
  }
}

/** Shows a time, or the instant just before an action. */
function goTo(to: number | MarkView): void {
  const recording = currentRecording();
  if (typeof to === "number") lookAtTime(to);
  else if (recording) lookAt(recording.before(to));
}

/** The track's slider. Dragging seeks at most once per frame. */
function Rail({ opened, span }: Scale): ReactNode {
  const marks = useCluster(useShallow(pastActions));
  const end = useCluster((state) => Math.floor((presentTime(state) - opened) / SECOND));
  const looking = useCluster((state) =>
    state.looking && isInPast(state) ? Math.floor((state.looking.time - opened) / SECOND) : null,
  );
  const frame = useRef(0);
  const wanted = useRef<number | MarkView>(0);
  const place = (event: PointerEvent<HTMLElement>): void => {
    const box = event.currentTarget.getBoundingClientRect();
    const x = event.clientX - box.left;
    const near = marks.find(
      ({ at }) => Math.abs((percent({ opened, span }, at) / 100) * box.width - x) < SNAP_DISTANCE,
    );
    wanted.current = near && event.type === "pointerdown" ? near : opened + (x / box.width) * span;
    if (frame.current !== 0) return;
    frame.current = requestAnimationFrame(() => {
      frame.current = 0;
      goTo(wanted.current);
    });
  };
  const press = (event: KeyboardEvent<HTMLElement>): void => {
    const { clock, looking: now } = useCluster.getState();
    const to = timeFor(event.key, now?.time ?? clock.time, marks, clock.time);
    if (to === undefined) return;
    event.preventDefault();
    goTo(to);
  };
  const now = clockText(end * SECOND);
  return (
    <div
      // Receives the track's pointer events; only the branches are above it.
      className="absolute inset-0 cursor-pointer touch-none rounded-md"
      role="slider"
      tabIndex={0}
      aria-label={text.transport.track}
      aria-valuemin={0}
      aria-valuemax={end}
      aria-valuenow={looking ?? end}
      aria-valuetext={
        looking === null
          ? text.transport.positionNow(now)
          : text.transport.position(clockText(looking * SECOND), now)
      }
      onKeyDown={press}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        place(event);
      }}
      onPointerMove={(event) => event.buttons === 1 && place(event)}
    />
  );
}

export function Track(): ReactNode {
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  const marks = useCluster(useShallow(pastActions));
  const span = useCluster((state) => spanFor(presentTime(state) - (sceneOf(state)?.openedAt ?? 0)));
  const done = useRef<HTMLDivElement>(null);
  const knob = useRef<HTMLDivElement>(null);
  const looking = useCluster(isInPast);
  const end = useCluster((state) => (state.looking ? presentTime(state) : 0));
  const present = `${percent({ opened, span }, end)}%`;
  useEffect(
    () =>
      onSlowPaint((time) => {
        const share = `${percent({ opened, span }, time).toFixed(2)}%`;
        if (done.current) done.current.style.width = share;
        if (knob.current) knob.current.style.left = share;
      }),
    [opened, span],
  );
  return (
    <div className="track relative h-9 min-w-15 flex-1 max-sm:min-w-8">
      <Bars opened={opened} span={span} />
      <div className={clsx(LINE, "right-0 bg-(--track)")} />
      {looking && <div className={clsx(LINE, "bg-pull")} style={{ width: present }} />}
      <div ref={done} className={clsx(LINE, "bg-mut")} />
      {marks
        .filter(({ setup }) => !setup)
        .map(({ at, deed: action }, number) => (
          <span
            key={`${at} ${number}`}
            className={clsx(
              "absolute top-1 -ml-3 h-6.5 w-6",
              "after:absolute after:top-1.5 after:left-[10.5px] after:h-[15px]",
              "after:w-[3px] after:rounded-full after:bg-pull",
            )}
            style={{ left: `${percent({ opened, span }, at)}%` }}
            title={text.transport.mark(userActionText(action), clockText(at - opened))}
          />
        ))}
      {looking && <div className={clsx(KNOB, "border-3 border-pull bg-bg2")} style={{ left: present }} />}
      <div ref={knob} className={clsx(KNOB, "bg-ink")} />
      <Rail opened={opened} span={span} />
      <Branches opened={opened} span={span} />
    </div>
  );
}
