/** The user's lasting choices for the clock. A feature that needs it only for a while uses `claimClock`. */
import type { Pace, PageRequest, StepKind } from "../../../worker/protocol/protocol";
import { freezeFlight } from "../scene/flight";
import { send } from "../session/session-transport";
import { overruleClaims } from "./clock";

type OptionsOf<T extends PageRequest["t"]> = Omit<Extract<PageRequest, { t: T }>, "t">;

export function play(): Promise<unknown> {
  overruleClaims({ playing: true });
  freezeFlight(false);
  return send({ t: "play" });
}

/** With `keepsBeat`, the current caption keeps its scene and its tokens. Otherwise the stage shows the present. */
export function pause(options?: OptionsOf<"pause">): Promise<unknown> {
  overruleClaims({ playing: false });
  if (options?.keepsBeat) freezeFlight(true);
  return send({ t: "pause", ...options });
}

export function choosePace(pace: Pace): Promise<unknown> {
  overruleClaims({ pace });
  return send({ t: "pace", pace });
}

/** Runs at full speed, then pauses. */
export function runToTime(time: number): Promise<unknown> {
  overruleClaims({ playing: false });
  return send({ t: "run-until", time });
}

/** Pauses at the next event of this kind. @returns the time waited if none came */
export function runToNext(kind: StepKind, patient = false): Promise<number | undefined> {
  overruleClaims({ playing: false });
  return send({ t: "step", kind, patient });
}

/** Errors are ignored: a cluster that is being replaced needs no breakpoint. */
export const setBreakpoint = (options: OptionsOf<"breakpoint">): void =>
  void send({ t: "breakpoint", ...options }).catch(() => undefined);
