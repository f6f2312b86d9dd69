/** Keeps one cluster in sync across pages: the leader publishes its history, and followers replay it. */
import { create } from "zustand";
import type { ClusterEntry } from "../../class/entry";
import { LOG_FORMAT } from "../../class/entry";
import { OTHER_ENGINE, type HistoryEntry, type Lead, type Stand } from "../../worker/protocol/protocol";
import { sceneOf, useCluster, type ClusterState } from "./cluster-store";
import { followSession, knownHistory, onHistoryChanged } from "./session";
import { comeBack, lookAt } from "./time-travel";
import { places } from "./picture";
import { tell as ask } from "./wire";

/** Interval of time updates while time advances. */
const EVERY_MS = 1000;

interface Lockstep {
  /** The leader's engine if it differs from this build's, which prevents following; otherwise null. */
  readonly otherEngine: string | null;
  /** Any other error. */
  readonly error: string | null;
  /** The leader shows a twin, which is not shared. */
  readonly keptBack: boolean;
}

export const useLockstep = create<Lockstep>()(() => ({ otherEngine: null, error: null, keptBack: false }));

/** A change in any of these values is published immediately. */
const signsOf = (state: ClusterState): readonly unknown[] => [
  state.session,
  state.status,
  state.clock.playing,
  state.clock.speed === 0,
  state.looking?.time,
  sceneOf(state)?.beat?.id,
];

/**
 * Publishes this page's cluster from its start, as entries of a class log.
 * @returns a function that stops publishing
 */
export function lead(tell: (entry: ClusterEntry) => void): () => void {
  /** State known to followers: the session, its configuration and the length of its history. */
  let session = -1;
  let config: unknown;
  let kept = 0;
  let told = 0;
  let asking = false;
  let again = false;
  /** Wall time (ms) and virtual time of the last poll. */
  let looked = 0;
  let seen = 0;

  const look = async (): Promise<void> => {
    again = asking;
    if (asking || useCluster.getState().status !== "running") return;
    asking = true;
    looked = performance.now();
    seen = useCluster.getState().clock.time;
    try {
      // The worker reports all earlier history entries before it responds.
      say(await ask({ t: "stand" }));
    } catch {
      // The worker has exited. Its replacement is polled once it runs.
    }
    asking = false;
    if (again) await look();
  };

  const say = ({ engine, ...stand }: Stand & { readonly engine: string }): void => {
    const state = useCluster.getState();
    const entries = knownHistory();
    if (state.session !== session || state.config !== config) {
      ({ session, config } = state);
      kept = 0;
      told = 0;
      // For a twin, not even machine names are shared.
      const { machines: _, ...bare } = state.config;
      const isOwn = state.config.twin !== undefined;
      tell({ t: "begin", format: LOG_FORMAT, engine, config: isOwn ? bare : state.config });
    }
    if (state.config.twin !== undefined) {
      tell({ t: "stand", stand });
      return;
    }
    if (kept < told || entries.length > told) tell({ t: "history", kept, entries: entries.slice(kept) });
    kept = entries.length;
    told = entries.length;
    const beat = sceneOf(state)?.beat ?? null;
    tell({ t: "stand", stand, ...(state.looking && { looking: { time: state.looking.time, beat } }) });
  };

  const tellTime = (): void => {
    const { playing, time } = useCluster.getState().clock;
    // Steps and jumps advance a paused cluster too.
    if ((playing || time !== seen) && performance.now() - looked >= EVERY_MS) void look();
  };

  onHistoryChanged((holds) => {
    kept = Math.min(kept, holds);
    void look();
  });
  const stop = useCluster.subscribe((state, before) => {
    const signs = signsOf(before);
    if (signsOf(state).some((sign, i) => sign !== signs[i])) void look();
    // Browsers throttle a hidden page's timers for up to a minute, but not its worker's messages.
    else tellTime();
  });
  const timer = setInterval(tellTime, EVERY_MS);
  void look();
  return () => {
    onHistoryChanged(() => undefined);
    stop();
    clearInterval(timer);
  };
}

/** State received but not yet sent to the worker. */
let beginning: Pick<Lead, "config" | "engine"> | null = null;
let kept = 0;
let heard: HistoryEntry[] = [];
let length = 0;
let stand: Stand | null = null;
let looking: Extract<ClusterEntry, { t: "stand" }>["looking"];
/** The stage mirrors the leader's view of the past. */
let looks = false;
let busy = false;

/** Replays a class log. Call with each entry in order, starting at the latest `begin`. */
export function follow(entry: ClusterEntry): void {
  switch (entry.t) {
    case "begin": {
      const { config, engine, format } = entry;
      useLockstep.setState({ keptBack: config.twin !== undefined });
      beginning = { config, engine: format === LOG_FORMAT ? engine : `format ${String(format)}` };
      kept = 0;
      heard = [];
      length = 0;
      stand = null;
      return;
    }
    case "history":
      if (entry.kept < kept) {
        kept = entry.kept;
        heard = [];
      }
      heard.splice(entry.kept - kept, Infinity, ...entry.entries);
      length = entry.kept + entry.entries.length;
      return;
    case "stand":
      if (useLockstep.getState().keptBack) return;
      ({ stand, looking } = entry);
      void catchUp();
  }
}

/** Sends pending updates to the worker serially; more may arrive meanwhile. */
async function catchUp(): Promise<void> {
  if (busy) return;
  busy = true;
  while (stand !== null) {
    const news = { kept, entries: heard, stand };
    const anew = beginning;
    beginning = null;
    kept = length;
    heard = [];
    stand = null;
    try {
      if (looks && !looking) comeBack();
      if (anew) await begin({ ...anew, ...news });
      else if (useLockstep.getState().otherEngine === null)
        await ask({ t: "led", ...news, places: places(useCluster.getState().folded) });
      // Follow the leader into the past too.
      if (looking) lookAt({ time: looking.time, done: Infinity }, looking.beat ?? undefined);
      looks = looking !== undefined;
    } catch (error) {
      useLockstep.setState({ error: error instanceof Error ? error.message : String(error) });
    }
  }
  busy = false;
}

async function begin(of: Lead): Promise<void> {
  looks = false;
  useLockstep.setState({ otherEngine: null, error: null });
  try {
    await followSession(of);
  } catch (error) {
    if (!(error instanceof Error) || error.message !== OTHER_ENGINE) throw error;
    useLockstep.setState({ otherEngine: of.engine });
  }
}

/** Detaches from the leader, as any action on the cluster also does. */
export const stopFollowing = (): Promise<unknown> => ask({ t: "alone" });

/** Starts or stops the cluster that runs ahead for `useForeseen`. */
export const foresee = (on: boolean): Promise<unknown> => ask({ t: "foresee", on });
