/** State of the teacher's console. Subscribes to the class logs and sends commands to the stage. */
import { create } from "zustand";
import { announceConsole } from "../../class/bell";
import { fetchClassOffer, openLogs } from "../../class/open-logs";
import type { Board } from "../../class/board";
import type { ClassEntry, TeacherConsoleState, ConsoleAction, ConsoleEntry } from "../../class/entry";
import type { ClassLogs } from "../../class/log";
import { readKey } from "../store/bridge";
import { follow } from "../store/lockstep";
import { toast } from "../store/ui-store";
import { words } from "./words";

export interface DeskState {
  readonly connected: boolean;
  /** The stage's heartbeat has timed out, for example because the laptop is asleep. */
  readonly silent: boolean;
  /** The reason why the class server rejected this console. */
  readonly refused: string;
  /** There is a stage in this browser, but another one leads the class. */
  readonly elsewhere: boolean;
  /** Null until the stage sends its first status. */
  readonly desk: TeacherConsoleState | null;
  readonly board: Board | null;
  /** Whether the stage is playing. */
  readonly playing: boolean;
  /** When the class began, by this page's own clock (`performance.now()`). */
  readonly began: number;
}

export const useDesk = create<DeskState>()(() => ({
  connected: false,
  silent: false,
  refused: "",
  elsewhere: false,
  desk: null,
  board: null,
  playing: false,
  began: -Infinity,
}));

let logs: ClassLogs | undefined;

/** Maximum age of a stored status entry when it is read. */
const OLDEST = 15_000;

/** Estimates when the class began. Prefers the earlier estimate, because latency only makes it later. */
export function beganAt(now: number, elapsed: number, before: number): number {
  const began = now - elapsed;
  return began > before && began < before + OLDEST ? before : began;
}

function hearClass(entry: ClassEntry): void {
  if (entry.t === "board") useDesk.setState({ board: entry.board });
  else if (entry.t === "begin" || entry.t === "history") follow(entry);
  else if (entry.t === "stand") {
    useDesk.setState({ playing: entry.stand.playing });
    follow(entry);
  }
}

/** The stage sends its status every ten seconds, or less often when its browser is busy with other windows. */
const SILENT_MS = 25_000;
let silence: ReturnType<typeof setTimeout> | undefined;

export function hearDesk(entry: ConsoleEntry): void {
  if (entry.t !== "desk") return;
  const { desk } = entry;
  clearTimeout(silence);
  silence = setTimeout(() => useDesk.setState({ silent: true }), SILENT_MS);
  useDesk.setState(({ began }) => ({
    desk,
    silent: false,
    began: beganAt(performance.now(), desk.elapsed, began),
  }));
}

/** Retry interval while the network is unavailable. */
const AGAIN_MS = 3000;

/** On another device the URL carries a key. Without one, the stage is another window of this browser. */
async function findLogs(key: string | undefined): Promise<ClassLogs> {
  if (key === undefined) {
    announceConsole((elsewhere) => useDesk.setState({ elsewhere }));
    return openLogs();
  }
  for (;;) {
    try {
      return openLogs(await fetchClassOffer(key));
    } catch (error) {
      // `fetch` reports network failures as `TypeError`.
      if (!(error instanceof TypeError)) throw error;
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    }
  }
}

export async function sitDown(): Promise<void> {
  try {
    logs = await findLogs(readKey());
  } catch (error) {
    useDesk.setState({ refused: error instanceof Error ? error.message : String(error) });
    return;
  }
  logs.onConnected((connected) => useDesk.setState({ connected }));
  logs.class.read(0, hearClass);
  logs.desk.read(0, hearDesk);
}

/** Sends a command that the stage executes as if it were local input. */
export function ask(deed: ConsoleAction, failed: () => void = () => undefined): void {
  const asked = logs?.desk.append({ t: "do", deed }) ?? Promise.reject(new Error("no stage"));
  asked.catch(() => {
    failed();
    toast("bad", words().missed, "");
  });
}

export function askPlay(): void {
  const { playing } = useDesk.getState();
  // Update optimistically, so that a second press before the stage responds toggles back.
  useDesk.setState({ playing: !playing });
  ask(playing ? "pause" : "play", () => useDesk.setState({ playing }));
}
