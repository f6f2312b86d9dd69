/** The page's cluster state: the latest scene, its lists and the clock. */
import { createContext, useContext } from "react";
import { createStore, useStore } from "zustand";
import type { StoreApi } from "zustand";
import { DEFAULT_CLUSTER, PAGE_CLUSTER } from "../../../../cluster/default-cluster";
import type { Fatal, LookaheadUpdate, Snapshot } from "../../../worker/client/client";
import type {
  BranchesView,
  BridgeState,
  CaptionView,
  ClockView,
  ClusterConfig,
  TwinView,
} from "../../../worker/protocol/protocol";
import { type IndexedScene, type MutableScene, emptyLists, type SceneLists } from "./indexed-scene";

/** The past instant that the stage shows instead of the present. */
export interface PastView {
  readonly time: number;
  /** Number of history entries up to that instant. */
  readonly done: number;
  /** Whether the recording is playing, and its speed (virtual seconds per second). */
  readonly playing: boolean;
  readonly speed: number;
}

/** A recorded instant, and the beat that is shown with it. */
export interface PinnedPresent extends Pick<PastView, "time" | "done"> {
  readonly beat: CaptionView | null;
  /** The worker's cluster stays ahead of this instant until a request needs it there. */
  readonly cluster: "ahead" | "seeking" | "reached";
}

export interface ClusterState {
  /** `starting` until the first scene arrives; `broken` after the simulation itself has failed. */
  readonly status: "starting" | "running" | "broken";
  /** The stage shows the scene that the build computed, and the worker has not sent its own yet. */
  readonly precomputed: boolean;
  /** The latest start rebuilt the same session after a failure. */
  readonly recovered: boolean;
  /** During startup: the time up to which the history has been replayed. */
  readonly reached: number;
  readonly config: ClusterConfig;
  /** Number of pending seeks, whose scenes have not arrived yet. */
  readonly rewinding: number;
  /** Progress of a slow seek, from 0 to 1; null if there is none. */
  readonly seekProgress: number | null;
  readonly looking: PastView | null;
  /** Counts as the present, although the cluster has run further. Nothing later is shown. */
  readonly pinned: PinnedPresent | null;
  readonly branches: BranchesView;
  /** All captions so far, oldest first. */
  readonly story: readonly CaptionView[];
  /** The upcoming beats if the user does nothing, and the time up to which they are known. */
  readonly lookahead: Omit<LookaheadUpdate, "t">;
  /** Incremented whenever the session is replaced. */
  readonly session: number;
  /** Number of history entries that the session was opened with. */
  readonly initialEntryCount: number;
  /** Incremented with every snapshot. Nothing may be animated across epochs. */
  readonly epoch: number;
  /** Incremented whenever the user steps to another beat. */
  readonly turned: number;
  /** Incremented with every frame, for subscribers to all changes. */
  readonly frame: number;
  readonly folded: IndexedScene | null;
  readonly clock: ClockView;
  /** Time at which the run diverges from the one saved by another build; null if it does not. */
  readonly differsFrom: number | null;
  /** The session was saved by another build, and divergence cannot be checked. */
  readonly mayDiffer: boolean;
  /** The twin's origin; null if the cluster is not a twin. */
  readonly twin: TwinView | null;
  readonly fatal: Fatal | null;
  /** The worker is unresponsive. */
  readonly silent: boolean;
  /** State of the connection to the bridge for real clients. */
  readonly bridge: BridgeState;
}

const STOPPED: ClockView = {
  time: 0,
  playing: false,
  pace: { mode: "director" },
  speed: 0,
  canUndo: false,
  done: 0,
  marks: [],
};

const NO_LOOKAHEAD = { beats: [], until: 0 };
const NO_BRANCHES: BranchesView = { current: 0, branches: [], done: 0, last: null };

export const DEFAULT_CONFIG: ClusterConfig = PAGE_CLUSTER;
/** The default of lessons and figures, whose web has no preStop hook. */
export const AUTHORED_CONFIG: ClusterConfig = DEFAULT_CLUSTER;
/** As in the default lecture's front matter. The page boots it while that text is still loading. */
export const LECTURE_CONFIG: ClusterConfig = { ...DEFAULT_CLUSTER, masters: 1, workers: 2, traffic: 0 };

const mainStore = createStore<ClusterState>()(() => ({
  status: "starting",
  precomputed: false,
  recovered: false,
  reached: 0,
  config: DEFAULT_CONFIG,
  rewinding: 0,
  seekProgress: null,
  looking: null,
  pinned: null,
  branches: NO_BRANCHES,
  story: [],
  lookahead: NO_LOOKAHEAD,
  session: 0,
  initialEntryCount: 0,
  epoch: 0,
  turned: 0,
  frame: 0,
  folded: null,
  clock: STOPPED,
  differsFrom: null,
  mayDiffer: false,
  twin: null,
  fatal: null,
  silent: false,
  bridge: { status: "none" },
}));

/** Lets a subtree show another cluster than the stage's, for comparison. */
export const ClusterStoreContext = createContext<StoreApi<ClusterState>>(mainStore);

const useContextStore = <T>(selector: (state: ClusterState) => T): T =>
  useStore(useContext(ClusterStoreContext), selector);

export const useCluster = Object.assign(useContextStore, mainStore);

const EMPTY_LISTS = emptyLists();

export const sceneOf = (state: ClusterState): MutableScene | null => state.folded?.scene ?? null;
export const listsOf = (state: ClusterState): SceneLists => state.folded?.lists ?? EMPTY_LISTS;

/** Returns the current scene lists, for use outside React. */
export const currentLists = (): SceneLists => listsOf(useCluster.getState());

/**
 * True while playback pauses for a caption. The stage shows the caption's instant; the cluster may be slightly
 * ahead.
 */
export const isHeld = ({ clock, looking }: Pick<ClusterState, "clock" | "looking">): boolean =>
  looking === null &&
  (clock.pausedAtBeat ?? (clock.playing && clock.speed === 0 && clock.pace.mode === "director"));

/** True if the stage shows a time before the present, or before the pinned present. */
export const isInPast = ({ looking, pinned }: Pick<ClusterState, "looking" | "pinned">): boolean =>
  looking !== null && (pinned === null || looking.time < pinned.time);

/** The time of the present, which may be pinned. */
export const presentTime = ({ pinned, clock }: ClusterState): number => (pinned ?? clock).time;

/** The actions up to the present, which may be pinned. */
export const pastActions = ({ pinned, clock }: ClusterState): ClockView["marks"] =>
  pinned ? clock.marks.filter(({ done }) => done < pinned.done) : clock.marks;

/** Playback state of the stage, which is the recording's while the past is shown. */
export const playbackOf = ({ clock, looking }: ClusterState): Pick<ClockView, "playing" | "speed"> =>
  looking ?? clock;

/** Returns the current scene, for use outside React; null until the first scene arrives. */
export const currentScene = (): MutableScene | null => sceneOf(useCluster.getState());

export const isSameCluster = (a: ClusterConfig, b: ClusterConfig): boolean =>
  (Object.keys({ ...a, ...b }) as (keyof ClusterConfig)[]).every(
    (key) => a[key] === b[key] || JSON.stringify(a[key]) === JSON.stringify(b[key]),
  );

export const isDefaultCluster = (config: ClusterConfig): boolean =>
  isSameCluster(config, DEFAULT_CONFIG) || isSameCluster(config, AUTHORED_CONFIG);

const { setState: set, getState: get } = mainStore;

// The session and its worker.

export const sessionStarted = (): void =>
  set({ session: get().session + 1, initialEntryCount: 0, branches: NO_BRANCHES });
export const sessionOpened = (): void =>
  set({ session: get().session + 1, initialEntryCount: get().clock.done, lookahead: NO_LOOKAHEAD });

/** Blocks actions on the old cluster. @returns a function to call if the session cannot be opened */
export function openingBegan(): () => void {
  const { status } = get();
  set({ status: "starting", recovered: false });
  return () => set({ status: get().fatal ? "broken" : status });
}

export function workerStarted(config: ClusterConfig, recovered: boolean): void {
  set({
    status: "starting",
    recovered,
    precomputed: false,
    // Keep the displayed layout until the new cluster arrives.
    config: get().folded ? get().config : config,
    fatal: null,
    silent: false,
    reached: 0,
    lookahead: NO_LOOKAHEAD,
    looking: null,
    pinned: null,
    rewinding: 0,
    seekProgress: null,
  });
}

export const workerFailed = (fatal: Fatal): void => set({ status: "broken", fatal, seekProgress: null });
export const silenceChanged = (silent: boolean): void => set({ silent });
export const replayReached = (reached: number): void => set({ reached });
export const lookaheadChanged = (lookahead: LookaheadUpdate): void => set({ lookahead });
export const branchesChanged = (branches: BranchesView): void => set({ branches });
export const precomputedSceneShown = (precomputed: boolean): void => set({ precomputed });

/** Only the page knows that a connection was lost, since each new cluster has a new worker. */
export function bridgeChanged(next: BridgeState): void {
  const { bridge } = get();
  const wasConnected = bridge.status === "connected" || "isLost" in bridge;
  const isDown = next.status === "locked" || next.status === "connecting";
  set({ bridge: wasConnected && isDown ? { ...next, isLost: true } : next });
}

// The scene on the stage.

export function snapshotShown(snapshot: Snapshot, folded: IndexedScene, story: ClusterState["story"]): void {
  const { clock, config, differsFrom = null, mayDiffer = false, twin = null } = snapshot;
  set((state) => ({
    folded,
    story,
    clock,
    differsFrom,
    mayDiffer,
    twin,
    status: "running",
    looking: null,
    pinned: null,
    epoch: state.epoch + 1,
    frame: state.frame + 1,
    // Preserve the identity of an unchanged configuration.
    config: isSameCluster(state.config, config) ? state.config : config,
    fatal: null,
  }));
}

export const snapshotSkipped = (clock: ClockView): void =>
  set({ clock: { ...clock, playing: get().clock.playing } });

/** @param shown omitted if the stage keeps its scene */
export function frameReceived(clock: ClockView, story: ClusterState["story"], shown?: IndexedScene): void {
  const { marks } = get().clock;
  // Preserve the identity of unchanged marks, so that the track re-renders only for a new one.
  const isSame = marks.length === clock.marks.length && marks.at(-1)?.at === clock.marks.at(-1)?.at;
  set({
    clock: isSame ? { ...clock, marks } : clock,
    story,
    ...(shown && { folded: shown, frame: get().frame + 1 }),
  });
}

export const instantShown = (folded: IndexedScene, looking: PastView | null): void =>
  set({ folded, looking, frame: get().frame + 1 });
export const sceneFrozen = (folded: IndexedScene): void => set({ folded });
export const storyFiltered = (story: ClusterState["story"]): void => set({ story });

// Navigation through time.

/** Shows a play state before the worker confirms it. */
export const playbackRequested = (playing: boolean): void => set({ clock: { ...get().clock, playing } });
export const pastPlaybackToggled = (looking: PastView): void =>
  set({ looking: { ...looking, playing: !looking.playing, speed: 0 } });
export const pastBranched = (): void => set({ looking: null, pinned: null });
export const presentPinned = (pinned: PinnedPresent | null): void => set({ pinned });
export const beatStepped = (): void => set({ turned: get().turned + 1 });
export const seekBegan = (): void => set({ rewinding: get().rewinding + 1 });
export const seekProgressed = (seekProgress: number | null): void => set({ seekProgress });
export const seekEnded = (): void => set({ rewinding: Math.max(0, get().rewinding - 1) });
