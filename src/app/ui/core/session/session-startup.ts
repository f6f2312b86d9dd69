/** Starts, opens or recovers a session, and connects its worker to the stores. Only `stage.ts` imports this. */
import type { ClientHandlers, ReplyTo, Snapshot } from "../../../worker/client/client";
import type { RecordedSession } from "../../../worker/client/recorded-session";
import type { ClusterConfig, HistoryEntry, PageRequest } from "../../../worker/protocol/protocol";
import { resendClaims } from "../playback/clock";
import { play } from "../playback/controls";
import { reachPin } from "../playback/time-navigation";
import { isFigure } from "../navigation/address";
import { joinBridge } from "./bridge";
import {
  bridgeChanged,
  DEFAULT_CONFIG,
  isDefaultCluster,
  lookaheadChanged,
  openingBegan,
  precomputedSceneShown,
  replayReached,
  seekProgressed,
  silenceChanged,
  useCluster,
  workerFailed,
  workerStarted,
} from "../scene/cluster-store";
import type { ClusterSource, SavedSource } from "./cluster-source";
import { allowedSources, requireCodeConsent, sandboxHandler } from "./code-consent";
import { onBranches, onRecordedFrames, onFrame, onSnapshot } from "../scene/displayed-scene";
import { branchRecords, knownHistory, mirrorBranches, mirrorHistory } from "./session-history";
import { resetSession } from "./session-reset";
import { dequeueActions, flushDeferredActions, setUpcomingCluster } from "./startup-progress";
import { emitTerminalEvents } from "./terminal-events";
import { connectWorker, markDisconnected, sendToWorker } from "./worker-connection";

/** Source text of a twin session, which a replacement worker needs. */
let twin: { readonly hash: string; readonly text: string } | undefined;

/** Replaces the session with a serialized one. Rejects invalid text without changing anything. */
export async function openCluster(source: SavedSource, signal: AbortSignal): Promise<void> {
  const { text, origin, allowed, options, recorded } = source;
  if (recorded) {
    requireCodeConsent(origin === "external", text, allowed);
    showRecorded(recorded, "open");
    return finishOpening(text);
  }
  const neededConsent = sandboxHandler.needsConsent();
  const allowedBefore = allowedSources();
  requireCodeConsent(origin === "external", text, allowed);
  flushDeferredActions();
  setUpcomingCluster(text);
  const cancelOpening = openingBegan();
  try {
    await sendToWorker({ t: "open", text, withStandby: allowsStandby(), ...options });
  } catch (error) {
    // The state already belongs to the cluster that has overtaken this one.
    signal.throwIfAborted();
    if (neededConsent) requireCodeConsent(true, undefined, allowedBefore);
    cancelOpening();
    throw error;
  }
  finishOpening(text);
}

function finishOpening(text: string): void {
  const hash = useCluster.getState().config.twin;
  twin = hash === undefined ? undefined : { hash, text };
  resetSession("opened");
}

function showRecorded(recorded: RecordedSession, first: "open" | "follow"): void {
  resetSession("started");
  connect(useCluster.getState().config, first, recorded);
  recorded.show();
  resendClaims();
}

/** Phones and pages with several figures lack the resources for standby clusters. */
const allowsStandby = (): boolean => !isFigure && !matchMedia("(width < 640px), (height < 480px)").matches;

/** Replaces the session at once, in a fresh worker. Resolves when its cluster has booted. */
export function startCluster(
  source: Extract<ClusterSource, { type: "new" | "follow" | "incident" }>,
): Promise<unknown> {
  if (source.type === "follow" && source.recorded)
    return Promise.resolve(showRecorded(source.recorded, "follow"));
  const withStandby = allowsStandby();
  resetSession("started");
  if (source.type === "follow") return restartWorker({ t: "follow", lead: source.lead, withStandby });
  if (source.type === "incident")
    return restartWorker({ ...source.request, withStandby }).then(source.onOpened);
  const { config, skipsPrefetch } = source;
  return restartWorker({ t: "init", config, withStandby, ...(skipsPrefetch && { skipsPrefetch }) });
}

const fingerprintOf = ({ branch, scene }: Snapshot): string => JSON.stringify([branch, scene]);
/** Fingerprint of the precomputed snapshot, for comparison with the worker's. */
let precomputedScene = "";

/**
 * Starts the page's first cluster.
 * @param opening shown until the worker has booted; omitted if the address leads to another cluster
 */
export async function startDefaultSession(
  opening: Snapshot | undefined,
  config: ClusterConfig = DEFAULT_CONFIG,
): Promise<void> {
  const booted = startCluster({ type: "new", config });
  if (isDefaultCluster(config)) setUpcomingCluster(null);
  if (opening) {
    precomputedScene = fingerprintOf(opening);
    precomputedSceneShown(true);
    onSnapshot(opening);
  }
  // Queue `play` now, so that it cannot override a pause that the user requests during the boot.
  await Promise.all([booted, play()]);
}

function onWorkerSnapshot(snapshot: Snapshot): void {
  pendingConfig = null;
  const { precomputed } = useCluster.getState();
  // An identical scene stays in place, so that the handover redraws nothing.
  if (!precomputed || fingerprintOf(snapshot) !== precomputedScene) onSnapshot(snapshot);
  flushDeferredActions();
  if (precomputed) precomputedSceneShown(false);
}

/** Configuration of the cluster being started; the store still has the displayed one's. */
let pendingConfig: ClusterConfig | null = null;

export const currentConfig = (): ClusterConfig => pendingConfig ?? useCluster.getState().config;

/**
 * Replays the history in a fresh worker after a crash or a hang, and leaves the cluster paused.
 * @param withoutLast omits the last action, which may have been the cause
 * @param entries the part of the current branch to replay
 */
export async function recoverSession(
  withoutLast: boolean,
  entries: readonly HistoryEntry[] = knownHistory(),
): Promise<void> {
  const config = currentConfig();
  await restartWorker({
    t: "recover",
    config,
    withStandby: allowsStandby(),
    ...(twin && twin.hash === config.twin && { twin: twin.text }),
    ...branchRecords(useCluster.getState().branches, entries),
    withoutLast,
  });
}

type FirstRequest = Extract<PageRequest, { t: "init" | "recover" | "follow" | "open-incident" }>;

function configOf(first: FirstRequest): ClusterConfig {
  if (first.t === "open-incident") return first.incident.cluster;
  return first.t === "follow" ? first.lead.config : first.config;
}

function restartWorker<Request extends FirstRequest>(first: Request): Promise<ReplyTo<Request>> {
  connect(configOf(first), first.t);
  const started = sendToWorker(first);
  resendClaims();
  return started;
}

function connect(config: ClusterConfig, first: PageRequest["t"], recorded?: RecordedSession): void {
  // Deferred actions belong to the old cluster.
  flushDeferredActions();
  pendingConfig = config;
  setUpcomingCluster(config);
  const handlers: ClientHandlers = {
    snapshot: onWorkerSnapshot,
    frame: onFrame,
    terminal: emitTerminalEvents,
    history(update) {
      dequeueActions(update.entries.length);
      mirrorHistory(update);
    },
    branches(update) {
      mirrorBranches(update);
      onBranches(update.branches);
    },
    recording: onRecordedFrames,
    silent: silenceChanged,
    reached: replayReached,
    seeking: seekProgressed,
    clientWaiting: () => void reachPin(),
    foreseen: lookaheadChanged,
    fatal(fatal) {
      markDisconnected();
      workerFailed(fatal);
    },
    bridge: bridgeChanged,
    sandbox: sandboxHandler,
  };
  connectWorker(handlers, recorded);
  workerStarted(config, first === "recover");
  // Real clients connect to the leader's cluster, not to a follower's.
  if (first !== "follow") void joinBridge();
}
