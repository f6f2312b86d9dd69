/** Keeps one cluster in sync across pages: the leader publishes its history, and followers replay it. */
import { create } from "zustand";
import type { ClassEntry, ClusterEntry, Projection } from "../../../class/entry";
import { LOG_FORMAT, RECORDING_LIMITS } from "../../../class/entry";
import { splitRecording } from "../../../class/split-entry";
import {
  OTHER_ENGINE,
  type HistoryEntry,
  type LeaderState,
  type LeaderPosition,
  type RequestOf,
} from "../../../worker/protocol/protocol";
import type { RecordedSession } from "../../../worker/client/recorded-session";
import { isLayerOpen } from "../../core/navigation/navigation";
import { sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { displayedRecording } from "../../core/session/recordings/displayed";
import type { PackedRecording } from "../../core/session/recordings/format";
import { receivedSession, recordingPartReceived } from "../../core/session/recordings/received";
import { currentProjection, mirrorProjection, onProjectionChanged } from "../../core/session/mirrored-stage";
import { knownHistory, onHistoryChanged } from "../../core/session/session-history";
import { followSession } from "../../core/session/stage";
import {
  branchAtViewedInstant,
  pinPresent,
  returnToPresent,
  unpinPresent,
} from "../../core/playback/time-navigation";
import { currentPodPlaces } from "../../core/scene/displayed-scene";
import { asForwardPress, freezeFlight, useFlight } from "../../core/scene/flight";
import { sendToWorker as ask } from "../../core/session/worker-connection";

/** Interval of time updates while time advances. */
const PUBLISH_INTERVAL_MS = 1000;

interface Lockstep {
  /** The leader's engine if it differs from this build's, which prevents following; otherwise null. */
  readonly otherEngine: string | null;
  /** Any other error. */
  readonly error: string | null;
  /** The leader shows a twin, or a cluster with secret values, which is not shared. */
  readonly keptBack: boolean;
  /** A new cluster is not yet at the instant that the leader shows, and may be past it. */
  readonly isReplaying: boolean;
  /** The leader has left a recorded slide's run, so this page starts its cluster behind the last picture. */
  readonly isStarting: boolean;
}

export const useLockstep = create<Lockstep>()(() => ({
  otherEngine: null,
  error: null,
  keptBack: false,
  isReplaying: false,
  isStarting: false,
}));

/** A change in any of these values is published immediately. */
const watchedValues = (state: ClusterState): readonly unknown[] => [
  state.session,
  state.status,
  state.clock.playing,
  state.clock.speed === 0,
  state.clock.pausedAtBeat,
  state.clock.storyOver,
  state.looking?.time,
  state.looking?.done,
  sceneOf(state)?.beat?.id,
];

/** The cluster's position, and the instant and the slide that the stage shows. */
function positionEntry(stand: LeaderPosition, state: ClusterState): ClusterEntry {
  const beat = sceneOf(state)?.beat ?? null;
  const projected = currentProjection();
  const { position } = useFlight.getState();
  // After a read or in a tour, the cluster is past the slide's instant, so a late joiner must record that instant.
  const detail = projected &&
    state.looking && { forTour: isLayerOpen("tour"), times: [Math.floor(state.looking.time)] };
  return {
    t: "stand",
    stand: detail ? { detail, ...stand } : stand,
    ...(state.looking && { looking: { time: state.looking.time, done: state.looking.done, beat } }),
    ...(position && { tokens: position.isFrozen ? "frozen" : "flying" }),
    ...(projected && { projection: projected }),
  };
}

/** For a twin, not even machine names are shared. */
function sharedConfig({ config }: ClusterState): ClusterState["config"] {
  const { machines: _, ...bare } = config;
  return config.twin === undefined ? config : bare;
}

/** The recording from which the devices can draw the displayed slide. */
function sharedRecording({ config }: ClusterState): PackedRecording | undefined {
  const { packed } = displayedRecording() ?? {};
  return packed && config.twin === undefined && packed.data.length <= RECORDING_LIMITS.chars
    ? packed
    : undefined;
}

/**
 * Publishes this page's cluster from its start, as entries of a class log.
 * @returns a function that stops publishing
 */
export function startLeading(emit: (entry: ClusterEntry) => void): () => void {
  /** State known to followers: the session, its configuration and the length of its history. */
  let session = -1;
  let config: unknown;
  let kept = 0;
  let publishedLength = 0;
  let isPolling = false;
  let again = false;
  /** Wall time (ms) and virtual time of the last poll. */
  let lastPollAt = 0;
  let lastPolledTime = 0;

  const poll = async (): Promise<void> => {
    again = isPolling;
    if (isPolling || useCluster.getState().status !== "running") return;
    isPolling = true;
    lastPollAt = performance.now();
    lastPolledTime = useCluster.getState().clock.time;
    try {
      // The worker reports all earlier history entries before it responds.
      publish(await ask({ t: "stand" }));
    } catch {
      // The worker has exited. Its replacement is polled once it runs.
    }
    isPolling = false;
    if (again) await poll();
  };

  const publish = ({ engine, ...stand }: LeaderPosition & { readonly engine: string }): void => {
    const state = useCluster.getState();
    const entries = knownHistory();
    if (state.session !== session || state.config !== config) {
      ({ session, config } = state);
      kept = 0;
      publishedLength = 0;
      const recording = sharedRecording(state);
      emit({ t: "begin", format: LOG_FORMAT, engine, config: sharedConfig(state), recording: recording?.id });
      for (const part of recording ? splitRecording(recording.id, recording.data) : []) emit(part);
    }
    if (state.config.twin !== undefined) return emit({ t: "stand", stand });
    if (kept < publishedLength || entries.length > publishedLength)
      emit({ t: "history", kept, entries: entries.slice(kept) });
    kept = entries.length;
    publishedLength = entries.length;
    emit(positionEntry(stand, state));
  };

  const publishTimeIfDue = (): void => {
    const { playing, time } = useCluster.getState().clock;
    // Steps and jumps advance a paused cluster too.
    if ((playing || time !== lastPolledTime) && performance.now() - lastPollAt >= PUBLISH_INTERVAL_MS)
      void poll();
  };

  onHistoryChanged((holds) => {
    kept = Math.min(kept, holds);
    void poll();
  });
  const stop = useCluster.subscribe((state, before) => {
    const signs = watchedValues(before);
    if (watchedValues(state).some((sign, i) => sign !== signs[i])) void poll();
    // Browsers throttle a hidden page's timers for up to a minute, but not its worker's messages.
    else publishTimeIfDue();
  });
  const stopWatchingSlide = onProjectionChanged(() => void poll());
  const stopWatchingTokens = useFlight.subscribe(
    ({ position }, before) =>
      Boolean(position?.isFrozen) !== Boolean(before.position?.isFrozen) && void poll(),
  );
  const timer = setInterval(publishTimeIfDue, PUBLISH_INTERVAL_MS);
  void poll();
  return () => {
    onHistoryChanged(() => undefined);
    for (const unsubscribe of [stop, stopWatchingSlide, stopWatchingTokens]) unsubscribe();
    clearInterval(timer);
  };
}

interface Beginning extends Pick<LeaderState, "config" | "engine"> {
  readonly recording: string | undefined;
}

/** State received but not yet sent to the worker. */
let beginning: Beginning | null = null;
let kept = 0;
let pendingEntries: HistoryEntry[] = [];
let length = 0;
let stand: LeaderPosition | null = null;
let looking: Extract<ClusterEntry, { t: "stand" }>["looking"];
let tokens: Extract<ClusterEntry, { t: "stand" }>["tokens"];
let projection: Projection | undefined;
/** Ends the wait for the worker, whose cluster a new one makes obsolete. */
let supersede: (() => void) | undefined;
let followed: RecordedSession | undefined;
let busy = false;

// The leader may pause before this page has reached the beat.
useFlight.subscribe(() => tokens === "frozen" && useCluster.getState().clock.led && freezeFlight(true));

export const isClusterEntry = (entry: ClassEntry): entry is ClusterEntry =>
  entry.t === "begin" || entry.t === "history" || entry.t === "stand" || entry.t === "recording";

/** Replays a class log. Call with each entry in order, starting at the latest `begin`. */
export function followEntry(entry: ClusterEntry): void {
  switch (entry.t) {
    case "begin": {
      const { config, engine, format, recording } = entry;
      const keptBack = config.twin !== undefined || entry.isWithheld === true;
      useLockstep.setState({ keptBack, isReplaying: true });
      if (keptBack) closeFollowedSlide();
      beginning = { config, recording, engine: format === LOG_FORMAT ? engine : `format ${String(format)}` };
      kept = 0;
      pendingEntries = [];
      length = 0;
      stand = null;
      return supersede?.();
    }
    case "recording":
      return recordingPartReceived(entry);
    case "history":
      if (entry.kept < kept) {
        kept = entry.kept;
        pendingEntries = [];
      }
      pendingEntries.splice(entry.kept - kept, Infinity, ...entry.entries);
      length = entry.kept + entry.entries.length;
      return;
    case "stand":
      if (useLockstep.getState().keptBack) return;
      ({ stand, looking, tokens, projection } = entry);
      // Students can read and vote while the picture loads.
      if (useLockstep.getState().isReplaying) mirrorProjection(projection);
      void catchUp();
  }
}

/** Sends pending updates to the worker serially; more may arrive meanwhile. */
async function catchUp(): Promise<void> {
  if (busy) return;
  busy = true;
  while (stand !== null) {
    const news = { kept, entries: pendingEntries, stand };
    const anew = beginning;
    // A later update may no longer pin a step, while this one's cluster has still run to the slide's end.
    const [shown, flight] = [looking, tokens];
    beginning = null;
    kept = length;
    pendingEntries = [];
    stand = null;
    try {
      const superseded = new Promise<void>((resolve) => (supersede = resolve));
      await Promise.race([anew ? begin(anew, news) : update(news), superseded]);
      if (beginning !== null) continue;
      // A follower sees nothing later than the leader shows, such as the answer to a slide's question.
      if (!shown) unpinPresent();
      else if (useCluster.getState().clock.led) {
        const pin = (): void =>
          pinPresent({ time: shown.time, done: shown.done ?? Infinity }, shown.beat ?? null);
        if (flight) asForwardPress(pin);
        else pin();
      }
      freezeFlight(flight === "frozen");
    } catch (error) {
      useLockstep.setState({ error: error instanceof Error ? error.message : String(error) });
    }
    mirrorProjection(projection);
    // Another cluster may have begun meanwhile.
    if (anew) useLockstep.setState({ isReplaying: beginning !== null });
  }
  busy = false;
}

/** Closes the leader's slide, also for an update that is still being applied. */
export function closeFollowedSlide(): void {
  projection = undefined;
  mirrorProjection(undefined);
}

type Update = Pick<RequestOf<"led">, "kept" | "entries" | "stand">;

async function update(news: Update): Promise<void> {
  if (useLockstep.getState().otherEngine !== null) return;
  const applied = ask({ t: "led", ...news, places: currentPodPlaces(useCluster.getState().folded) });
  if (followed?.phase === "opening" && !followed.isIntact) {
    useLockstep.setState({ isStarting: true });
    await applied.finally(() => useLockstep.setState({ isStarting: false }));
  } else await applied;
}

async function begin({ recording, ...cluster }: Beginning, news: Update): Promise<void> {
  useLockstep.setState({ otherEngine: null, error: null });
  const lead = { ...cluster, ...news };
  const own = supersede;
  const recorded = recording === undefined ? undefined : await receivedSession(recording, lead);
  if (own !== supersede) return;
  followed = recorded;
  try {
    await followSession(lead, recorded);
  } catch (error) {
    if (!(error instanceof Error) || error.message !== OTHER_ENGINE) throw error;
    useLockstep.setState({ otherEngine: lead.engine });
  }
}

/** Detaches from the leader at the instant that it shows, as any action on the cluster also does. */
export function stopFollowing(): Promise<unknown> {
  const detached = ask({ t: "alone" });
  tokens = undefined;
  freezeFlight(false);
  if (!useCluster.getState().pinned) return detached;
  returnToPresent();
  return Promise.all([detached, branchAtViewedInstant()]);
}

/** Starts or stops the cluster that runs ahead to find the upcoming beats. */
export const enableLookahead = (on: boolean): Promise<unknown> => ask({ t: "foresee", on });
