import { diagrams } from "../../scene/diagrams";
import { twinFaults } from "../../scene/twin-faults";
import type { Twin } from "../../shared/twin";
import type { Cluster } from "../../sim/cluster/cluster";
import { configError } from "../../sim/cluster/config";
import { commandError } from "../../sim/cluster/history";
import { twinNamed } from "../../sim/cluster/twin/twins";
import type { Answer } from "../../sim/cluster/workstation";
import { SECOND } from "../../sim/kernel/time";
import { reportFault } from "../report-fault";
import { visitor } from "../../scene/inside/visitor";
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
/** How long the spare cluster may work at a stretch, in wall milliseconds: beside a cluster that plays, and alone. */
const BESIDE_MS = 5;
const ALONE_MS = 14;
/** The answer comes later, through `reply`. */
const LATER = Symbol("later");

/** What the session answers; the bridge answers the others. */
type SessionRequest = Exclude<PageRequest, { t: "bridge" | "focus" }>;
/** One answer for each kind of request: its value, or `LATER`. */
type Answers = {
  readonly [T in SessionRequest["t"]]: (request: Extract<SessionRequest, { t: T }>, reply: Reply) => unknown;
};
/** What the page must know though it did not ask, and before what comes next. */
type News = Extract<FromWorker, { t: "alive" | "history" | "branches" | "film" | "foreseen" | "progress" }>;

/** The highest number in the names of requests and lines, as in `request-12`. */
function highestNumber(entries: readonly HistoryEntry[]): number {
  let highest = 0;
  for (const { command } of entries) {
    const number = "id" in command ? Number(/-(\d{1,9})$/.exec(command.id)?.[1] ?? 0) : 0;
    highest = Math.max(highest, number);
  }
  return highest;
}

/** One cluster and its audience: takes the page's requests, keeps time, and says what changed. */
export class Session {
  readonly pacer: Pacer;
  #cluster: Cluster | undefined;
  #film: Film | undefined;
  #requests = 0;
  /** Where the cluster has just come from; undefined once the page has seen it. */
  #arrival: Arrival | undefined;
  readonly #goal: Goal;
  readonly #desk: TerminalDesk;
  /** Requests of clients outside. */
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

  /** Is there anything to do as wall time passes? */
  get busy(): boolean {
    const others = this.#travel.busy || this.#company.busy || this.#desk.busy;
    return this.#cluster !== undefined && (this.moving || others);
  }

  /** The cluster that is shown. */
  get cluster(): Cluster | undefined {
    return this.#cluster;
  }

  /** Is there something to see as wall time passes? */
  get moving(): boolean {
    return this.#goal.isSet || (this.pacer.playing && !this.#company.waits);
  }

  /** Does time pass by itself? Not while a beat is read: who asks then is answered as while paused. */
  get flowing(): boolean {
    return this.moving && !this.pacer.holding;
  }

  /** Somebody is about to do something: what follows deserves a close look. */
  acted(): void {
    this.#film?.acted();
    this.pacer.director.action(this.now ?? 0);
  }

  /**
   * Carries out a request; throws a RequestError when it cannot be. `refuse` is told when there will be no answer, as
   * time has gone back to before the question.
   */
  handle(request: SessionRequest, reply: Reply, refuse: Refuse = () => {}): void {
    const once = this.#waiting.add(reply, refuse);
    try {
      this.#company.asked(request.t, this.#cluster);
      // Each answer takes the request under whose name it stands: the compiler cannot see that the two agree.
      const answer = this.#answers[request.t] as (asked: SessionRequest, reply: Reply) => unknown;
      const value = answer(request, once);
      if (value !== LATER) once(value);
    } catch (error) {
      this.#waiting.drop(once);
      throw error;
    }
  }

  /** Tells those who wait for an answer from a time that is gone; the page should have seen that it went back. */
  answerLeftBehind(): void {
    this.#waiting.answerLeftBehind();
  }

  readonly #answers: Answers = {
    // Another cluster takes the stage.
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

    // How time goes.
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

    // What is done to the cluster, and asked of it.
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
        visitor.get()(cluster, query, unsettled || until !== undefined || this.#desk.isAwaited(cluster))
      );
    },

    // What is kept of it, and of other futures.
    history: () => this.#historyAnswer(),
    save: ({ brief }) => this.#travel.save(brief),
    film: ({ branch }) => this.#chronicle.tellFilm(branch),
    "name-branch": ({ branch, name }) => this.#chronicle.renameBranch(branch, name),
    "drop-branch": ({ branch }) => this.#chronicle.dropBranch(branch),

    // Other clusters that go with this one.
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
    // That somebody asked is enough.
    alone: () => undefined,

    // Of another worker.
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
    // Whoever runs ahead hears at once that something was done, though there may be no time yet to look again.
    this.#company.lookAhead(cluster, this.#chronicle.marks.length, isTaken ? 0 : budget);
    return moving || hasPassed;
  }

  /** Are beats told one after the other? */
  get #isDirected(): boolean {
    // Beats are those of the other one.
    if (this.#company.follows) return true;
    const { playing, pace } = this.pacer;
    return !this.#goal.isSet && playing && pace.mode === "director";
  }

  /** What the page should be told; undefined when nothing changed. */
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
      const twin = config.twin === undefined ? undefined : twinNamed(config.twin);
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

  /** What terminals have to show since the last time it was asked for. */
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

  /** Puts a cluster on the stage. `asked`: who waits for that. */
  #show(arrival: Arrival, asked: Reply): void {
    const { cluster, film } = arrival;
    this.#goal.finish(this.#cluster);
    this.#waiting.leaveBehindAllBut(asked);
    this.clients.forget("the cluster went back in time, or another one took its place");
    // What is under way in it has a name already.
    const named = highestNumber(cluster.history.entries);
    this.#requests = Math.max(this.#requests, named);
    this.clients.countFrom(named);
    this.#desk.countFrom(named);
    this.#chronicle.begin(arrival, () => this.#company.done(cluster));
    // Those who asked in the life that was lived through again are not there any more; but for the one who is followed.
    if (!this.#company.follows)
      for (const id of cluster.calls.open) cluster.apply({ type: "http-cancel", id });
    this.#cluster = cluster;
    this.#film = film;
    this.#arrival = arrival;
    this.#desk.forget();
    this.pacer.reset(cluster);
  }

  /** `noted`: what follows from it deserves a close look. */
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
    cluster.onAnswer(command.id, (answer: Answer) => {
      answered = true;
      reply(answer satisfies ApiAnswer);
    });
    this.#command(command, isAction({ command }));
    if (this.flowing) return LATER;
    // While paused, time passes just as far as the answer needs.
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
