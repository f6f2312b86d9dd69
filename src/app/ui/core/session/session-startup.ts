/** Starts a session, or opens a saved one, and connects its worker to the stores. */
import type { Snapshot } from "../../../worker/client/client";
import type { ClusterConfig, LeaderState, PageRequest } from "../../../worker/protocol/protocol";
import { resendClaims } from "../playback/clock";
import { play } from "../playback/controls";
import { reachPin } from "../playback/time-navigation";
import { isFigure } from "../navigation/address";
import { joinBridge } from "./bridge";
import {
  bridgeChanged,
  DEFAULT_CONFIG,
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
import { requireCodeConsent, sandboxHandler } from "./code-consent";
import { onBranches, onRecordedFrames, onFrame, onSnapshot } from "../scene/displayed-scene";
import { mirrorBranches, mirrorHistory } from "./session-history";
import { resetSession } from "./session-reset";
import { dequeueActions, flushDeferredActions, setUpcomingCluster } from "./startup-progress";
import { emitTerminalEvents } from "./terminal-events";
import { connectWorker, markDisconnected, sendToWorker } from "./worker-connection";

/** Hook for saving the session before it is replaced. */
let leave: () => Promise<unknown> = () => Promise.resolve();
export const beforeLeaving = (work: () => Promise<unknown>): void => {
  leave = work;
};

/** Source text of a twin session, which a replacement worker needs. */
let twin: { readonly hash: string; readonly text: string } | undefined;

/**
 * Replaces the session with a serialized one. Rejects invalid text without changing anything.
 * @param origin a controller in an external session runs only after the user agrees
 */
export async function openSession(
  text: string,
  origin: "own" | "external" = "external",
  options?: Pick<Extract<PageRequest, { t: "open" }>, "detail" | "withStandby">,
): Promise<void> {
  await leave();
  const neededConsent = sandboxHandler.needsConsent();
  requireCodeConsent(origin === "external", text);
  flushDeferredActions();
  setUpcomingCluster(text);
  const cancelOpening = openingBegan();
  try {
    await sendToWorker({ t: "open", text, withStandby: allowsStandby(), ...options });
  } catch (error) {
    if (neededConsent) requireCodeConsent(true);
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

/**
 * Like `openSession`, for a session that another worker has already opened. The stage never shows a starting cluster.
 * @param handOver offers that worker, calls `connect`, and then delivers the worker's messages so far
 */
export async function adoptSession(
  text: string,
  origin: "own" | "external",
  handOver: (connect: () => void) => void,
): Promise<void> {
  await leave();
  requireCodeConsent(origin === "external", text);
  resetSession("started");
  handOver(() => connect(useCluster.getState().config, "open"));
  resendClaims();
  finishOpening(text);
}

/** Phones and pages with several figures lack the resources for standby clusters. */
export const allowsStandby = (): boolean =>
  !isFigure && !matchMedia("(width < 640px), (height < 480px)").matches;

/** Starts a new cluster. */
export async function startSession(config: ClusterConfig): Promise<void> {
  await startAnew({ t: "init", config, withStandby: allowsStandby() });
  await play();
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
  resetSession("started");
  const booted = restartWorker({ t: "init", config, withStandby: allowsStandby() });
  if (config === DEFAULT_CONFIG) setUpcomingCluster(null);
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

/** Like `startSession`, for a cluster that follows a leader. */
export const followSession = (lead: LeaderState): Promise<void> =>
  startAnew({ t: "follow", lead, withStandby: allowsStandby() });

async function startAnew(first: Extract<PageRequest, { t: "init" | "follow" }>): Promise<void> {
  await leave();
  requireCodeConsent(first.t === "follow" ? false : undefined);
  resetSession("started");
  await restartWorker(first);
}

/** Configuration of the cluster being started; the store still has the displayed one's. */
let pendingConfig: ClusterConfig | null = null;

/** The inputs, besides the history, from which another worker rebuilds this session. */
export function sessionSource(): { config: ClusterConfig; withStandby: boolean; twin?: string } {
  const config = pendingConfig ?? useCluster.getState().config;
  return {
    config,
    withStandby: allowsStandby(),
    ...(twin && twin.hash === config.twin && { twin: twin.text }),
  };
}

export function restartWorker(
  first: Extract<PageRequest, { t: "init" | "recover" | "follow" }>,
): Promise<unknown> {
  connect(first.t === "follow" ? first.lead.config : first.config, first.t);
  const started = sendToWorker(first);
  resendClaims();
  return started;
}

function connect(config: ClusterConfig, first: PageRequest["t"]): void {
  // Deferred actions belong to the old cluster.
  flushDeferredActions();
  pendingConfig = config;
  setUpcomingCluster(config);
  connectWorker({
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
  });
  workerStarted(config, first === "recover");
  // Real clients connect to the leader's cluster, not to a follower's.
  if (first !== "follow") void joinBridge();
}
