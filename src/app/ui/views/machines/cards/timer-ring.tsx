/** A labelled countdown ring in virtual time. Repaints up to ten times a second, outside React. */
import { useEffect, useRef } from "react";
import type { ReactNode } from "react";
import { onSlowPaint, paintText } from "../../../core/scene/ticker";

const RADIUS = 6;
const CIRCUMFERENCE = 2 * Math.PI * RADIUS;

/** Runs clockwise from the top. An arc that ends at its start is not drawn, so it stops just short of it. */
function arcOf(length: number): string {
  const angle = Math.min(length, CIRCUMFERENCE - 0.05) / RADIUS;
  const end = [8 + RADIUS * Math.sin(angle), 8 - RADIUS * Math.cos(angle)];
  return `M8 ${8 - RADIUS}A${RADIUS} ${RADIUS} 0 ${Number(angle > Math.PI)} 1 ${end.join(" ")}`;
}

interface TimerRingProps {
  /** Virtual microseconds. */
  readonly start: number;
  readonly end: number;
  /** Formats the label from the whole seconds left. */
  readonly words: (seconds: number) => string;
}

export function TimerRing({ start, end, words }: TimerRingProps): ReactNode {
  const arc = useRef<SVGPathElement>(null);
  const label = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    let lastLength = NaN;
    return onSlowPaint((time) => {
      const share = end > start ? Math.min(1, Math.max(0, (end - time) / (end - start))) : 0;
      // A change of less than a pixel is not worth a repaint.
      const length = Math.ceil(share * CIRCUMFERENCE);
      if (length !== lastLength) arc.current?.setAttribute("d", arcOf(length));
      lastLength = length;
      paintText(label.current, words(Math.max(0, Math.ceil((end - time) / 1e6))));
    });
  }, [start, end, words]);
  return (
    <>
      <svg aria-hidden width="16" height="16" viewBox="0 0 16 16" fill="none" strokeWidth="3">
        <circle cx="8" cy="8" r={RADIUS} stroke="var(--line2)" />
        <path ref={arc} stroke="currentcolor" />
      </svg>
      <span ref={label} />
    </>
  );
}
