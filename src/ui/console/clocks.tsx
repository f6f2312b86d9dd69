/** The console's clocks: elapsed class time and time of day. */
import { Clock, Timer } from "lucide-react";
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { useDesk } from "./desk";
import { words } from "./words";

const two = (count: number): string => String(count).padStart(2, "0");

/** Formats a duration as 8:05 or 1:08:05. */
export function lastedText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  return `${hours > 0 ? `${hours}:${two(minutes)}` : minutes}:${two(seconds % 60)}`;
}

const both = () => ({
  now: performance.now(),
  day: new Date().toLocaleTimeString([], { hour: "numeric", minute: "2-digit" }),
});

export function Clocks(): ReactNode {
  const began = useDesk((state) => state.began);
  const [{ now, day }, look] = useState(both);
  useEffect(() => {
    const timer = setInterval(() => look(both()), 1000);
    return () => clearInterval(timer);
  }, []);
  if (began === -Infinity) return null;
  const { elapsed, clock } = words();
  return (
    <div className="desk-clocks">
      <span role="timer" aria-label={elapsed} title={elapsed}>
        <Timer aria-hidden />
        {lastedText(now - began)}
      </span>
      <span role="timer" aria-label={clock} title={clock}>
        <Clock aria-hidden />
        {day}
      </span>
    </div>
  );
}
