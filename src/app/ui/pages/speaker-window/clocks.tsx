/** The console's clocks: elapsed time against the deck's plan, and time of day. */
import { clsx } from "clsx";
import { Clock, RotateCcw, Timer } from "lucide-react";
import { useEffect, useState } from "react";
import type { ReactNode } from "react";
import type { SpeakerCue } from "../../../../shared/contracts/slides";
import { Button } from "../../core/components/button";
import { restartStageTimer, useConsoleStore } from "./console-store";
import { consoleMessages } from "./messages";

const pad2 = (count: number): string => String(count).padStart(2, "0");

/** Formats a duration as 8:05 or 1:08:05. */
export function formatElapsed(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  return `${hours > 0 ? `${hours}:${pad2(minutes)}` : minutes}:${pad2(seconds % 60)}`;
}

/** Whole minutes after a slide's planned end, or, if negative, before its planned start. */
export function minutesBehind(elapsedMs: number, { from, to }: NonNullable<SpeakerCue["planned"]>): number {
  const minute = elapsedMs / 60_000;
  return Math.floor(Math.max(0, minute - to)) - Math.floor(Math.max(0, from - minute));
}

function Plan({ elapsedMs }: { readonly elapsedMs: number }): ReactNode {
  const planned = useConsoleStore(({ stageState }) => stageState?.cue?.planned);
  if (!planned) return null;
  const words = consoleMessages();
  const behind = minutesBehind(Math.max(0, elapsedMs), planned);
  const format = (minutes: number): string => formatElapsed(minutes * 60_000);
  return (
    <p className="flex items-center gap-[0.6em] max-sm:order-1 max-sm:text-smaller">
      {words.planned(format(planned.from), format(planned.to), format(planned.total))}{" "}
      <b className={behind > 0 ? "text-gold" : "text-ink"}>
        {behind > 0 ? words.behind(behind) : behind < 0 ? words.ahead(-behind) : words.onTime}
      </b>
      <Button icon className="w-[2.4em]! p-0!" label={words.restartTimer} onClick={restartStageTimer}>
        <RotateCcw size="1em" />
      </Button>
    </p>
  );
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
    <>
      <div
        className={clsx(
          "ml-auto flex flex-none gap-[1em] font-mono font-semibold text-ink",
          "*:items-center *:gap-[0.3em] sm:[div+&]:ml-[0.4em]",
        )}
      >
        <span role="timer" aria-label={elapsed} title={elapsed} className="flex">
          <Timer size="1em" className="text-dim" aria-hidden />
          {formatElapsed(now - began)}
        </span>
        {/* Phones already show the time of day. */}
        <span role="timer" aria-label={clock} title={clock} className="hidden sm:flex">
          <Clock size="1em" className="text-dim" aria-hidden />
          {day}
        </span>
      </div>
      <Plan elapsedMs={now - began} />
    </>
  );
}
