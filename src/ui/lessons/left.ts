/** A page that is loaded again goes on with its lesson where it was: this tab remembers how that was left. */
import { useCluster } from "../store/cluster-store";
import { send } from "../store/session";
import { usePlayer, type PlayerState } from "./player-state";
import type { Milestone } from "./road";

const KEY = "kubarium.left";
/** So often it is looked for changes (ms); time that has passed alone is one after so much of it (µs). */
const OFTEN_MS = 500;
const PASSED = 5_000_000;

export interface Left extends Pick<PlayerState, "step" | "phase" | "asked" | "answer" | "names"> {
  /** Of the lesson. */
  readonly id: string;
  readonly road: readonly Milestone[];
  /** The session as a text. */
  readonly session: string;
  readonly plays: boolean;
}

/** How this tab left a step, if it is here again since; whoever opens an address anew wants its beginning. */
export function leftAt(id: string, step: number): Left | undefined {
  const [visit] = performance.getEntriesByType("navigation");
  if (visit === undefined || !("type" in visit) || visit.type === "navigate") return undefined;
  try {
    const left = JSON.parse(sessionStorage.getItem(KEY) ?? "null") as Left | null;
    return left?.id === id && left.step === step ? left : undefined;
  } catch {
    return undefined;
  }
}

function note(left: Left | null): void {
  try {
    if (left === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, JSON.stringify(left));
  } catch {
    // Where there is no room, the step begins again.
  }
}

/** @param road how the lesson came to where it is @returns a function that ends it */
export function noteLeaving(road: () => readonly Milestone[]): () => void {
  let last = "";
  const look = async (): Promise<void> => {
    const { playing, ready, astray, showing, step, phase, asked, answer, names } = usePlayer.getState();
    const { clock, status, session: number } = useCluster.getState();
    if (status !== "running") return;
    // One's own lesson is in no address.
    const isHere = playing !== null && playing.source === undefined && ready && !astray && !showing;
    const passed = Math.floor(clock.time / PASSED);
    const now = isHere ? [number, asked, phase, answer, clock.done, clock.playing, passed].join(" ") : "";
    if (now === last) return;
    last = now;
    if (!isHere) return note(null);
    const left = { step, phase, asked, answer, names, id: playing.id, road: road(), plays: clock.playing };
    const session = await send({ t: "save", brief: true });
    if (now === last) note({ ...left, session });
  };
  const soon = (): void => queueMicrotask(() => void look().catch(() => undefined));
  const timer = setInterval(soon, OFTEN_MS);
  // What the learner does is noted at once: a reload may follow.
  const stops = [
    usePlayer.subscribe(({ ready }) => ready && soon()),
    useCluster.subscribe(({ clock }, before) => clock.done > before.clock.done && soon()),
  ];
  return () => {
    clearInterval(timer);
    for (const stop of stops) stop();
  };
}
