/** One session with one worker at a time: starts it, keeps what it did, and asks it to do more. */
import type { BranchNews, Fatal, HistoryNews, ReplyTo } from "../../worker/client/client";
import type {
  ApiAnswer,
  BranchRecord,
  BridgeState,
  ClusterConfig,
  Command,
  HistoryEntry,
  HttpRequestSpec,
  Lead,
  PageRequest,
} from "../../worker/protocol/protocol";
import { joinBridge, offersBridge } from "./bridge";
import { useCluster } from "./cluster-store";
import { forgetForeseen, hearForeseen } from "./foreseen";
import { leaveInside } from "./inside";
import { forgetRecordings, onBranches, onFilm, onFrame, onSnapshot } from "./picture";
import { hearTerminal } from "./terminal-news";
import { comeBack, forgetWaiting, settleHere } from "./time-travel";
import { useUi } from "./ui-store";
import { setView } from "./view";
import { connect, disconnected, tell } from "./wire";

/**
 * What was done, kept here too: a worker that broke or does not answer has nothing to tell any more. Of the current
 * branch the entries grow here; the others stand still.
 */
let known: HistoryEntry[] = [];
let branch = 0;
const others = new Map<number, Pick<BranchRecord, "entries" | "engine" | "checkpoints">>();

/** What was done, as far as it is known here. */
export const knownHistory = (): readonly HistoryEntry[] => known;

/** Whoever tells others what is done here: of the history as they know it, so much still holds. */
let overhear: (kept: number) => void = () => undefined;
export const onHistoryChanged = (tell: (kept: number) => void): void => {
  overhear = tell;
};

function onHistory({ branch: to, kept, entries }: HistoryNews): void {
  if (to !== branch) {
    others.set(branch, { entries: [...known] });
    others.delete(to);
    branch = to;
  }
  known.splice(kept, Infinity, ...entries);
  overhear(kept);
}

function onBranchNews({ branches, records = [] }: BranchNews): void {
  for (const record of records) others.set(record.id, record);
  const there = new Set(branches.branches.map(({ id }) => id));
  for (const id of others.keys()) if (!there.has(id)) others.delete(id);
  onBranches(branches);
}

function onSilent(silent: boolean): void {
  useCluster.setState({ silent });
}

function onFatal(fatal: Fatal): void {
  disconnected();
  useCluster.setState({ status: "broken", fatal });
}

function onBridge(bridge: BridgeState): void {
  useCluster.setState({ bridge });
}

/** Whoever keeps sessions wants to see this one before another takes its place. */
let leave: () => Promise<unknown> = () => Promise.resolve();
export const beforeLeaving = (work: () => Promise<unknown>): void => {
  leave = work;
};

function anotherSession(given: number): void {
  // The address of the page may ask for a component of the first one.
  if (useCluster.getState().session > 0) {
    leaveInside();
    setView({ namespace: null, workload: null, root: null, row: null });
  }
  useCluster.setState(({ session }) => ({ session: session + 1, given }));
  useUi.setState({ comparing: null, wondering: false });
}

/** The text from which the session came, if its cluster began as a twin: another worker needs it again. */
let twin: { readonly hash: string; readonly text: string } | undefined;

/** Another session takes the place of this one, from its text. Rejects when it is none: then nothing has changed. */
export async function openSession(text: string): Promise<void> {
  await leave();
  const { status } = useCluster.getState();
  // Until it is there, nothing can be done to what stands on the stage.
  useCluster.setState({ status: "starting" });
  try {
    await tell({ t: "open", text });
  } catch (error) {
    useCluster.setState({ status });
    throw error;
  }
  forgetWaiting();
  const hash = useCluster.getState().config.twin;
  twin = hash === undefined ? undefined : { hash, text };
  anotherSession(useCluster.getState().clock.done);
}

/** A second cluster may run beside the first where there is room for it: not on a phone. */
const mayHaveSpare = (): boolean => !matchMedia("(width < 640px), (height < 480px)").matches;

/** Starts a cluster in a fresh worker. */
export async function startSession(config: ClusterConfig): Promise<void> {
  await startAnew({ t: "init", config, spare: mayHaveSpare() });
  await tell({ t: "play" });
}

/** As `startSession`, for a cluster that goes the way of somebody else's. */
export const followSession = (lead: Lead): Promise<void> =>
  startAnew({ t: "follow", lead, spare: mayHaveSpare() });

async function startAnew(first: Extract<PageRequest, { t: "init" | "follow" }>): Promise<void> {
  await leave();
  forgetRecordings();
  anotherSession(0);
  known = [];
  others.clear();
  await begin(first);
}

/** The cluster that is being built; the store has that which stands on the stage. */
let coming: ClusterConfig | null = null;

/** Ends the worker, if there is one yet, and starts another. */
function begin(first: Extract<PageRequest, { t: "init" | "recover" | "follow" }>): Promise<unknown> {
  const config = first.t === "follow" ? first.lead.config : first.config;
  coming = config;
  forgetForeseen();
  connect({
    snapshot: (snapshot) => {
      coming = null;
      onSnapshot(snapshot);
    },
    frame: onFrame,
    terminal: hearTerminal,
    history: onHistory,
    branches: onBranchNews,
    film: onFilm,
    silent: onSilent,
    reached: (reached) => useCluster.setState({ reached }),
    foreseen: hearForeseen,
    fatal: onFatal,
    bridge: onBridge,
  });
  useCluster.setState((state) => ({
    status: "starting",
    // What stands there keeps its places until the new one comes.
    config: state.folded ? state.config : config,
    fatal: null,
    silent: false,
    reached: 0,
    looking: null,
    rewinding: 0,
  }));
  // Real clients mean the cluster that others follow.
  if (first.t !== "follow") void joinBridge();
  return tell(first);
}

/** Is anything known to have been done to the cluster? */
export const hasHistory = (): boolean => known.length > 0;

/**
 * After the simulation broke or stopped answering: a fresh worker lives through its history again, `withoutLast` up
 * to before what was done last, as that may be what broke it. The cluster then waits where it was left.
 */
export async function recoverSession(withoutLast: boolean): Promise<void> {
  const { config: standing, branches: view } = useCluster.getState();
  const config = coming ?? standing;
  const branches = view.branches.map(({ id, name, to }): BranchRecord => {
    const record = id === branch ? { entries: known } : (others.get(id) ?? { entries: [] });
    return { id, name, time: to, ...record };
  });
  await begin({
    ...{ t: "recover", config, branch, branches, withoutLast, spare: mayHaveSpare() },
    ...(twin?.hash === config.twin && twin !== undefined && { twin: twin.text }),
  });
}

/** Tells the bridge that this tab is the one to ask. */
export function claimClients(): void {
  if (offersBridge()) void tell({ t: "focus" }).catch(() => undefined);
}

/** Asks the worker for anything. What does something to the cluster does it at the instant that the stage shows. */
export function send<R extends PageRequest>(request: R): Promise<ReplyTo<R>> {
  const { t } = request;
  if (t === "command" || t === "request" || t === "shell") settleHere();
  if (t === "run-until" || t === "step") comeBack();
  return tell(request);
}

/** Does something to the cluster. */
export const run = (command: Command): Promise<unknown> => send({ t: "command", command });

/** A request of the operator's workstation; resolves when the answer arrived in simulated time. */
export const requestApi = (request: HttpRequestSpec): Promise<ApiAnswer> => send({ t: "request", request });
