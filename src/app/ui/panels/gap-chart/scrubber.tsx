/** A click on the chart shows that instant; the arrow keys go from one mark or change to the next. */
import { useState } from "react";
import type { KeyboardEvent, MouseEvent, ReactNode } from "react";
import type { GapView } from "../../../../scene/gap/types";
import { gapMessages } from "../../../i18n/gap";
import { exactSpanText } from "../../../i18n/units";
import { useCluster } from "../../core/scene/cluster-store";
import { currentRecording } from "../../core/scene/displayed-scene";
import { lookAt, lookAtCaption, lookAtTime } from "../../core/playback/time-navigation";
import type { Mark } from "./marks";
import { SERIES } from "./scale";

/** Seeks to the first frame that includes the marked event. */
export function goToMark({ at, caption }: Mark): void {
  const recording = currentRecording();
  if (caption) lookAtCaption(caption);
  else if (recording) lookAt(recording.after(at + 1));
}

const viewedTime = (): number => useCluster.getState().looking?.time ?? Infinity;

export function Scrubber({
  view,
  marks,
}: {
  readonly view: GapView;
  readonly marks: readonly Mark[];
}): ReactNode {
  const words = gapMessages();
  const { from, to, origin, time, curve } = view;
  // Several stops can share a frame, so keyboard navigation continues from the last stop.
  const [last, setLast] = useState<{ readonly stop: Mark; readonly shown: number }>();
  const onKeyDown = (event: KeyboardEvent): void => {
    const stops = [...marks, ...curve.rows.slice(1).map(({ at }) => ({ at, words: "" }))].sort(
      (a, b) => a.at - b.at,
    );
    const here = last?.shown === viewedTime() ? last.stop.at : viewedTime();
    const first = { at: origin, words: "" };
    const end = { at: Infinity, words: "" };
    const next = stops.find(({ at }) => at > here) ?? end;
    const previous = stops.findLast(({ at }) => at < here) ?? first;
    const keys: Readonly<Record<string, Mark>> = {
      ArrowRight: next,
      ArrowUp: next,
      ArrowLeft: previous,
      ArrowDown: previous,
      Home: first,
      End: end,
    };
    const stop = keys[event.key];
    if (!stop) return;
    event.preventDefault();
    if (stop === end) lookAtTime(Infinity);
    else goToMark(stop);
    setLast({ stop, shown: viewedTime() });
  };
  const onClick = ({ currentTarget, clientX }: MouseEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    lookAtTime(Math.round(from + ((to - from) * (clientX - left)) / width));
  };
  const passed = Math.max(0, Math.min(time, to) - origin);
  const numbers = SERIES.map((name) => `${words[name]} ${curve.current[name]}`).join(", ");
  return (
    <div
      className="absolute inset-0 cursor-pointer"
      role="slider"
      tabIndex={0}
      aria-label={words.chart}
      aria-valuemin={0}
      aria-valuemax={Math.round((to - origin) / 1e6)}
      aria-valuenow={Math.round(passed / 1e6)}
      aria-valuetext={`${exactSpanText(passed)}: ${numbers}. ${last?.shown === time ? last.stop.words : ""}`.trim()}
      onKeyDown={onKeyDown}
      onClick={onClick}
    />
  );
}
