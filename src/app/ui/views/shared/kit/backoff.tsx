/** The time left in a pod's back-off. */
import { useEffect, useRef, type ReactNode } from "react";
import type { PodView } from "../../../../../scene/model/pods";
import type { TimerView } from "../../../../../scene/model/timers";
import { text } from "../../../../i18n/text";
import { onSlowPaint, paintText } from "../../../core/scene/ticker";

/** The back-off that ends first. Only the kubelet knows it, so it is part of the actual state. */
export const nextBackoff = ({ timers }: PodView, truth: boolean): TimerView | undefined =>
  truth ? timers.filter(({ container }) => container).toSorted((a, b) => a.end - b.end)[0] : undefined;

/** Names the end of a back-off, before its countdown. */
export const retryText = ({ name }: TimerView): string =>
  name === "image pull back-off" ? text.pod.pullIn : text.pod.restartIn;

export function countdownText(micros: number): string {
  const seconds = Math.max(0, Math.ceil(micros / 1e6));
  return seconds < 100
    ? `${seconds}s`
    : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/** A countdown label that updates without re-rendering. */
export function Countdown({ id, end }: { readonly id?: string; readonly end: number }): ReactNode {
  const label = useRef<HTMLElement>(null);
  useEffect(() => onSlowPaint((time) => paintText(label.current, countdownText(end - time))), [end]);
  return <b ref={label} id={id} className="pod-figure" data-backoff />;
}
