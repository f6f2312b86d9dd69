import { shortHash } from "../../sim/cluster/checkpoints";
import type { Cluster } from "../../sim/cluster/cluster";
import { configError } from "../../sim/cluster/config";
import { ENGINE } from "../../sim/cluster/engine";
import { parseEntries } from "../../sim/cluster/history";
import type { ClockView, FromWorker, HistoryEntry, PageRequest, StandAnswer } from "../protocol/protocol";
import { OTHER_ENGINE } from "../protocol/protocol";
import type { Film } from "./film";
import { Follower } from "./follower";
import type { Pacer } from "./pacer";
import { RequestError } from "./request-error";
import { Scout } from "./scout";
import type { Arrival, Travel } from "./travel";

/** A follower's work budget per tick, in wall milliseconds. */
const SLICE_MS = 15;

type Request<T extends PageRequest["t"]> = Extract<PageRequest, { t: T }>;

/** Requests that stop following the leader. */
const GOES_ALONE: ReadonlySet<PageRequest["t"]> = new Set([
  ...(["init", "recover", "open", "go", "undo", "restart"] as const),
  ...(["step", "run-until", "pace", "alone"] as const),
]);

/** Returns the error in entries received from elsewhere, if any. */
function errorIn(entries: readonly HistoryEntry[]): string | undefined {
  const read = parseEntries(entries);
  return read.ok ? undefined : read.error;
}

export interface CompanyHost {
  readonly pacer: Pacer;
  readonly clock: () => number;
  readonly post: (news: Extract<FromWorker, { t: "foreseen" }>) => void;
  /** Called before a user action. */
  readonly acted: () => void;
}

/** Syncs the stage's cluster with a leader, and runs the lookahead cluster. */
export class Company {
  readonly #host: CompanyHost;
  readonly #travel: Travel;
  #follower: Follower | undefined;
  #scout: Scout | undefined;

  constructor(travel: Travel, host: CompanyHost) {
    this.#travel = travel;
    this.#host = host;
  }

  get follows(): boolean {
    return this.#follower !== undefined;
  }

  get waits(): boolean {
    return this.#follower?.moving === false;
  }

  /** True if the lookahead has work left. */
  get busy(): boolean {
    return this.#scout?.busy === true;
  }

  /** Clock overrides while following. */
  get clock(): Partial<ClockView> | undefined {
    return this.#follower?.clock(this.#host.pacer.playing);
  }

  /** The position to publish to followers. First runs the events due at this instant, as an action would. */
  stand({ kernel }: Cluster, film: Film | undefined, playing: boolean): StandAnswer {
    kernel.runUntil(kernel.now);
    const { speed } = this.#host.pacer;
    const beat = film?.beat ?? null;
    return { time: kernel.now, hash: shortHash(kernel), playing, speed, beat, engine: ENGINE };
  }

  /** Replays the leader's history from the beginning, and starts following. */
  follow(request: Request<"follow">): Arrival {
    const { lead } = request;
    if (lead.engine !== ENGINE) throw new RequestError(OTHER_ENGINE);
    const wrong = configError(lead.config) ?? errorIn(lead.entries);
    if (wrong !== undefined) throw new RequestError(wrong);
    const arrival = this.#travel.follow(request);
    this.#follower = new Follower(lead, this.#host.clock);
    return arrival;
  }

  /** Applies an update from the leader. @returns the replacement cluster if the leader has diverged */
  hear(request: Request<"led">, cluster: Cluster): Arrival | undefined {
    const follower = this.#follower;
    // The update was in flight when the user detached.
    if (follower === undefined) return undefined;
    const wrong = errorIn(request.entries);
    if (wrong !== undefined) throw new RequestError(wrong);
    const at = follower.hear(request, cluster);
    const { places } = request;
    const { branch } = this.#travel;
    return at && this.#travel.go({ t: "go", branch, at, ...(places && { places }) });
  }

  /** Detaches from the leader if the request takes control of the cluster. */
  asked(t: PageRequest["t"], cluster: Cluster | undefined): void {
    if (cluster !== undefined && GOES_ALONE.has(t)) this.#goAlone(cluster);
  }

  /** Detaches if the entry is local rather than replayed from the leader. */
  done(cluster: Cluster): void {
    if (this.#follower?.repeats === false) this.#goAlone(cluster);
  }

  #goAlone(cluster: Cluster): void {
    if (this.#follower === undefined) return;
    this.#follower = undefined;
    this.#host.pacer.reset(cluster);
    this.#host.acted();
  }

  /** Advances time while following. */
  advance(cluster: Cluster, wallMs: number, film: Film): void {
    if (this.#host.pacer.playing) this.#follower?.advance(cluster, wallMs, SLICE_MS, film);
  }

  foresee(on: boolean): void {
    this.#scout = on ? new Scout(this.#host.clock) : undefined;
  }

  /** Runs the lookahead for `ms`. `actions` is the number of actions so far. */
  lookAhead(cluster: Cluster, actions: number, ms: number): void {
    this.#scout?.goBefore(cluster, actions);
    this.#scout?.work(ms);
    const news = this.#scout?.takeNews();
    if (news !== undefined) this.#host.post({ t: "foreseen", ...news });
  }
}
