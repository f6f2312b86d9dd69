import { Cluster, type ClusterOptions } from "../../sim/cluster/cluster";
import { configError } from "../../sim/cluster/config";
import { ENGINE, HISTORY_VERSION } from "../../sim/cluster/history/engine";
import { forgetTwinsExcept } from "../../sim/cluster/twin/twins";
import {
  isUncomparable,
  sessionReader,
  writeSession,
  type SavedBranch,
} from "../../sim/cluster/history/saved-session";
import { updateArchive } from "../../scene/inspection/archive";
import { gapLogOf } from "../../scene/gap/recorder";
import type { GapLog } from "../../scene/gap/types";
import type {
  BranchesView,
  BranchRecord,
  ClusterConfig,
  History,
  HistoryEntry,
  Moment,
  PageRequest,
  Places,
  Scene,
} from "../protocol/protocol";
import { isAction } from "./actions";
import { Branches, type BranchState } from "./branches";
import { FrameRecorder } from "./frame-recorder";
import { requireStarted, RequestError } from "./request-error";
import { SandboxBlocked } from "./sandbox-gate";
import { StandbyCluster } from "./standby-cluster";

const NO_BRANCH = "there is no such branch any more";

/** The cluster that replaces the displayed one. */
export interface NavigationResult {
  readonly cluster: Cluster;
  readonly film: FrameRecorder;
  /** The parent branch, and the number of entries shared with it. */
  readonly parent?: { readonly branch: number; readonly done: number };
  /** The opening scene and the frames since, if a recording was requested. */
  readonly past?: { readonly scene: Scene; readonly moments: readonly Moment[] };
  /** The history is from another build, and has nothing to check divergence against. */
  readonly mayDiffer?: boolean;
  /** Branches that the page does not know yet. */
  readonly records?: readonly BranchRecord[];
}

type Request<T extends PageRequest["t"]> = Extract<PageRequest, { t: T }>;

/**
 * Moves a session through time by replaying its history into a replacement cluster. The history left behind is kept
 * as a branch.
 */
export class HistoryNavigator {
  readonly #options: ClusterOptions;
  readonly #branches = new Branches();
  readonly #standby: StandbyCluster;
  /** By branch id; kept after their clusters are discarded. */
  readonly #gapLogs = new Map<number, GapLog>();
  #hasStandby = false;
  #prepared: NavigationResult | undefined;
  #cluster: Cluster | undefined;

  constructor(clock: () => number, options: ClusterOptions) {
    this.#options = { ...options, onOpen: gapLogOf };
    this.#standby = new StandbyCluster(clock, this.#options);
  }

  get branch(): number {
    return this.#branches.current;
  }

  get view(): BranchesView {
    return this.#branches.view(this.#currentState());
  }

  /** True if the standby cluster has background work. */
  get busy(): boolean {
    return this.#standby.busy;
  }

  /** Boots a cluster ahead of `begin`. */
  prepare(config: ClusterConfig): void {
    this.#prepared = this.#boot(config);
  }

  #boot(config: ClusterConfig): NavigationResult {
    const error = configError(config);
    if (error !== undefined) throw new RequestError(error);
    const prepared = this.#prepared;
    if (prepared && JSON.stringify(prepared.cluster.config) === JSON.stringify(config)) return prepared;
    return this.#replay(config, { entries: [], time: undefined });
  }

  /** Starts a new session. */
  begin({ config, spare: withStandby }: Request<"init">): NavigationResult {
    const arrival = this.#boot(config);
    this.#branches.reset();
    return this.#activate(arrival, withStandby);
  }

  /**
   * Resumes a crashed session from the page's history. `withoutLast` omits the last command, since even a read-only
   * one may have caused the crash. Cancellations are skipped: each recovery adds them again, so it would never get
   * past them.
   */
  recover({
    config,
    branch,
    branches,
    withoutLast,
    spare: withStandby,
    twin,
  }: Request<"recover">): NavigationResult {
    // Parsing the text registers its twin.
    if (twin !== undefined) sessionReader.get()(twin);
    const current = branches.find(({ id }) => id === branch);
    if (current === undefined) throw new RequestError(NO_BRANCH);
    const { entries } = current;
    const last = withoutLast ? entries.findLastIndex(({ command }) => command.type !== "http-cancel") : -1;
    const until = last < 0 ? entries : entries.slice(0, last);
    const arrival = this.#replay(config, { ...current, entries: until, time: entries[last]?.at });
    this.#branches.reset(
      current,
      branches.filter((one) => one !== current),
    );
    return this.#activate(arrival, withStandby);
  }

  /** Replays a leader's run up to its current position. */
  follow({ lead: { config, entries, stand }, spare: withStandby }: Request<"follow">): NavigationResult {
    const arrival = this.#replayUntrusted(config, { entries, time: stand.time }, false);
    this.#branches.reset();
    return this.#activate(arrival, withStandby);
  }

  /**
   * Replaces the session with a serialized one. Nothing changes unless the replay succeeds. With `until`, a new branch
   * starts at that time, and the saved one is kept whole.
   */
  open(text: string, until?: number): NavigationResult {
    const read = sessionReader.get()(text);
    if (!read.ok) throw new RequestError(read.error);
    const { config, lines, current } = read.value;
    const records = lines.map((line): BranchRecord => ({ ...line, id: this.#branches.newId() }));
    let chosen = records[current] as BranchRecord;
    if (until !== undefined) {
      const entries = chosen.entries.filter(({ at }) => at <= until);
      chosen = { ...chosen, id: this.#branches.newId(), name: "", entries, time: until };
    }
    const arrival = this.#replayUntrusted(config, chosen);
    const others = records.filter((one) => one !== chosen);
    this.#branches.reset(chosen, others);
    return { ...this.#activate(arrival), records: others };
  }

  /** An external history may contain commands that are impossible in this build. */
  #replayUntrusted(config: ClusterConfig, chosen: ReplayTarget, recorded = true): NavigationResult {
    try {
      return this.#replay(config, chosen, recorded);
    } catch (error) {
      if (error instanceof SandboxBlocked) throw error;
      const why = error instanceof Error ? error.message : String(error);
      throw new RequestError(`this session cannot be replayed: ${why}`);
    }
  }

  /**
   * Serializes the session. `brief` keeps only each branch's latest checkpoint for detecting divergence in another
   * build.
   */
  save(brief = false): string {
    const { config } = this.#requireCluster();
    const reach = this.#currentState();
    const all = [{ id: this.branch, name: this.#branches.name, ...reach }, ...this.#branches.others];
    all.sort((a, b) => a.id - b.id);
    const lines = all.map(({ name, time, engine = ENGINE, entries, checkpoints = [] }): SavedBranch => ({
      name,
      time,
      engine,
      entries,
      checkpoints: brief ? checkpoints.slice(-1) : checkpoints,
    }));
    const current = all.findIndex(({ id }) => id === this.branch);
    return writeSession({ config, lines, current });
  }

  /** Rewinds to just before the last action. Read-only commands do not count. */
  undo({ places }: Request<"undo">): NavigationResult {
    const { entries } = this.#requireCluster().history;
    const last = entries.findLastIndex(isAction);
    const action = entries[last];
    if (action === undefined) throw new RequestError("there is nothing to undo");
    return this.#branchAt({ entries: entries.slice(0, last), time: action.at }, places);
  }

  /** Rewinds to the moment when the stage opened. */
  restart({ places }: Request<"restart">): NavigationResult {
    return this.#branchAt({ entries: [], time: this.#requireCluster().openedAt }, places);
  }

  /** Starts a new branch at an instant of `branch`. Without `at`, resumes that branch at its end. */
  go({ branch, at, film, places }: Request<"go">): NavigationResult {
    const known = branch === this.branch ? this.#currentState() : this.#branches.get(branch);
    if (known === undefined) throw new RequestError(NO_BRANCH);
    if (at !== undefined) {
      const { done, time, more } = at;
      if (time > known.time && more === undefined) throw new RequestError("that has not happened yet");
      const entries = [...known.entries.slice(0, done), ...(more ?? [])];
      // The original branch's checkpoints do not apply to different entries.
      const target = { ...known, entries, time, ...(more && { checkpoints: [] }) };
      return this.#branchAt(target, places, branch, film);
    }
    const from = this.#currentState();
    const arrival = this.#clusterAt(known, film, places);
    this.#branches.leave(from, branch);
    return this.#activate(arrival);
  }

  /** Replays another branch only to record its frames. */
  recordBranch(branch: number): NavigationResult["past"] {
    const known = this.#branches.get(branch);
    if (known === undefined) throw new RequestError(NO_BRANCH);
    const { cluster, past } = this.#replay(this.#requireCluster().config, known, true);
    this.#gapLogs.set(branch, gapLogOf(cluster));
    return past;
  }

  /** Another branch's replica availability log and end time. A branch from a saved session is replayed first. */
  otherGap(branch = 0): { readonly log: GapLog; readonly end: number } | undefined {
    const known = this.#branches.get(branch);
    if (known === undefined) return undefined;
    const log =
      this.#gapLogs.get(branch) ?? gapLogOf(this.#replay(this.#requireCluster().config, known).cluster);
    this.#gapLogs.set(branch, log);
    return { log, end: known.time };
  }

  rename(branch: number, name: string): void {
    if (!this.#branches.rename(branch, name)) throw new RequestError(NO_BRANCH);
  }

  drop(branch: number): void {
    if (!this.#branches.drop(branch)) throw new RequestError(NO_BRANCH);
  }

  /** Moves the standby cluster's target to just before this action. */
  noteAction(place: number, action: HistoryEntry): void {
    if (!this.#hasStandby || this.#cluster === undefined) return;
    const { entries } = this.#cluster.history;
    this.#standby.setTarget(this.#cluster, { entries: entries.slice(0, place), time: action.at });
  }

  /** Gives the standby cluster `ms` of idle time. */
  work(ms: number): void {
    this.#standby.work(ms);
  }

  /** Starts a new branch at a past instant. */
  #branchAt(
    target: BranchState,
    places: Places | undefined,
    branch = this.branch,
    film = false,
  ): NavigationResult {
    const from = this.#currentState();
    const arrival = this.#clusterAt(target, film, places);
    this.#branches.leave(from);
    // Without its own recording, the branch inherits its parent's.
    const parent = { branch, done: target.entries.length };
    return { ...this.#activate(arrival), ...(arrival.past === undefined && { parent }) };
  }

  /** Uses the standby cluster if possible, and otherwise replays the history. */
  #clusterAt(target: BranchState, film?: boolean, places?: Places): NavigationResult {
    const { config } = this.#requireCluster();
    // Another build's history needs a full replay, since names may have to be remapped.
    const isSameEngine = (target.engine ?? ENGINE) === ENGINE;
    const ready = film === true || !isSameEngine ? undefined : this.#standby.take(config, target);
    if (ready !== undefined) return { cluster: ready, film: new FrameRecorder(ready, places) };
    return this.#replay(config, target, film, places);
  }

  #replay(config: ClusterConfig, target: ReplayTarget, recorded = false, places?: Places): NavigationResult {
    const { entries, time, engine = ENGINE, checkpoints = [] } = target;
    const history: History = { version: HISTORY_VERSION, config, engine, entries, checkpoints };
    const replay = Cluster.replayInSteps(history, time, this.#options);
    const mayDiffer = isUncomparable(history);
    let film: FrameRecorder | undefined;
    let scene: Scene | undefined;
    for (;;) {
      const { done, value: cluster } = replay.next();
      updateArchive(cluster);
      if (recorded && film === undefined && cluster.openedAt > 0) {
        film = new FrameRecorder(cluster);
        scene = film.begin();
      }
      film?.captureIfDue();
      if (done !== true) continue;
      if (film === undefined || scene === undefined)
        return { cluster, mayDiffer, film: new FrameRecorder(cluster, places) };
      return { cluster, mayDiffer, film, past: { scene, moments: film.takePassed() } };
    }
  }

  #activate(arrival: NavigationResult, withStandby = this.#hasStandby): NavigationResult {
    if (this.#cluster?.config !== arrival.cluster.config) this.#standby.discard();
    this.#hasStandby = withStandby;
    this.#prepared = undefined;
    this.#cluster = arrival.cluster;
    forgetTwinsExcept(arrival.cluster.config.twin);
    this.#branches.prune(this.#currentState());
    for (const id of this.#gapLogs.keys()) if (!this.#branches.get(id)) this.#gapLogs.delete(id);
    this.#gapLogs.set(this.branch, gapLogOf(arrival.cluster));
    const { entries } = arrival.cluster.history;
    const last = entries.findLastIndex(isAction);
    const action = entries[last];
    if (action !== undefined) this.noteAction(last, action);
    return arrival;
  }

  #currentState(): BranchState {
    const { history, kernel } = this.#requireCluster();
    const { entries, checkpoints } = history;
    return { entries, checkpoints, time: kernel.now };
  }

  #requireCluster(): Cluster {
    return requireStarted(this.#cluster);
  }
}

/** Without `time`, the replay ends at the last entry. */
type ReplayTarget = Omit<BranchState, "time"> & { readonly time: number | undefined };
