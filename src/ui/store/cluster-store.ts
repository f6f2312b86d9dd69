/** The cluster as the page knows it: the newest scene, its lists, and the state of the clock. */
import { createContext, useContext } from "react";
import { createStore, useStore } from "zustand";
import type { StoreApi } from "zustand";
import { DEFAULT_CLUSTER } from "../../sim/cluster/default-cluster";
import type { Fatal } from "../../worker/client/client";
import type {
  BranchesView,
  BridgeState,
  CaptionView,
  ClockView,
  ClusterConfig,
  TwinView,
} from "../../worker/protocol/protocol";
import { type Folded, type LiveScene, noLists, type SceneLists } from "./fold";

/** The stage shows an earlier instant than the cluster's now. */
export interface Looking {
  readonly time: number;
  /** Entries of the history until then. */
  readonly done: number;
  /** What was recorded plays on from here, and how fast (virtual seconds a second). */
  readonly playing: boolean;
  readonly speed: number;
}

export interface ClusterState {
  /** `starting` until the first scene of a cluster came; `broken` after the simulation itself failed. */
  readonly status: "starting" | "running" | "broken";
  /** While it starts: the time up to which its history has been lived through. */
  readonly reached: number;
  readonly config: ClusterConfig;
  /** So many ways to another instant are under way; the scene that follows is on its way. */
  readonly rewinding: number;
  readonly looking: Looking | null;
  readonly branches: BranchesView;
  /** All that was said of the run so far, the oldest first. */
  readonly story: readonly CaptionView[];
  /** Raised with every session that takes the place of another. */
  readonly session: number;
  /** Entries of its history that it brought along. */
  readonly given: number;
  /** Raised with every whole scene: nothing of an earlier epoch may be animated into the next. */
  readonly epoch: number;
  /** Raised whenever somebody asks for another picture. */
  readonly turned: number;
  /** Raised with every frame; for the few who look at everything. */
  readonly frame: number;
  readonly folded: Folded | null;
  readonly clock: ClockView;
  /** From this time on the run is another than the one that was kept by another build; null for none. */
  readonly differsFrom: number | null;
  /** Another build kept it, and nothing tells whether it goes the same way here. */
  readonly mayDiffer: boolean;
  /** Of whose cluster this is a twin; null if it is none. */
  readonly twin: TwinView | null;
  readonly fatal: Fatal | null;
  /** The worker gives no sign of life, though one is due. */
  readonly silent: boolean;
  /** How the page stands with the bridge to real clients. */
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

export const DEFAULT_CONFIG: ClusterConfig = DEFAULT_CLUSTER;

const theCluster = createStore<ClusterState>()(() => ({
  status: "starting",
  reached: 0,
  config: DEFAULT_CONFIG,
  rewinding: 0,
  looking: null,
  branches: { current: 0, branches: [], done: 0, last: null },
  story: [],
  session: 0,
  given: 0,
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

/** Within it the page shows another cluster than that on the stage: one to compare it with. */
export const AnotherCluster = createContext<StoreApi<ClusterState>>(theCluster);

const useHere = <T>(selector: (state: ClusterState) => T): T =>
  useStore(useContext(AnotherCluster), selector);

export const useCluster = Object.assign(useHere, theCluster);

const EMPTY_LISTS = noLists();

export const sceneOf = (state: ClusterState): LiveScene | null => state.folded?.scene ?? null;
export const listsOf = (state: ClusterState): SceneLists => state.folded?.lists ?? EMPTY_LISTS;

/** The lists right now, outside of React. */
export const currentLists = (): SceneLists => listsOf(useCluster.getState());

/**
 * Is a sentence read? Time waits for it. The picture stands where it was told, and the cluster may be a moment further.
 */
export const isHeld = ({ clock, looking }: Pick<ClusterState, "clock" | "looking">): boolean =>
  looking === null && clock.playing && clock.speed === 0 && clock.pace.mode === "director";

/** Does time pass on the stage, and how fast? Of the past, when that is shown. */
export const flowOf = ({ clock, looking }: ClusterState): Pick<ClockView, "playing" | "speed"> =>
  looking ?? clock;

/** The scene right now, outside of React; null before the first. */
export const currentScene = (): LiveScene | null => sceneOf(useCluster.getState());
