/** The only module that replaces the displayed cluster. Requests take effect one at a time, in order. */
import { create } from "zustand";
import { RewoundError } from "../../../worker/client/client";
import type { RecordedSession } from "../../../worker/client/recorded-session";
import type { ClusterConfig, LeaderState } from "../../../worker/protocol/protocol";
import { EMPTY_CONFIG } from "../navigation/build-address";
import { closeLayer, getLayer, openLayer } from "../navigation/navigation";
import { play } from "../playback/controls";
import { isDefaultCluster, useCluster } from "../scene/cluster-store";
import { createTaskQueue } from "../scheduling/task-queue";
import { ACTIVITY_RULES, isDetour, OWN, type Activity, type ActivityKind } from "./activities";
import type { ClusterSource, SavedSource } from "./cluster-source";
import { closeSandboxPrompt, requireCodeConsent, sandboxHandler } from "./code-consent";
import { currentConfig, openCluster, startCluster } from "./session-startup";
import { reduceStage, returnTarget, suspendsActive, type Stage, type StageEvent } from "./stage-reducer";
import { isChosenToPlay, isWorkerLost, suspendCluster, type SuspendedCluster } from "./suspended-cluster";

// Neither changes the activity. A recovery must not wait for the queue, whose task may wait for the lost worker.
export { recoverSession, startDefaultSession } from "./session-startup";

/** Wraps the reopening of a session, so that it keeps its autosaved record. */
export type Reopen = (open: () => Promise<void>) => Promise<void>;

interface HeldCluster extends SuspendedCluster {
  readonly reopen: Reopen | undefined;
  readonly resume: (() => void) | undefined;
}

export interface StageState extends Stage<HeldCluster> {
  /** The number of requests that have not taken effect yet. The cluster may be the old or the new one meanwhile. */
  readonly pending: number;
}

export const useStage = create<StageState>()(() => ({ active: OWN, suspended: [], pending: 0 }));
const { getState: get, setState: set } = useStage;

const dispatch = (event: StageEvent<HeldCluster>): void => set((stage) => reduceStage(stage, event));

let autosave: (() => Promise<Reopen | undefined>) | undefined;

/** Registers the lazy autosave, which runs before each replacement. */
export const beforeLeaving = (save: typeof autosave): void => void (autosave = save);

const queue = createTaskQueue();
const requests = new Set<AbortController>();

function enqueue<T>(task: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const request = new AbortController();
  const { signal } = request;
  set({ pending: requests.add(request).size });
  return queue(
    () =>
      new Promise<T>((resolve, reject) => {
        signal.throwIfAborted();
        signal.addEventListener("abort", () => reject(signal.reason));
        task(signal).then(resolve, reject);
      }),
  ).finally(() => {
    requests.delete(request);
    set({ pending: requests.size });
  });
}

/** Resolves when all earlier requests have ended, with or without success. */
export const afterStageRequests = (): Promise<void> => queue(() => Promise.resolve());

/** A boot does not hold up the queue, since the next request may end it. */
interface Switch {
  readonly running: Promise<unknown>;
}

/** @param commit runs as soon as the session has changed */
async function switchTo(source: ClusterSource, signal: AbortSignal, commit: () => void): Promise<Switch> {
  signal.throwIfAborted();
  if (source.type === "saved") await openCluster(source, signal);
  const booted = source.type === "saved" || source.type === "current" ? undefined : startCluster(source);
  const resume = (): unknown => source.plays && play();
  const running = booted?.then(resume) ?? Promise.resolve(resume());
  commit();
  return { running };
}

/** False for the page's first cluster as long as nobody has acted on it. */
function hasUsersWork(): boolean {
  const state = useCluster.getState();
  const hasActions = state.clock.marks.length > 0 || state.branches.branches.length > 1;
  return !isWorkerLost(state) && (hasActions || !isDefaultCluster(currentConfig()));
}

/** A saved session has its own origin. A consent lasts for all clusters of its activity. */
function updateConsent(activity: Activity, { type }: ClusterSource): void {
  const { active } = get();
  if (type === "saved" || (type === "current" && !activity.isExternal)) return;
  // The panel of an external lesson or lab stays open beside the user's new cluster.
  const continues = activity === active || (activity === OWN && type === "new");
  const isRequired = continues ? active.isExternal && sandboxHandler.needsConsent() : activity.isExternal;
  requireCodeConsent(isRequired === true);
}

/**
 * Puts an activity's cluster on the stage. Rejects without changing anything if that cannot be opened.
 * @param from a function is called when it is this request's turn, and returns undefined to withdraw the request
 */
export async function enterStage(
  activity: Activity,
  from: ClusterSource | (() => Promise<ClusterSource | undefined>),
): Promise<void> {
  // An earlier request may be waiting for this prompt.
  closeSandboxPrompt(false);
  const { hides } = ACTIVITY_RULES[activity.kind];
  const entered = await enqueue(async (signal) => {
    const plays = isChosenToPlay(useCluster.getState());
    const source = typeof from === "function" ? await from() : from;
    if (!source) return undefined;
    const { active } = get();
    const reopen = await autosave?.();
    const isUntouched = !hasUsersWork();
    const suspends = suspendsActive(get(), activity.kind) && (isDetour(activity) || !isUntouched);
    const held = suspends ? await suspendCluster(currentConfig(), plays) : undefined;
    const previous = held && {
      activity: active,
      isUntouched,
      cluster: { ...held, reopen, resume: active.capture?.() },
      hidden: hides.flatMap((name) => getLayer(name) ?? []),
    };
    signal.throwIfAborted();
    updateConsent(activity, source);
    return switchTo(source, signal, () => {
      dispatch({ type: "entered", activity, previous });
      closeLayer(...hides);
      if (active !== activity) active.onExit?.(previous ? "suspended" : "replaced");
      activity.onEnter?.();
    });
  });
  await entered?.running;
}

/**
 * Ends an activity, and returns to the cluster that it replaced. Does nothing if, by its turn, there is none. Rejects
 * if the return fails or is cancelled, and that cluster then stays suspended.
 */
export async function leaveStage(kind: ActivityKind): Promise<void> {
  const returned = await enqueue(async (signal) => {
    const { active } = get();
    const target = returnTarget(get(), kind);
    const commit = (): void => {
      for (const layer of target?.hidden ?? []) openLayer(layer);
      dispatch({ type: "left", kind });
      target?.cluster.showView();
      if (get().active !== active) active.onExit?.("left");
      if (target?.activity !== OWN) target?.cluster.resume?.();
    };
    if (!target) {
      commit();
      return undefined;
    }
    const { source, reopen = (open) => open() } = target.cluster;
    await autosave?.();
    if (source.type === "saved" && isWorkerLost(useCluster.getState())) {
      signal.throwIfAborted();
      // An empty cluster is the quickest way to get a worker.
      await startCluster({ type: "new", config: EMPTY_CONFIG });
    }
    updateConsent(target.activity, source);
    let result: Switch | undefined;
    await reopen(async () => void (result = await switchTo(source, signal, commit)));
    return result;
  });
  await returned?.running;
}

/** Ends all activities, so earlier requests are cancelled instead of awaited. One may wait for a hanging worker. */
function replaceAll(source: ClusterSource): Promise<void> {
  for (const request of requests) request.abort(new RewoundError("another cluster was started"));
  return enterStage(OWN, source);
}

/** Starts a new cluster as the user's own. */
export const startSession = (config: ClusterConfig): Promise<void> =>
  replaceAll({ type: "new", config, plays: true });

/** Like `startSession`, for a cluster that follows a leader. */
export const followSession = (lead: LeaderState, recorded?: RecordedSession): Promise<void> =>
  replaceAll({ type: "follow", lead, recorded });

/** Opens a serialized session as the user's own. Rejects invalid text without changing anything. */
export const openSession = (text: string, origin: SavedSource["origin"] = "external"): Promise<void> =>
  enterStage(OWN, { type: "saved", text, origin });
