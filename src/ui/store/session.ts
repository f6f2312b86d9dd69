/** Manages the session and its worker: starts it, mirrors its history and sends it requests. */
import type { BranchesUpdate, Fatal, HistoryUpdate, ReplyTo, Snapshot } from "../../worker/client/client";
import type {
  WorkerApiResponse,
  BranchRecord,
  BridgeState,
  ClusterConfig,
  Command,
  HistoryEntry,
  HttpRequestSpec,
  LeaderState,
  PageRequest,
} from "../../worker/protocol/protocol";
import { actionLock, waitForUnlock } from "./action-lock";
import { joinBridge, offersBridge } from "./bridge";
import { DEFAULT_CONFIG, useCluster } from "./cluster-store";
import { requireCodeConsent, sandboxHandler } from "./code-consent";
import { resetLookahead, setLookahead } from "./lookahead";
import { leaveInside } from "./inside";
import { forgetRecordings, onBranches, onRecordedFrames, onFrame, onSnapshot } from "./displayed-scene";
import {
  dequeueActions,
  flushDeferredActions,
  setUpcomingCluster,
  trackQueuedAction,
  useStartupProgress,
} from "./startup-progress";
import { emitTerminalEvents } from "./terminal-events";
import { returnToPresent, resetPlayback, branchAtViewedInstant } from "./time-navigation";
import { useUi } from "./ui-store";
import { setView } from "./view";
import { connectWorker, markDisconnected, sendToWorker } from "./worker-connection";

/**
 * Mirror of the history, for recovery from a crashed or unresponsive worker. Only the current branch's entries grow.
 */
let known: HistoryEntry[] = [];
let branch = 0;
const otherBranches = new Map<number, Pick<BranchRecord, "entries" | "engine" | "checkpoints">>();

/** The current branch's history, as mirrored on the page. */
export const knownHistory = (): readonly HistoryEntry[] => known;

/** Called on each history change with the number of entries that are still valid. */
let historyListener: (kept: number) => void = () => undefined;
export const onHistoryChanged = (tell: (kept: number) => void): void => {
  historyListener = tell;
};

function onHistory({ branch: to, kept, entries }: HistoryUpdate): void {
  if (to !== branch) {
    otherBranches.set(branch, { entries: [...known] });
    otherBranches.delete(to);
    branch = to;
  }
  known.splice(kept, Infinity, ...entries);
  dequeueActions(entries.length);
  historyListener(kept);
}

function onBranchNews({ branches, records = [] }: BranchesUpdate): void {
  for (const record of records) otherBranches.set(record.id, record);
  const existing = new Set(branches.branches.map(({ id }) => id));
  for (const id of otherBranches.keys()) if (!existing.has(id)) otherBranches.delete(id);
  onBranches(branches);
}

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
  if (useCluster.getState().session > 0) {
    leaveInside();
    setView({ namespace: null, workload: null, root: null, row: null });
  }
  useCluster.setState(({ session }) => ({ session: session + 1, given }));
  useUi.setState({ comparing: null, wondering: false });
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
  known = [];
  otherBranches.clear();
  await restartWorker(first);
}

/** Configuration of the cluster being started; the store still has the displayed one's. */
let pendingConfig: ClusterConfig | null = null;

function restartWorker(first: Extract<PageRequest, { t: "init" | "recover" | "follow" }>): Promise<unknown> {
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
    history: onHistory,
    branches: onBranchNews,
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

export const hasHistory = (): boolean => known.length > 0;

/**
 * Replays the history in a fresh worker after a crash or hang, and leaves the cluster paused. `withoutLast` omits
 * the last action, which may have been the cause.
 * @param entries the part of the current branch to replay
 */
export async function recoverSession(
  withoutLast: boolean,
  entries: readonly HistoryEntry[] = known,
): Promise<void> {
  const { config: currentConfig, branches: view } = useCluster.getState();
  const config = pendingConfig ?? currentConfig;
  const branches = view.branches.map(({ id, name, to }): BranchRecord => {
    const record = id === branch ? { entries } : (otherBranches.get(id) ?? { entries: [] });
    return { id, name, time: to, ...record };
  });
  // The first worker may have failed before it reported a branch.
  if (branches.length === 0) branches.push({ id: branch, name: "", time: 0, entries: [] });
  await restartWorker({
    ...{ t: "recover", config, branch, branches, withoutLast, spare: allowsStandby() },
    ...(twin?.hash === config.twin && twin !== undefined && { twin: twin.text }),
  });
}

/** Makes the bridge route client requests to this tab. */
export function claimClients(): void {
  if (offersBridge()) void sendToWorker({ t: "focus" }).catch(() => undefined);
}

const PLAYBACK_REQUESTS: ReadonlySet<PageRequest["t"]> = new Set(["pause", "pace", "step", "run-until"]);

/**
 * Sends a request to the worker. Mutations apply at the instant that the stage shows. Those of the user wait for a
 * lesson's setup.
 */
export function send<R extends PageRequest>(
  request: R,
  origin: "user" | "lesson" = "user",
): Promise<ReplyTo<R>> {
  const { t } = request;
  const isMutation = t === "command" || t === "request" || t === "shell";
  if (actionLock() && isMutation && origin === "user") return waitForUnlock().then(() => send(request));
  const isOrdered = isMutation || PLAYBACK_REQUESTS.has(t);
  if (isOrdered) flushDeferredActions();
  if (isMutation) branchAtViewedInstant();
  if (t === "run-until" || t === "step") returnToPresent();
  const reply = sendToWorker(request);
  const mustWait = useCluster.getState().precomputed || useStartupProgress.getState().queued.length > 0;
  if (mustWait && isOrdered) trackQueuedAction(reply);
  return reply;
}

/** Applies a command to the cluster. */
export const run = (command: Command): Promise<unknown> => send({ t: "command", command });

/** Sends an API request from the workstation. Resolves when the response arrives in simulated time. */
export const requestApi = (request: HttpRequestSpec): Promise<WorkerApiResponse> =>
  send({ t: "request", request });
