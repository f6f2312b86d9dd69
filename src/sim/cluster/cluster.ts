import { assert } from "../../shared/assert";
import { FNV_START, hex8, mixText } from "../../shared/hash";
import { Late } from "../../shared/late";
import { ok, type Result } from "../../shared/result";
import { muteEvents } from "../client/event-recorder";
import { Kernel, type OnFault } from "../kernel/kernel";
import type { Process } from "../kernel/process";
import { MS, SECOND, type Micros } from "../kernel/time";
import type { ClusterConfig, Command, History, HistoryEntry, HttpRequestSpec } from "./commands";
import { Calls, outcomeOf } from "./calls";
import { Checkpoints } from "./checkpoints";
import { definitionOf } from "./commands";
import { configError } from "./config";
import { ENGINE, HISTORY_VERSION } from "./engine";
import { slimFact } from "./facts";
import { Install } from "./install";
import { liveAgain, type Course } from "./live-again";
import { Machines } from "./machines";
import { Recorded } from "./recorded";
import type { Answer, StreamCall, StreamSink } from "./workstation";

/** A cluster that has not settled by then is shown as it is. */
const BOOT_LIMIT = 240 * SECOND;
/** Stage opens this long after all that was installed is ready. */
const SETTLE = 2 * SECOND;

/** Ends the boot of a twin with its self-check. */
export const twinSettling = new Late<(cluster: Cluster) => Iterable<void>>("the self-check of twins");

export interface ClusterOptions {
  /** Messages that the trace keeps. */
  readonly traceMessages?: number;
  /** See `KernelOptions`. */
  readonly rounds?: boolean;
  /** See `KernelOptions`. */
  readonly pulse?: (now: Micros) => void;
  /** See `KernelOptions`. The same for all who live through one history: without it a fault ends the run. */
  readonly onFault?: OnFault;
  /** Called when the stage opens, before anything is done: for read models that must miss nothing. */
  readonly onOpen?: (cluster: Cluster) => void;
}

/**
 * A whole cluster: machines and what stands around them, put together as kubeadm would, with its history.
 *
 * It only composes: components find each other by address. What a user does goes through `apply`.
 */
export class Cluster {
  readonly kernel: Kernel;
  readonly config: ClusterConfig;
  readonly machines: Machines;
  /** What etcd has recorded, for read models; components never see it. */
  readonly recorded: Recorded;
  readonly #entries: HistoryEntry[] = [];
  readonly #checkpoints = new Checkpoints();
  readonly #waiting = new Map<string, (answer: Answer) => void>();
  /** Requests of clients whose answers may go on. */
  readonly calls: Calls;
  readonly #onOpen: ClusterOptions["onOpen"];
  #openedAt: Micros = 0;
  #differsFrom: Micros | undefined;
  #tellEntry: ((entry: HistoryEntry) => void) | undefined;

  constructor(config: ClusterConfig, options: ClusterOptions = {}) {
    const wrong = configError(config);
    assert(wrong === undefined, () => String(wrong));
    this.config = config;
    this.#onOpen = options.onOpen;
    this.kernel = new Kernel({ seed: config.seed, slimFact, ...options });
    this.recorded = new Recorded(this.kernel.network);
    this.machines = new Machines(this.kernel, config, this.recorded);
    this.calls = new Calls(this.machines.workstation, this.kernel);
    if (this.machines.restored === undefined) new Install(this).begin();
    else muteEvents(this.kernel, true);
  }

  /** Lives through a history again, up to its last command; `until` (µs) stops earlier or goes on longer. */
  static replay(history: History, until?: Micros, options?: ClusterOptions): Cluster {
    const life = Cluster.relive(history, until, options);
    for (;;) {
      const { done, value } = life.next();
      if (done === true) return value;
    }
  }

  /** As `replay`, a short stretch at a time: whoever runs it can look at the cluster and at other things between. */
  static *relive(
    history: History,
    until?: Micros,
    options?: ClusterOptions,
  ): Generator<Cluster, Cluster, undefined> {
    const cluster = new Cluster(history.config, options);
    for (const _ of cluster.booting()) yield cluster;
    yield* cluster.live(history, until);
    return cluster;
  }

  /**
   * From when on (µs) it shows that the run is another than the history says that was lived through again, as far as
   * its checkpoints and commands tell; undefined when nobody could tell them apart.
   */
  get differsFrom(): Micros | undefined {
    return this.#differsFrom;
  }

  get history(): History {
    const { config } = this;
    return {
      version: HISTORY_VERSION,
      config,
      engine: ENGINE,
      entries: this.#entries,
      checkpoints: this.#checkpoints.list,
    };
  }

  /** When the stage opened: everything installed was ready, or the limit had passed. */
  get openedAt(): Micros {
    return this.#openedAt;
  }

  /** Runs from power-on to the moment when the stage opens. */
  boot(): void {
    for (const _ of this.booting());
  }

  /** As `boot`, a short stretch at a time. */
  *booting(): Generator<void, void, undefined> {
    const { kernel } = this;
    while (kernel.now < BOOT_LIMIT && !this.#settled()) {
      kernel.runUntil(kernel.now + 100 * MS);
      yield;
    }
    kernel.runUntil(kernel.now + SETTLE);
    muteEvents(kernel, false);
    if (this.machines.restored !== undefined) yield* twinSettling.get()(this);
    this.#openedAt = kernel.now;
    this.#onOpen?.(this);
    this.#checkpoints.offer(kernel, this.recorded);
  }

  /** Goes on as others did before: carries out their entries, each at its time; `until` as for `replay`. */
  *live(course: Course, until?: Micros): Generator<Cluster, void, undefined> {
    const differs = (at: Micros): void => void (this.#differsFrom ??= at);
    for (const _ of liveAgain(this, course, until, differs)) yield this;
  }

  /** Carries out a command at the current instant and remembers it. Refused commands change nothing. */
  apply(command: Command): Result<void, string> {
    const { kernel } = this;
    // A replay runs whole instants: so must we before a command is given in the middle of one.
    kernel.runUntil(kernel.now);
    const definition = definitionOf(command.type);
    const planned = definition.plan(this, command);
    if (!planned.ok) return planned;
    this.#checkpoints.offer(kernel, this.recorded);
    const entry: HistoryEntry = { at: kernel.now, command };
    this.#entries.push(entry);
    this.#tellEntry?.(entry);
    kernel.external(() => {
      const { id } = kernel.fact("command", definition.subject?.(command) ?? "", command);
      if (kernel.rounds && canBeFollowed(command))
        kernel.rounds.beginTrail({ fact: id, type: command.type, at: kernel.now });
      planned.value();
    });
    return ok(undefined);
  }

  /** Asks to be told what enters the history, before it is carried out. */
  onEntry(tell: (entry: HistoryEntry) => void): void {
    this.#tellEntry = tell;
  }

  /** Sends a request from the operator's workstation; `done` gets the answer when it has arrived. */
  submit(request: HttpRequestSpec, done: (answer: Answer) => void): void {
    this.machines.workstation.submit(request, done);
  }

  /** As `submit`, for an answer that may go on (a watch, a log). `cancel` hangs up. */
  stream(request: HttpRequestSpec, sink: StreamSink): StreamCall {
    return this.machines.workstation.stream(request, sink);
  }

  /** Asks to be told the answer to the http command of this id. */
  onAnswer(id: string, tell: (answer: Answer) => void): void {
    this.#waiting.set(id, tell);
  }

  /** Called when the answer to an http command has arrived at the workstation. */
  answered(id: string, answer: Answer): void {
    this.kernel.fact("answer", id, outcomeOf(answer));
    this.#waiting.get(id)?.(answer);
    this.#waiting.delete(id);
  }

  /** The live processes of a pod's containers, wherever they run. */
  containerProcesses(namespace: string, pod: string, container?: string): Process[] {
    return this.machines.containerProcesses(namespace, pod, container);
  }

  /** Hash over every event, and over what is recorded and what runs: equal runs have equal hashes. */
  hash(): string {
    return `${this.kernel.hash}-${this.recorded.digest()}-${this.#actualDigest()}`;
  }

  #actualDigest(): string {
    let h = FNV_START;
    for (const host of this.kernel.network.hosts.values()) {
      h = mixText(h, `${host.name}${host.powered ? "+" : "-"}`);
      for (const p of host.processes.values()) h = mixText(h, `${p.name}@${p.startedAt}`);
    }
    return hex8(h);
  }

  #settled(): boolean {
    const { recorded, config, machines } = this;
    if (machines.restored !== undefined) return machines.restored.isAtRest(recorded);
    if (recorded.nodesReady() < config.masters + config.workers || !recorded.workloadsReady()) return false;
    return !config.cloud || recorded.addressesReady();
  }
}

/** Each action and each typed line; not what clients and the page ask on the side. */
function canBeFollowed(command: Command): boolean {
  if (command.type === "http") return command.request.method !== "GET";
  if (command.type === "shell") return command.hidden !== true;
  return !command.type.startsWith("http-") && command.type !== "shell-input";
}
