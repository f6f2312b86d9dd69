import { diagrams } from "../../scene/diagrams";
import { twinFaults } from "../../scene/twin-faults";
import type { Twin } from "../../shared/twin";
import type { Cluster } from "../../sim/cluster/cluster";
import { configError } from "../../sim/cluster/config";
import { commandError } from "../../sim/cluster/history";
import { twinByHash } from "../../sim/cluster/twin/twins";
import type { WorkstationResponse } from "../../sim/cluster/workstation";
import { SECOND } from "../../sim/kernel/time";
import { reportFault } from "../report-fault";
import { lazyLookInside } from "../../scene/inside/visitor";
import { inspector } from "../../scene/inspector";
import { isAction } from "./actions";
import { Chronicle } from "./chronicle";
import { Clients } from "./clients";
import { Company } from "./company";
import type { Film } from "./film";
import { liveWhole, type FutureRequest } from "./future";
import { Goal, SLICE_MS } from "./goal";
import type {
  ApiAnswer,
  ClockView,
  Command,
  FromWorker,
  HistoryAnswer,
  HistoryEntry,
  PageRequest,
  TerminalNews,
  TwinView,
} from "../protocol/protocol";
import { Pacer } from "./pacer";
import { createPulse } from "./pulse";
import { needed, RequestError } from "./request-error";
import { stepTo } from "./step";
import { shellState, TerminalDesk } from "./terminal-desk";
import { Travel, type Arrival } from "./travel";
import { Waiting, type Refuse, type Reply } from "./waiting";

/** A request may take this much simulated time while the cluster is otherwise paused. */
const REQUEST_LIMIT = 70 * SECOND;
/** Wall time per tick for the standby cluster, while the main cluster plays and while it is paused. */
const BESIDE_MS = 5;
const ALONE_MS = 14;
/** Returned by a handler that responds later through `reply`. */
const LATER = Symbol("later");

/** Requests that the session handles; the bridge handles the rest. */
type SessionRequest = Exclude<PageRequest, { t: "bridge" | "focus" }>;
/** One handler per request type. Each returns the response or `DEFERRED`. */
type Answers = {
  readonly [T in SessionRequest["t"]]: (request: Extract<SessionRequest, { t: T }>, reply: Reply) => unknown;
};
/** Unsolicited messages, posted immediately so that they precede later ones. */
type News = Extract<FromWorker, { t: "alive" | "history" | "branches" | "film" | "foreseen" | "progress" }>;

/** The highest numeric suffix among command ids, as in `request-12`. */
function highestNumber(entries: readonly HistoryEntry[]): number {
  let highest = 0;
  for (const { command } of entries) {
    const number = "id" in command ? Number(/-(\d{1,9})$/.exec(command.id)?.[1] ?? 0) : 0;
    highest = Math.max(highest, number);
  }
  return highest;
}

/** Owns the displayed cluster: handles the page's requests, advances time and produces frames. */
export class Session {
  readonly pacer: Pacer;
  #cluster: Cluster | undefined;
  #film: Film | undefined;
  #requests = 0;
  /** A new cluster whose snapshot has not been sent to the page yet. */
  #arrival: Arrival | undefined;
  readonly #goal: Goal;
  readonly #desk: TerminalDesk;
  readonly clients: Clients;
  readonly #waiting = new Waiting();
  readonly #chronicle: Chronicle;
  readonly #travel: Travel;
  readonly #company: Company;
  readonly #live: (request: FutureRequest) => unknown;

  constructor(clock: () => number, post: (news: News) => void = () => {}) {
    this.#desk = new TerminalDesk({
      clock,
      playing: () => this.flowing,
      carryOut: (command, noted) => this.#command(command, noted && isAction({ command })),
    });
    const pulse = createPulse(clock, (at) => post({ t: "alive", at }));
    this.#travel = new Travel(clock, { pulse, onFault: reportFault, rounds: true });
    this.clients = new Clients(this);
    this.#chronicle = new Chronicle(this.#travel, post);
    this.pacer = new Pacer(clock);
    this.#goal = new Goal(clock, this.pacer);
    const acted = (): void => this.acted();
    this.#company = new Company(this.#travel, { pacer: this.pacer, clock, post, acted });
    this.#live = (request) => liveWhole(request, clock, post);
  }

  /** Virtual time of the cluster; undefined while there is none. */
  get now(): number | undefined {
    return this.#cluster?.kernel.now;
  }

  /** True if `tick` has work to do. */
  get busy(): boolean {
    const others = this.#travel.busy || this.#company.busy || this.#desk.busy;
    return this.#cluster !== undefined && (this.moving || others);
  }

  /** The cluster that is shown. */
  get cluster(): Cluster | undefined {
    return this.#cluster;
  }

  /** True if the cluster is playing or fast-forwarding, and not waiting for a leader. */
  get moving(): boolean {
    return this.#goal.isSet || (this.pacer.playing && !this.#company.waits);
  }

  /** True if time advances by itself. While a beat is held, requests are served as if paused. */
  get flowing(): boolean {
    return this.moving && !this.pacer.holding;
  }

  /** Call before a user action, so that its effects are narrated. */
  acted(): void {
    this.#film?.acted();
    this.pacer.director.action(this.now ?? 0);
  }

  /** Handles a request, or throws a `RequestError`. Calls `refuse` if a rewind cancels the request. */
  handle(request: SessionRequest, reply: Reply, refuse: Refuse = () => {}): void {
    const once = this.#waiting.add(reply, refuse);
    try {
      this.#company.asked(request.t, this.#cluster);
      // The compiler cannot correlate a handler with its request type.
      const answer = this.#answers[request.t] as (asked: SessionRequest, reply: Reply) => unknown;
      const value = answer(request, once);
      if (value !== LATER) once(value);
    } catch (error) {
      this.#waiting.drop(once);
      throw error;
    }
  }

  /** Rejects requests cancelled by a rewind. Call after the page has received the new snapshot. */
  answerLeftBehind(): void {
    this.#waiting.answerLeftBehind();
  }

  readonly #answers: Answers = {
    // Replacing the cluster.
    init: ({ config, spare }, reply) => {
      const wrong = configError(config);
      if (wrong !== undefined) throw new RequestError(wrong);
      this.#show(this.#travel.begin({ t: "init", config, ...(spare !== undefined && { spare }) }), reply);
    },
    recover: (request, reply) => {
      this.#chronicle.recover(request.branches.find(({ id }) => id === request.branch)?.entries ?? []);
      this.#show(this.#travel.recover(request), reply);
    },
    open: ({ text }, reply) => {
      this.#show(this.#travel.open(text), reply);
      this.pacer.playing = false;
    },
    go: (request, reply) => this.#show(this.#travel.go(request), reply),
    undo: (request, reply) => this.#show(this.#travel.undo(request), reply),
    restart: (request, reply) => {
      this.#show(this.#travel.restart(request), reply);
      this.pacer.playing = false;
    },

    // Playback.
    play: () => void (this.pacer.playing = true),
    pause: () => void (this.pacer.playing = false),
    pace: ({ pace }) => void (this.pacer.pace = pace),
    step: ({ kind, patient = false }) => {
      this.pacer.playing = false;
      const cluster = this.#need();
      return stepTo(cluster, kind, {
        ...needed(this.#film).outlook(),
        awaited: patient || this.#desk.isAwaited(cluster),
      });
    },
    linger: ({ beat, ms }) => {
      if (beat === this.#film?.beat?.id) this.pacer.director.linger(ms);
    },
    hold: ({ on }) => void (this.pacer.held = on),
    "run-until": ({ time }, reply) => {
      this.#goal.set(time, () => reply(undefined), this.#cluster);
      return LATER;
    },

    // Commands and queries.
    command: ({ command }) => this.#command(command),
    request: ({ request }, reply) => this.#request(request, reply),
    shell: ({ session, line, width }, reply) => {
      this.#desk.run(this.#need(), session, line, width, reply);
      return LATER;
    },
    "shell-input": ({ id, input }) => this.#desk.input(this.#need(), id, input),
    complete: ({ session, text, width }) => this.#desk.complete(this.#need(), session, text, width),
    "shell-state": ({ session }) => shellState(this.#need(), session),
    unfinished: ({ line }) => this.#desk.unfinished(line),
    inspect: ({ target, at }) => inspector.get()(this.#need(), target, at),
    objects: ({ query }) => diagrams.get().objectsOf(this.#need(), query),
    sequence: ({ query }) => diagrams.get().sequenceOf(this.#need(), query, this.#chronicle.marks),
    gap: ({ query }) => diagrams.get().gapOf(this.#need(), query, this.#travel.otherGap(query.other)),
    inside: ({ query }) => {
      const cluster = this.#need();
      if (cluster.kernel.rounds) cluster.kernel.rounds.watched = "";
      const { until, unsettled } = needed(this.#film).outlook();
      return (
        query &&
        lazyLookInside.get()(
          cluster,
          query,
          unsettled || until !== undefined || this.#desk.isAwaited(cluster),
        )
      );
    },

    // History and branches.
    history: () => this.#historyAnswer(),
    save: ({ brief }) => this.#travel.save(brief),
    film: ({ branch }) => this.#chronicle.tellFilm(branch),
    "name-branch": ({ branch, name }) => this.#chronicle.renameBranch(branch, name),
    "drop-branch": ({ branch }) => this.#chronicle.dropBranch(branch),

    // Following and lookahead.
    follow: (request, reply) => {
      this.#show(this.#company.follow(request), reply);
      this.pacer.playing = true;
    },
    led: (request, reply) => {
      const arrival = this.#company.hear(request, this.#need());
      if (arrival === undefined) return;
      this.#show(arrival, reply);
      this.pacer.playing = true;
    },
    stand: () => this.#company.stand(this.#need(), this.#film, this.moving),
    foresee: ({ on }) => this.#company.foresee(on),
    // `handle` has already detached from the leader.
    alone: () => undefined,

    // Sent only to scenario workers.
    future: (request) => this.#live(request),
  };

  /** Lets `wallMs` of wall time pass. @returns whether the cluster's time passed, too */
  tick(wallMs: number): boolean {
    const cluster = this.#cluster;
    const film = this.#film;
    if (cluster === undefined || film === undefined) return false;
    const { moving } = this;
    film.directed = this.#isDirected;
    film.awaited = this.#desk.isAwaited(cluster);
    if (this.#goal.isSet) this.#goal.chase(cluster, film);
    else if (this.#company.follows) this.#company.advance(cluster, wallMs, film);
    else this.pacer.advance(cluster, wallMs, SLICE_MS / 2, film);
    const hasPassed = this.#desk.busy && this.#desk.work(cluster);
    const budget = this.flowing ? BESIDE_MS : ALONE_MS;
    const isTaken = this.#travel.busy;
    if (isTaken) this.#travel.work(budget);
    this.#chronicle.lookForActions(cluster);
    // Notify the lookahead of new actions immediately, even if it gets no budget in this tick.
    this.#company.lookAhead(cluster, this.#chronicle.marks.length, isTaken ? 0 : budget);
    return moving || hasPassed;
  }

  /** True if beats are shown one at a time. */
  get #isDirected(): boolean {
    // The leader supplies the beats.
    if (this.#company.follows) return true;
    const { playing, pace } = this.pacer;
    return !this.#goal.isSet && playing && pace.mode === "director";
  }

  /** Builds the next snapshot or frame for the page; undefined if there is no cluster. */
  frame(seq: number): FromWorker | undefined {
    const film = this.#film;
    if (film === undefined) return undefined;
    film.directed = this.#isDirected;
    const clock = this.clockView();
    this.#chronicle.tellBranches();
    if (this.#arrival !== undefined) {
      const { parent, cluster, mayDiffer } = this.#arrival;
      this.#arrival = undefined;
      const { branch } = this.#travel;
      const { config, differsFrom } = cluster;
      const twin = config.twin === undefined ? undefined : twinByHash(config.twin);
      const from = {
        ...(parent === undefined ? {} : { parent }),
        ...(differsFrom === undefined ? {} : { differsFrom }),
        ...(twin && { twin: viewOf(twin, cluster) }),
        ...(mayDiffer === true && { mayDiffer }),
      };
      return { t: "snapshot", scene: film.begin(), clock, seq, config, branch, ...from };
    }
    const { passed, ...picture } = film.next();
    return { t: "frame", seq, clock, ...picture, ...(passed.length > 0 ? { passed } : {}) };
  }

  /** Returns the terminal events since the last call. */
  terminalNews(): readonly TerminalNews[] {
    return this.#desk.takeNews();
  }

  clockView(): ClockView {
    const cluster = this.#need();
    this.#chronicle.lookForActions(cluster);
    const { marks, done } = this.#chronicle;
    return {
      time: cluster.kernel.now,
      playing: this.pacer.playing,
      pace: this.pacer.pace,
      speed: this.pacer.speed,
      ...this.#company.clock,
      canUndo: marks.length > 0,
      done,
      marks,
    };
  }

  /** Makes a cluster the displayed one. `current` is the reply to the request that caused this. */
  #show(arrival: Arrival, asked: Reply): void {
    const { cluster, film } = arrival;
    this.#goal.finish(this.#cluster);
    this.#waiting.leaveBehindAllBut(asked);
    this.clients.forget("the cluster went back in time, or another one took its place");
    // Avoid the ids that its history already uses.
    const named = highestNumber(cluster.history.entries);
    this.#requests = Math.max(this.#requests, named);
    this.clients.countFrom(named);
    this.#desk.countFrom(named);
    this.#chronicle.begin(arrival, () => this.#company.done(cluster));
    // The callers of replayed requests are gone, so cancel their calls. A leader's callers are still connected.
    if (!this.#company.follows)
      for (const id of cluster.calls.open) cluster.apply({ type: "http-cancel", id });
    this.#cluster = cluster;
    this.#film = film;
    this.#arrival = arrival;
    this.#desk.forget();
    this.pacer.reset(cluster);
  }

  /** `narrate`: treat the command as a user action. */
  #command(command: Command, noted = true): void {
    const wrong = commandError(command);
    if (wrong !== undefined) throw new RequestError(wrong);
    const cluster = this.#need();
    if (noted) this.acted();
    const outcome = cluster.apply(command);
    if (!outcome.ok) throw new RequestError(outcome.error);
  }

  #request(spec: Extract<PageRequest, { t: "request" }>["request"], reply: Reply): symbol {
    const cluster = this.#need();
    const command: Command = { type: "http", id: `request-${++this.#requests}`, request: spec };
    const wrong = commandError(command);
    if (wrong !== undefined) throw new RequestError(wrong);
    let answered = false;
    cluster.onResponse(command.id, (answer: WorkstationResponse) => {
      answered = true;
      reply(answer satisfies ApiAnswer);
    });
    this.#command(command, isAction({ command }));
    if (this.flowing) return LATER;
    // While paused, advance time only until the response arrives.
    const limit = cluster.kernel.now + REQUEST_LIMIT;
    while (!answered && (cluster.kernel.nextTime() ?? limit) < limit) cluster.kernel.step();
    return LATER;
  }

  #historyAnswer(): HistoryAnswer {
    const cluster = this.#need();
    return { history: cluster.history, hash: cluster.hash(), time: cluster.kernel.now };
  }

  #need(): Cluster {
    return needed(this.#cluster);
  }
}

const viewOf = ({ name, takenAt, guesses }: Twin, cluster: Cluster): TwinView => ({
  faults: twinFaults.get()(cluster),
  name,
  guesses,
  ...(takenAt !== undefined && { takenAt }),
});
