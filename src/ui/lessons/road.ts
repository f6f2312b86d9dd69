/**
 * Moves a cluster between the steps of a lesson. Going back restores the checkpoint at the start of a step. Skipping
 * an unsolved step runs its solution. If the learner's earlier actions make the lesson's moves fail, the navigator
 * restarts the lesson and solves the earlier steps itself.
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

/** The state at the start of a step. */
interface Mark {
  readonly time: number;
  readonly watch: StepWatch;
  /** Identifies the last history entry, to detect a switch to another branch. */
  readonly last: string;
  /** Whether earlier steps had more actions than the lesson calls for. */
  readonly isStray: boolean;
  /** Failures during the step's setup. */
  readonly mishaps: readonly Mishap[];
}

/** Serializable form of a `Checkpoint`. */
export interface Milestone extends Omit<Mark, "watch"> {
  readonly names: Names;
  readonly begin: LiveScene;
  readonly done: number;
}

/** Identifies the last of the first `done` history entries. */
function entryBefore(done: number): string {
  const entry = knownHistory()[done - 1];
  if (entry === undefined) return "";
  const { at, command } = entry;
  return `${at} ${"id" in command ? command.id : command.type}`;
}

const isDone = ({ kind }: Move): boolean => kind === "typed" || kind === "done";

/** Waits until a starting cluster is running and its opener has set its play state. */
async function settled(): Promise<void> {
  if (useCluster.getState().status === "starting")
    await new Promise<void>((resolve) => {
      const stop = useCluster.subscribe(({ status }) => {
        if (status === "starting") return;
        stop();
        resolve();
      });
    });
  // The worker responds in order, so follow-up requests of earlier callers come before ours.
  if (useCluster.getState().status === "running") await send({ t: "pause" });
}

/**
 * Provides a cluster without user actions, rewinding the current one if possible.
 * @param previousSession a session that must not be reused, because its branches belong to another lesson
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
  /** Failures from setting up or demonstrating the latest step. */
  #mishaps: readonly Mishap[] = [];
  /** Moves fail even on a fresh cluster, so restarting does not help. */
  #isFaulty = false;
  /** The step that was already demonstrated. A second request means that this did not work. */
  #shown: Mark | undefined;
  /** The session that the lesson runs in. */
  #session = -1;
  #isLost = false;
  /** Watch of the current step. Undefined during navigation. */
  #watch: StepWatch | undefined;
  /** Serializes navigations. */
  #turn: Promise<unknown> = Promise.resolve();

  /** The previous lesson's session. */
  readonly #spent: number | undefined;

  constructor({ steps, cluster }: Lesson, spent?: number) {
    this.#spent = spent;
    this.#steps = steps;
    this.#config = cluster;
  }

  get watch(): StepWatch | undefined {
    return this.#watch;
  }

  /** The variables bound so far. */
  get names(): Names {
    return this.#marks.at(-1)?.watch.names ?? {};
  }

  get mishaps(): readonly Mishap[] {
    return this.#mishaps;
  }

  /** The checkpoints in the form that `resume` takes. */
  get milestones(): readonly Milestone[] {
    return this.#marks.map(({ watch: { names, begin, done }, ...mark }) => ({
      ...mark,
      ...{ names, done, begin: { ...begin, captions: [], beat: null } },
    }));
  }

  /** Reopens a saved session and replays its recorded frames through the step's watch. */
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

  /** Continues with an edited lesson if its moves lead to the current state. Returns whether they do. */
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

  /** Called for every frame. */
  look(scene: LiveScene): void {
    // Latch the state: no later action can make this the step's cluster again.
    if (this.isAstray) this.#isLost = true;
    else this.#watch?.look(scene);
  }

  /** True if the user rewound to before the step or loaded another cluster. */
  get isAstray(): boolean {
    const { session, clock } = useCluster.getState();
    const newest = this.#marks.at(-1);
    if (newest === undefined || this.#watch === undefined) return false;
    if (this.#isLost || session !== this.#session) return true;
    // Setup may have run with the clock paused, so compare the entry count as well as the time.
    if (clock.time < newest.time || clock.done < newest.watch.done) return true;
    return entryBefore(newest.watch.done) !== newest.last;
  }

  /** Brings the cluster to the start of a step. Stops midway if `shouldContinue` returns false. */
  toStep(at: number, wanted: () => boolean): Promise<void> {
    return this.#inTurn(() => this.#toStep(at, wanted));
  }

  /**
   * Runs the latest step's solution from its start, without waiting for the effects. Calls `begun` once the cluster
   * is at the start.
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

  /** Restarts the lesson on a fresh cluster and advances to step `at`. */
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

  /**
   * Advances to step `at`.
   * @returns whether every setup and solution succeeded
   */
  async #advance(at: number, wanted: () => boolean): Promise<boolean> {
    let went = true;
    while (wanted() && this.#marks.length <= at) {
      if (this.#watch?.isSolved !== true) went = (await this.#solve(wanted)) && went;
      await this.#begin(this.names, wanted);
      went &&= this.#mishaps.length === 0;
    }
    return went || !wanted();
  }

  /** Runs the next step's setup and records its checkpoint. */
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

  /**
   * Runs the latest step's solution from its start.
   * @returns whether that solved the step
   */
  async #solve(wanted: () => boolean): Promise<boolean> {
    if (this.#watch === undefined || this.#watch.deeds.length > 0) await this.#return(this.#marks.length - 1);
    const { step, names } = (this.#marks.at(-1) as Mark).watch;
    await carryOut(step.moves, names, wanted);
    // A step without moves or a wait has no solution and is left as it is.
    const isSolved = (): boolean => {
      this.#watch?.look(sceneNow());
      return this.#watch?.isSolved ?? true;
    };
    if (step.moves.length === 0 && step.wait === undefined) return true;
    return passTime(PATIENCE, isSolved, wanted);
  }
}
