/**
 * The way of a cluster through the steps of a lesson. It remembers where each step began: who goes back stands there
 * again. Who goes on without having solved a step finds the cluster as that step would have left it. What learners did
 * in earlier steps can be in the way of the lesson's own moves: then it begins anew, and solves those steps itself.
 */
import type { Lesson, Step } from "../../lessons/format/lesson";
import type { Move } from "../../lessons/format/move";
import type { Names } from "../../lessons/judge/judge";
import { useCluster } from "../store/cluster-store";
import { applyDelta, type LiveScene } from "../store/fold";
import { isSameCluster, recorded } from "../store/picture";
import { knownHistory, openSession, send, startSession } from "../store/session";
import { goBack, goTo } from "../store/time-travel";
import { carryOut, PATIENCE, passTime, sceneNow, type Mishap } from "./moves";
import { StepWatch } from "./step-watch";

type Config = Lesson["cluster"];

/** Where a step began. */
interface Mark {
  readonly time: number;
  readonly watch: StepWatch;
  /** What had been done last: in another future that is something else. */
  readonly last: string;
  /** Was more done on the way here than the lesson asks for? */
  readonly isStray: boolean;
  /** What the lesson could not do for the step. */
  readonly mishaps: readonly Mishap[];
}

/** A mark that can be written down. */
export interface Milestone extends Omit<Mark, "watch"> {
  readonly names: Names;
  readonly begin: LiveScene;
  readonly done: number;
}

/** Names the last of so many entries of the cluster's history. */
function entryBefore(done: number): string {
  const entry = knownHistory()[done - 1];
  if (entry === undefined) return "";
  const { at, command } = entry;
  return `${at} ${"id" in command ? command.id : command.type}`;
}

const isDone = ({ kind }: Move): boolean => kind === "typed" || kind === "done";

/** The cluster that was on its way is on the stage, and whoever brought it has said whether it plays. */
async function settled(): Promise<void> {
  if (useCluster.getState().status === "starting")
    await new Promise<void>((resolve) => {
      const stop = useCluster.subscribe(({ status }) => {
        if (status === "starting") return;
        stop();
        resolve();
      });
    });
  // Who asked first is answered first: what they then ask for comes before all that follows here.
  if (useCluster.getState().status === "running") await send({ t: "pause" });
}

/**
 * A cluster to which nothing has been done: the one on the stage, if it ever was that.
 * @param spent a session whose futures belong to another lesson
 */
async function untouched(config: Config, spent?: number): Promise<void> {
  await settled();
  const { status, config: now, clock, looking, session } = useCluster.getState();
  if (status !== "running" || session === spent || !isSameCluster(now, config)) await startSession(config);
  else if (clock.marks.length > 0 || looking !== null) await goBack("restart");
}

export class Road {
  #steps: readonly Step[];
  readonly #config: Config;
  #marks: Mark[] = [];
  /** What went wrong on the way to the newest step, or while it was shown. */
  #mishaps: readonly Mishap[] = [];
  /** Something goes wrong though nobody else did anything: to begin anew does not help. */
  #isFaulty = false;
  /** The step that was shown already: when it is asked for again, it was in vain. */
  #shown: Mark | undefined;
  /** Which session it is on. */
  #session = -1;
  #isLost = false;
  /** The step that the cluster is in; undefined while it is on its way. */
  #watch: StepWatch | undefined;
  /** One way after the other. */
  #turn: Promise<unknown> = Promise.resolve();

  /** The session of the lesson before. */
  readonly #spent: number | undefined;

  constructor({ steps, cluster }: Lesson, spent?: number) {
    this.#spent = spent;
    this.#steps = steps;
    this.#config = cluster;
  }

  get watch(): StepWatch | undefined {
    return this.#watch;
  }

  /** Names that are known so far. */
  get names(): Names {
    return this.#marks.at(-1)?.watch.names ?? {};
  }

  get mishaps(): readonly Mishap[] {
    return this.#mishaps;
  }

  /** Where the steps began, for whoever comes here again. */
  get milestones(): readonly Milestone[] {
    return this.#marks.map(({ watch: { names, begin, done }, ...mark }) => ({
      ...mark,
      ...{ names, done, begin: { ...begin, captions: [], beat: null } },
    }));
  }

  /** Goes on where it was left: that session stands on the stage again, and what was seen is looked at again. */
  resume(milestones: readonly Milestone[], session: string): Promise<void> {
    return this.#inTurn(async () => {
      await settled();
      await openSession(session);
      this.#session = useCluster.getState().session;
      this.#marks = this.#steps.flatMap((step, i) => {
        const milestone = milestones[i];
        if (milestone === undefined) return [];
        const { names, begin, done, ...mark } = milestone;
        return { ...mark, watch: new StepWatch(step, names, begin, done) };
      });
      const newest = this.#marks.at(-1);
      const recording = recorded();
      this.#watch = newest?.watch;
      if (newest === undefined || recording === undefined) return;
      const from = { time: newest.time, done: newest.watch.done };
      const { folded } = recording.at(from);
      for (const { delta } of recording.between(from, Infinity)) {
        applyDelta(folded, delta);
        newest.watch.look(folded.scene);
      }
    });
  }

  /** Another version of the lesson: does it lead to where the cluster is now? Then it goes on from here. */
  takesOver({ steps, cluster }: Lesson): boolean {
    const newest = this.#marks.length - 1;
    const way = (of: readonly Step[]): string =>
      JSON.stringify(
        of.slice(0, newest + 1).map(({ setup, moves }, i) => (i < newest ? [setup, moves] : setup)),
      );
    const { watch, time } = this.#marks[newest] ?? {};
    const step = steps[newest];
    if (!watch || !step || !isSameCluster(cluster, this.#config) || way(steps) !== way(this.#steps))
      return false;
    this.#steps = steps;
    this.#marks = this.#marks.map((mark, i) => ({ ...mark, watch: mark.watch.as(steps[i] as Step) }));
    this.#watch = this.#marks[newest]?.watch;
    return time !== undefined && !this.isAstray;
  }

  /** Sees every instant of the cluster. */
  look(scene: LiveScene): void {
    // Whatever is done there next, it is another cluster than that of the step.
    if (this.isAstray) this.#isLost = true;
    else this.#watch?.look(scene);
  }

  /** Has somebody gone back to before the step, or put another cluster on the stage? */
  get isAstray(): boolean {
    const { session, clock } = useCluster.getState();
    const newest = this.#marks.at(-1);
    if (newest === undefined || this.#watch === undefined) return false;
    if (this.#isLost || session !== this.#session) return true;
    // The cluster may have waited while it was set up: all of that is of one time.
    if (clock.time < newest.time || clock.done < newest.watch.done) return true;
    return entryBefore(newest.watch.done) !== newest.last;
  }

  /** Brings the cluster to the beginning of a step. Ends early, wherever that is, once `wanted` says no. */
  toStep(at: number, wanted: () => boolean): Promise<void> {
    return this.#inTurn(() => this.#toStep(at, wanted));
  }

  /**
   * Does the newest step as its author would, from where it began. Resolves once that is under way; `begun` is told
   * when the cluster is there.
   */
  show(begun: () => Promise<unknown>, wanted: () => boolean): Promise<void> {
    return this.#inTurn(() => this.#show(begun, wanted));
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#turn.then(work);
    this.#turn = done.catch(() => undefined);
    return done;
  }

  async #toStep(at: number, wanted: () => boolean): Promise<void> {
    if (!wanted()) return;
    if (this.#marks.length === 0 || this.isAstray) await this.#anew(at, wanted);
    else if (at < this.#marks.length) await this.#return(at);
    else if (!(await this.#advance(at, wanted)) && !this.#isFaulty) await this.#anew(at, wanted);
  }

  async #show(begun: () => Promise<unknown>, wanted: () => boolean): Promise<void> {
    const at = this.#marks.length - 1;
    const mark = this.#marks[at];
    if (mark === undefined || !wanted()) return;
    let isAnew = this.isAstray || mark.isStray || mark === this.#shown;
    for (;;) {
      if (isAnew) await this.#anew(at, wanted);
      else if (mark.watch.deeds.length > 0) await this.#return(at);
      const now = this.#marks[at];
      if (now === undefined || !wanted()) return;
      await begun();
      this.#shown = now;
      this.#mishaps = (await carryOut(now.watch.step.moves, now.watch.names, wanted, true)).mishaps;
      if (this.#mishaps.length === 0 || isAnew || this.#isFaulty || !wanted()) return;
      isAnew = true;
    }
  }

  /** The lesson begins again, with a cluster to which nothing has been done, and goes to a step. */
  async #anew(at: number, wanted: () => boolean): Promise<void> {
    if (!wanted()) return;
    this.#watch = undefined;
    this.#isLost = false;
    this.#marks = [];
    await untouched(this.#config, this.#spent);
    this.#session = useCluster.getState().session;
    await this.#begin({}, wanted);
    const isFine = this.#mishaps.length === 0;
    this.#isFaulty = !(await this.#advance(at, wanted)) || !isFine;
  }

  /** Goes on to a step. @returns whether all went as the lesson wants it */
  async #advance(at: number, wanted: () => boolean): Promise<boolean> {
    let went = true;
    while (wanted() && this.#marks.length <= at) {
      if (this.#watch?.isSolved !== true) went = (await this.#solve(wanted)) && went;
      await this.#begin(this.names, wanted);
      went &&= this.#mishaps.length === 0;
    }
    return went || !wanted();
  }

  /** Makes what the next step needs. */
  async #begin(known: Names, wanted: () => boolean): Promise<void> {
    const step = this.#steps[this.#marks.length];
    if (step === undefined || !wanted()) return;
    const before = this.#marks.at(-1);
    const asked = before?.watch.step.moves.filter(isDone).length ?? 0;
    const isStray = before !== undefined && (before.isStray || before.watch.deeds.length > asked);
    this.#watch = undefined;
    await send({ t: "pause" });
    const { names, mishaps } = await carryOut(step.setup, known, wanted);
    if (!wanted()) return;
    this.#mishaps = mishaps;
    const { clock } = useCluster.getState();
    const watch = new StepWatch(step, names, sceneNow(), clock.done);
    this.#marks.push({ time: clock.time, watch, last: entryBefore(clock.done), isStray, mishaps });
    this.#watch = watch;
  }

  /** Back to where a step began. */
  async #return(at: number): Promise<void> {
    const mark = this.#marks[at] as Mark;
    const { time, watch, mishaps } = mark;
    this.#watch = undefined;
    this.#mishaps = mishaps;
    await goTo({ done: watch.done, time });
    await send({ t: "pause" });
    const again = watch.as(watch.step);
    this.#marks = [...this.#marks.slice(0, at), { ...mark, watch: again }];
    this.#watch = again;
  }

  /** Does the newest step as its author would, from its beginning. @returns whether that solves it */
  async #solve(wanted: () => boolean): Promise<boolean> {
    if (this.#watch === undefined || this.#watch.deeds.length > 0) await this.#return(this.#marks.length - 1);
    const { step, names } = (this.#marks.at(-1) as Mark).watch;
    await carryOut(step.moves, names, wanted);
    // What has no solution is left as it is.
    const isSolved = (): boolean => {
      this.#watch?.look(sceneNow());
      return this.#watch?.isSolved ?? true;
    };
    if (step.moves.length === 0 && step.wait === undefined) return true;
    return passTime(PATIENCE, isSolved, wanted);
  }
}
