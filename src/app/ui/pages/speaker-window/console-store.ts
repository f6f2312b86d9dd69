/** State of the teacher's console. Subscribes to the class logs and sends commands to the stage. */
import { create } from "zustand";
import { announceConsole } from "../../../class/window-discovery";
import { fetchClassOffer, openLogs } from "../../../class/open-logs";
import type { Board } from "../../../class/board";
import type { ClassEntry, TeacherConsoleState, ConsoleAction, ConsoleEntry } from "../../../class/entry";
import type { ClassLogs } from "../../../class/log";
import { readKey } from "../../core/session/bridge";
import { imagePartReceived } from "../../core/session/images";
import { followEntry, isClusterEntry } from "../../teach/classroom/lockstep";
import { toast } from "../../core/settings/ui-store";
import { consoleMessages } from "./messages";
import { followSlideView } from "./slide-view";

export interface ConsoleStoreState {
  readonly connected: boolean;
  /** The stage's heartbeat has timed out, for example because the laptop is asleep. */
  readonly silent: boolean;
  /** The class server does not accept this console's key. */
  readonly isRefused: boolean;
  /** There is a stage in this browser, but another one leads the class. */
  readonly elsewhere: boolean;
  /** Null until the stage sends its first status. */
  readonly stageState: TeacherConsoleState | null;
  readonly board: Board | null;
  /** Whether the stage is playing. */
  readonly playing: boolean;
  /** When the class began, by this page's own clock (`performance.now()`). */
  readonly began: number;
}

export const useConsoleStore = create<ConsoleStoreState>()(() => ({
  connected: false,
  silent: false,
  isRefused: false,
  elsewhere: false,
  stageState: null,
  board: null,
  playing: false,
  began: -Infinity,
}));

let logs: ClassLogs | undefined;

/** Maximum age of a stored status entry when it is read. */
const MAX_STATUS_AGE_MS = 15_000;

/** Estimates when the class began. Prefers the earlier estimate, because latency only makes it later. */
export function estimateClassStart(now: number, elapsed: number, before: number): number {
  const began = now - elapsed;
  return began > before && began < before + MAX_STATUS_AGE_MS ? before : began;
}

function onClassEntry(entry: ClassEntry): void {
  if (entry.t === "board") useConsoleStore.setState({ board: entry.board });
  if (entry.t === "stand") useConsoleStore.setState({ playing: entry.stand.playing });
  if (entry.t === "image") imagePartReceived(entry);
  if (isClusterEntry(entry)) followEntry(entry);
}

/** The stage sends its status every ten seconds, or less often when its browser is busy with other windows. */
const HEARTBEAT_TIMEOUT_MS = 25_000;
let heartbeatTimer: ReturnType<typeof setTimeout> | undefined;

export function onConsoleEntry(entry: ConsoleEntry): void {
  if (entry.t !== "desk") return;
  const { desk: stageState } = entry;
  clearTimeout(heartbeatTimer);
  heartbeatTimer = setTimeout(() => useConsoleStore.setState({ silent: true }), HEARTBEAT_TIMEOUT_MS);
  useConsoleStore.setState(({ began }) => ({
    stageState,
    silent: false,
    began: estimateClassStart(performance.now(), stageState.elapsed, began),
  }));
}

/** Retry interval while the network is unavailable. */
const RETRY_MS = 3000;

/**
 * On another device the URL carries a key. Without one, the stage is another window of this browser.
 * @returns undefined if the key is not this class's console key
 */
async function findLogs(key: string | undefined): Promise<ClassLogs | undefined> {
  if (key === undefined) {
    announceConsole((elsewhere) => useConsoleStore.setState({ elsewhere }));
    return openLogs();
  }
  for (;;) {
    try {
      const offer = await fetchClassOffer({ key });
      return typeof offer === "object" && offer.role === "console" ? openLogs(offer) : undefined;
    } catch {
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

export async function connectConsole(): Promise<void> {
  logs = await findLogs(readKey());
  if (logs === undefined) return useConsoleStore.setState({ isRefused: true });
  logs.onConnected((connected) => useConsoleStore.setState({ connected }));
  const followView = followSlideView();
  logs.class.read(0, (entry) => {
    followView(entry);
    onClassEntry(entry);
  });
  logs.desk.read(0, onConsoleEntry);
}

/** Sends a command that the stage executes as if it were local input. */
export function sendStageCommand(command: ConsoleAction, failed: () => void = () => undefined): void {
  const sent = logs?.desk.append({ t: "do", deed: command }) ?? Promise.reject(new Error("no stage"));
  sent.catch(() => {
    failed();
    toast("bad", consoleMessages().missed, "");
  });
}

export function toggleStagePlayback(): void {
  const { playing } = useConsoleStore.getState();
  // Update optimistically, so that a second press before the stage responds toggles back.
  useConsoleStore.setState({ playing: !playing });
  sendStageCommand(playing ? "pause" : "play", () => useConsoleStore.setState({ playing }));
}

export function restartStageTimer(): void {
  useConsoleStore.setState({ began: performance.now() });
  sendStageCommand("restart-timer");
}
