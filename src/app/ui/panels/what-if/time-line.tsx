/** A timeline on which the user picks an instant. */
import { clsx } from "clsx";
import { useState } from "react";
import type { KeyboardEvent, MouseEvent, ReactNode } from "react";

/** Formats as 3:42. */
export function formatMinutesSeconds(micros: number): string {
  const seconds = Math.round(micros / 1e6);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/** Step per arrow key press, as a fraction of the length. */
const ARROW_STEP = 1 / 20;

const POINTED = clsx(
  "absolute bottom-full left-1/2 -translate-x-1/2 rounded-sm bg-ink px-[0.6em] py-[0.2em]",
  "font-mono text-smallest font-semibold whitespace-nowrap text-bg",
);

interface TimeLineProps {
  readonly length: number;
  readonly label: string;
  /** Default time for keyboard activation, before any arrow key is pressed. */
  readonly defaultTime: number;
  /** Returns the label for the hovered time. */
  readonly labelAt: (time: number) => string;
  readonly choose: (time: number) => void;
  readonly className: string;
  readonly children?: ReactNode;
}

export function TimeLine({
  length,
  label,
  defaultTime,
  labelAt,
  choose,
  className,
  children,
}: TimeLineProps): ReactNode {
  const [pointed, setPointed] = useState<number | null>(null);
  const at = ({ clientX, currentTarget }: MouseEvent): number => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return Math.min(1, Math.max(0, (clientX - left) / width)) * length;
  };
  const onKey = (event: KeyboardEvent): void => {
    const direction = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
    if (direction === 0) return;
    // Keep the global arrow shortcuts from stepping through time.
    event.preventDefault();
    event.stopPropagation();
    setPointed(Math.min(length, Math.max(0, (pointed ?? defaultTime) + direction * ARROW_STEP * length)));
  };
  return (
    <button
      type="button"
      className={clsx("scenario-strip relative flex", className)}
      aria-label={`${label}: ${labelAt(pointed ?? defaultTime)}`}
      onKeyDown={onKey}
      onBlur={() => setPointed(null)}
      onMouseMove={(event) => setPointed(at(event))}
      onMouseLeave={() => setPointed(null)}
      onClick={(event) => choose(event.detail === 0 ? (pointed ?? defaultTime) : at(event))}
    >
      {children}
      {pointed !== null && (
        <span
          className="pointer-events-none absolute -inset-y-[0.35em] -ml-px w-0.75 bg-ink"
          style={{ left: `${(100 * pointed) / length}%` }}
          aria-hidden
        >
          <b className={POINTED}>{labelAt(pointed)}</b>
        </span>
      )}
    </button>
  );
}
