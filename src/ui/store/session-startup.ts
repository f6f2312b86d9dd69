/** Starts a session, or opens a saved one, and connects its worker to the stores. */
import type { Fatal, Snapshot } from "../../worker/client/client";
import type { BridgeState, ClusterConfig, LeaderState, PageRequest } from "../../worker/protocol/protocol";
import { joinBridge } from "./bridge";
import { DEFAULT_CONFIG, useCluster } from "./cluster-store";
import { requireCodeConsent, sandboxHandler } from "./code-consent";
import { resetLookahead, setLookahead } from "./lookahead";
import { resetNavigation } from "./navigation";
import { forgetRecordings, onBranches, onRecordedFrames, onFrame, onSnapshot } from "./displayed-scene";
import { forgetHistory, mirrorBranches, mirrorHistory } from "./session-history";
import { dequeueActions, flushDeferredActions, setUpcomingCluster } from "./startup-progress";
import { emitTerminalEvents } from "./terminal-events";
import { resetPlayback } from "./time-navigation";
import { connectWorker, markDisconnected, sendToWorker } from "./worker-connection";

function onSilent(silent: boolean): void {
  useCluster.setState({ silent });
}

function onFatal(fatal: Fatal): void {
  markDisconnected();
  useCluster.setState({ status: "broken", fatal });
}

function onBridge(bridge: BridgeState): void {
  useCluster.setState({ bridge });
}

/** Hook for saving the session before it is replaced. */
let leave: () => Promise<unknown> = () => Promise.resolve();
export const beforeLeaving = (work: () => Promise<unknown>): void => {
  leave = work;
};

function resetForSession(given: number): void {
  // Keep the view for the first session, since the URL may have selected it.
  if (useCluster.getState().session > 0) resetNavigation();
  useCluster.setState(({ session }) => ({ session: session + 1, given }));
}

/** Source text of a twin session, which a replacement worker needs. */
let twin: { readonly hash: string; readonly text: string } | undefined;

/**
 * Replaces the session with a serialized one. Rejects invalid text without changing anything.
 * @param origin a controller in an external session runs only after the user agrees
 */
export async function openSession(text: string, origin: "own" | "external" = "external"): Promise<void> {
  await leave();
  const neededConsent = sandboxHandler.needsConsent();
  requireCodeConsent(origin === "external", text);
  flushDeferredActions();
  const { status } = useCluster.getState();
  setUpcomingCluster(text);
  // Block actions on the old cluster until the new one is ready.
  useCluster.setState({ status: "starting" });
  try {
    await sendToWorker({ t: "open", text });
  } catch (error) {
    if (neededConsent) requireCodeConsent(true);
    useCluster.setState(({ fatal }) => ({ status: fatal ? "broken" : status }));
    throw error;
  }
  resetPlayback();
  const hash = useCluster.getState().config.twin;
  twin = hash === undefined ? undefined : { hash, text };
  resetForSession(useCluster.getState().clock.done);
}

/** Phones lack the resources for a standby cluster. */
const allowsStandby = (): boolean => !matchMedia("(width < 640px), (height < 480px)").matches;

/** Starts a cluster in a fresh worker. */
export async function startSession(config: ClusterConfig): Promise<void> {
  await startAnew({ t: "init", config, spare: allowsStandby() });
  await sendToWorker({ t: "play" });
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
  resetForSession(0);
  const booted = restartWorker({ t: "init", config, spare: allowsStandby() });
  if (config === DEFAULT_CONFIG) setUpcomingCluster(null);
  if (opening) {
    precomputedScene = fingerprintOf(opening);
    useCluster.setState({ precomputed: true });
    onSnapshot(opening);
  }
  // Queue `play` now, so that it cannot override a pause that the user requests during the boot.
  await Promise.all([booted, sendToWorker({ t: "play" })]);
}

function onWorkerSnapshot(snapshot: Snapshot): void {
  pendingConfig = null;
  const { precomputed } = useCluster.getState();
  // An identical scene stays in place, so that the handover redraws nothing.
  if (!precomputed || fingerprintOf(snapshot) !== precomputedScene) onSnapshot(snapshot);
  flushDeferredActions();
  if (precomputed) useCluster.setState({ precomputed: false });
}

/** Like `startSession`, for a cluster that follows a leader. */
export const followSession = (lead: LeaderState): Promise<void> =>
  startAnew({ t: "follow", lead, spare: allowsStandby() });

async function startAnew(first: Extract<PageRequest, { t: "init" | "follow" }>): Promise<void> {
  await leave();
  requireCodeConsent(first.t === "follow" ? false : undefined);
  forgetRecordings();
  resetForSession(0);
  forgetHistory();
  await restartWorker(first);
}

/** Configuration of the cluster being started; the store still has the displayed one's. */
let pendingConfig: ClusterConfig | null = null;

/** The inputs, besides the history, from which another worker rebuilds this session. */
export function sessionSource(): { config: ClusterConfig; spare: boolean; twin?: string } {
  const config = pendingConfig ?? useCluster.getState().config;
  return { config, spare: allowsStandby(), ...(twin && twin.hash === config.twin && { twin: twin.text }) };
}

export function restartWorker(
  first: Extract<PageRequest, { t: "init" | "recover" | "follow" }>,
): Promise<unknown> {
  const config = first.t === "follow" ? first.lead.config : first.config;
  // Deferred actions belong to the old cluster.
  flushDeferredActions();
  pendingConfig = config;
  setUpcomingCluster(config);
  resetLookahead();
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
    film: onRecordedFrames,
    silent: onSilent,
    reached: (reached) => useCluster.setState({ reached }),
    foreseen: setLookahead,
    fatal: onFatal,
    bridge: onBridge,
    sandbox: sandboxHandler,
  });
  useCluster.setState((state) => ({
    status: "starting",
    precomputed: false,
    // Keep the displayed layout until the new cluster arrives.
    config: state.folded ? state.config : config,
    fatal: null,
    silent: false,
    reached: 0,
    looking: null,
    rewinding: 0,
  }));
  // Real clients connect to the leader's cluster, not to a follower's.
  if (first.t !== "follow") void joinBridge();
  return sendToWorker(first);
}
