/** The console's clocks: elapsed class time and time of day. */
import { Clock, Timer } from "lucide-react";
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import { useConsoleStore } from "./console-store";
import { consoleMessages } from "./messages";

const pad2 = (count: number): string => String(count).padStart(2, "0");

/** Formats a duration as 8:05 or 1:08:05. */
export function formatElapsed(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  return `${hours > 0 ? `${hours}:${pad2(minutes)}` : minutes}:${pad2(seconds % 60)}`;
}

const readClocks = () => ({
  now: performance.now(),
  day: new Date().toLocaleTimeString([], { hour: "numeric", minute: "2-digit" }),
});

export function Clocks(): ReactNode {
  const began = useConsoleStore((state) => state.began);
  const [{ now, day }, setClocks] = useState(readClocks);
  useEffect(() => {
    const timer = setInterval(() => setClocks(readClocks()), 1000);
    return () => clearInterval(timer);
  }, []);
  if (began === -Infinity) return null;
  const { elapsed, clock } = consoleMessages();
  return (
    <div className="console-clocks">
      <span role="timer" aria-label={elapsed} title={elapsed}>
        <Timer aria-hidden />
        {formatElapsed(now - began)}
      </span>
      <span role="timer" aria-label={clock} title={clock}>
        <Clock aria-hidden />
        {day}
      </span>
    </div>
  );
}
