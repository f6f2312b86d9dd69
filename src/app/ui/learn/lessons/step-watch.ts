/** Evaluates a step's checks on every frame from the start of the step. */
import type { CommandOutcome } from "../../../../shared/contracts/command-outcome";
import { runsCommands } from "../../../lessons/format/condition";
import type { Check, Step } from "../../../lessons/format/lesson";
import {
  hasWaited,
  withNames,
  CheckEvaluator,
  type Names,
  type CheckContext,
  type Verdict,
} from "../../../lessons/judge/check-evaluator";
import {
  anticipatedMistake,
  findLearnerMistake,
  lostGoal,
  type LearnerMistake,
} from "../../../lessons/judge/mistakes";
import {
  isFromTerminal,
  learnerCommands,
  programsOf,
  type LearnerCommand,
} from "../../../lessons/judge/learner-commands";
import { programOfSolution } from "../../../lessons/judge/solution-commands";
import { findUnplannedStartStop } from "../../../lessons/judge/unplanned-start-stop";
import type { MarkView } from "../../../worker/protocol/protocol";
import { useCluster } from "../../core/scene/cluster-store";
import type { MutableScene } from "../../core/scene/indexed-scene";
import { knownHistory } from "../../core/session/session-history";
import {
  cachedOutputOf,
  clearOutputCache,
  lastLearnerOutput,
  LESSON_SESSION,
  printedSince,
  transcriptLength,
} from "../../core/moves/lesson-shell";
import { isAction, SECOND } from "../../core/moves/moves";

/** Virtual time between checks while the scene does not change. */
const CHECK_INTERVAL = 5 * SECOND;
/** Virtual time between checks of command output and traffic, whose changes trigger no breakpoint. */
const POLL_INTERVAL = SECOND;
/** Virtual time that the goals of a step without a wait may take after the learner's last command. */
const DEFAULT_WAIT = 60 * SECOND;
/** Added to the default wait while the cluster is still reacting. It covers the eviction of a failed node's pods. */
const MAX_SETTLING_TIME = 6 * 60 * SECOND;
const EXIT_NOT_FOUND = 127;
const EXIT_INTERRUPTED = 130;

const isAboutLearner = ({ condition: { left } }: Check): boolean =>
  left.kind === "read" && left.subjects.includes("you");

const needsPolling = ({ condition: { left } }: Check): boolean =>
  runsCommands(left) || (left.kind === "read" && left.subjects.includes("users"));

export class StepWatch {
  readonly step: Step;
  readonly names: Names;
  /** The scene and the number of history entries at the start of the step. */
  readonly begin: MutableScene;
  readonly done: number;
  verdicts: readonly Verdict[] = [];
  isSolved = false;
  readonly #judge: CheckEvaluator;
  #unplanned: LearnerMistake | undefined;
  #lastTime = 0;
  #transcriptStart = transcriptLength();
  /** The timeline's actions as last observed. */
  #marks: readonly MarkView[] = [];

  constructor(step: Step, names: Names, begin: MutableScene, done: number) {
    this.step = step;
    this.names = names;
    this.begin = begin;
    this.done = done;
    this.#judge = new CheckEvaluator(step.checks.map(({ condition }) => condition));
  }

  /** Returns a fresh watch for `step` with the same starting point. */
  restartWith(step: Step): StepWatch {
    return new StepWatch(step, this.names, this.begin, this.done);
  }

  /** Time of the learner's first action, or the start of the step if it needs none. */
  get since(): number | undefined {
    if (this.step.moves.length === 0) return this.begin.time;
    return this.actions[0]?.at ?? this.#typedAt;
  }

  /** When the last command of a step that checks no cluster state was typed. Reads leave no mark on the timeline. */
  get #typedAt(): number | undefined {
    const last = this.step.moves.findLast((move) => move.kind === "typed" || move.kind === "done");
    const checksCluster = !this.step.checks.every(isAboutLearner);
    if (checksCluster || last?.kind !== "typed") return undefined;
    const wanted = programOfSolution(last.line);
    return this.#commandsUntil(Infinity).find((command) => programsOf(command).includes(wanted))?.at;
  }

  /** User actions since the step began. If the step asks for `kubectl exec`, a read in a pod is one. */
  get actions(): readonly MarkView[] {
    const countsReads = this.step.moves.some((move) => move.kind === "typed" && / exec /.test(move.line));
    const { marks } = useCluster.getState().clock;
    return marks.filter(({ done, isRead }) => done >= this.done && (countsReads || !isRead));
  }

  /** True once the learner has acted, or has run a read-only command that the step asks for. */
  get hasBegun(): boolean {
    if (this.actions.length > 0 || this.#typedAt !== undefined) return true;
    return this.step.checks.some((check, i) => isAboutLearner(check) && this.verdicts[i]?.met === true);
  }

  /** True if a goal depends on output, which can arrive without a frame. */
  get readsOutput(): boolean {
    return this.step.checks.some(
      ({ condition: { left } }) => left.kind === "read" && left.property === "printed",
    );
  }

  /** True if some actions or typed lines have been entered, but fewer than the step's solution has. */
  get isBetweenActions(): boolean {
    const expected = this.step.moves.filter(isAction);
    if (expected.length < 2) return false;
    const isScripted = (line: string): boolean =>
      expected.some((move) => move.kind === "typed" && withNames(move.line, this.names) === line);
    const marked = new Set(this.actions.map(({ done }) => done - this.done));
    const entered = knownHistory()
      .slice(this.done)
      .filter(({ command }, i) => {
        if (command.type !== "shell") return marked.has(i);
        // The lesson's shell runs both "Show me" and the polling of checks.
        return command.session === LESSON_SESSION ? isScripted(command.line) : command.hidden !== true;
      });
    return entered.length > 0 && entered.length < expected.length;
  }

  /** True while the step's wait lasts, or a goal only has to hold for longer. */
  isWaitingAt(now: number): boolean {
    const { since, step, verdicts } = this;
    if (since === undefined) return false;
    const isHolding = verdicts.some(({ met, heldSince }) => !met && heldSince !== undefined);
    return isHolding || now < since + (step.wait?.seconds ?? 0) * SECOND;
  }

  /** The latest time at which to evaluate again, so that waits and `for` conditions end on time. */
  nextCheckAfter(now: number): number {
    const { checks, wait } = this.step;
    const ends = checks.map(({ condition: { when } }, i) =>
      when.kind === "for" ? (this.verdicts[i]?.heldSince ?? Infinity) + when.seconds * SECOND : Infinity,
    );
    if (wait?.isMost === false) ends.push((this.since ?? Infinity) + wait.seconds * SECOND);
    const unmet = checks.filter(
      (_, i) => !this.verdicts[i]?.met && this.verdicts[i]?.heldSince === undefined,
    );
    const interval = unmet.length > 0 && unmet.every(needsPolling) ? POLL_INTERVAL : CHECK_INTERVAL;
    return Math.min(now + interval, ...ends.filter((end) => end > now));
  }

  conditionContext(scene: MutableScene): CheckContext {
    const { begin, names } = this;
    const printed = printedSince(this.#transcriptStart);
    return {
      begin,
      scene,
      names,
      commands: this.#commandsUntil(scene.time),
      printed,
      outputOf: (line) => cachedOutputOf(line, scene.time),
    };
  }

  #commandsUntil(time: number): readonly LearnerCommand[] {
    const { outcomes = [], kubectlEvents = [] } = useCluster.getState().clock;
    return learnerCommands({ history: knownHistory(), outcomes, kubectlEvents }, this.done, time);
  }

  #outcomesUntil(time: number): readonly CommandOutcome[] {
    const { outcomes = [] } = useCluster.getState().clock;
    return outcomes.filter(({ entry, at }) => entry >= this.done && at <= time);
  }

  /** Finds the reason why the step is not solved. An incident gets no built-in hint that reveals its solution. */
  findMistake(scene: MutableScene, isIncident: boolean): LearnerMistake | undefined {
    const { actions, step, verdicts } = this;
    const context = this.conditionContext(scene);
    // An incident's goals stay open for as long as the learner investigates.
    if (isIncident) return (actions[0] && anticipatedMistake(step, context)) ?? lostGoal(verdicts);
    const ofGoals = lostGoal(verdicts) ?? this.#overdueGoal(scene.time);
    const failed = new Set(
      this.#outcomesUntil(scene.time).flatMap(({ entry, code }) => (code === 0 ? [] : entry)),
    );
    const activity = {
      // A line is judged by its requests, some of which may have succeeded.
      actions: actions.filter(({ done, deed: { key } }) => key === "typed" || !failed.has(done)),
      printed: lastLearnerOutput(),
    };
    const ofActions = actions[0] && findLearnerMistake(step, context, activity, verdicts);
    return this.#unplanned ?? ofActions ?? ofGoals ?? this.#failedCommand(scene.time);
  }

  /** Finds a goal that neither is met nor has begun to hold, although the step's wait has run out. */
  #overdueGoal(now: number): LearnerMistake | undefined {
    const { since, actions, step, verdicts } = this;
    const goal = verdicts.findIndex(({ met, heldSince }) => !met && heldSince === undefined);
    const times = [actions.at(-1), this.#outcomesUntil(now).at(-1)].flatMap((last) => last?.at ?? []);
    if (goal < 0 || since === undefined || (step.wait === undefined && times.length === 0)) return undefined;
    const wait = step.wait ? step.wait.seconds * SECOND : DEFAULT_WAIT;
    const start = step.wait?.isMost ? Math.max(since, ...times) : since;
    // A late command still gets time to take effect.
    const end = Math.max(start + wait, Math.max(...times) + Math.min(wait, DEFAULT_WAIT));
    const isSettling = step.wait === undefined && !useCluster.getState().clock.storyOver;
    return now >= end + (isSettling ? MAX_SETTLING_TIME : 0) ? { key: "overdue", goal } : undefined;
  }

  /** Detects that the last line named an unknown program, or failed where the solution's line succeeds. */
  #failedCommand(now: number): LearnerMistake | undefined {
    const { entry = -1, code = 0 } = this.#outcomesUntil(now).at(-1) ?? {};
    if (code === 0 || code === EXIT_INTERRUPTED) return undefined;
    const command = this.#commandsUntil(now).find((one) => one.entry === entry);
    if (command === undefined || !isFromTerminal(command)) return undefined;
    const lines = this.step.moves.flatMap((move) => (move.kind === "typed" ? move.line : []));
    const similar = lines.filter((line) => programsOf(command).includes(programOfSolution(line)));
    const mustSucceed = similar.length > 0 && !similar.some((line) => line.includes("||"));
    return mustSucceed || (code === EXIT_NOT_FOUND && lines.length > 0) ? { key: "failed" } : undefined;
  }

  /**
   * Discards observations after an undo or rewind, from the action's own instant on, since its effects can show
   * there.
   */
  #handleRewind(time: number): void {
    const { marks } = useCluster.getState().clock;
    const undone =
      marks === this.#marks
        ? undefined
        : this.#marks.find(({ at, done }, i) => at !== marks[i]?.at || done !== marks[i].done);
    const from = Math.min(undone?.at ?? Infinity, time < this.#lastTime ? time : Infinity);
    this.#lastTime = time;
    this.#marks = marks;
    if (from === Infinity) return;
    this.#judge.forgetFrom(from);
    this.#transcriptStart = transcriptLength();
    clearOutputCache();
  }

  /** @param restrictsStartStop whether a Start or Stop that the step does not ask for keeps it unsolved */
  observe(scene: MutableScene, restrictsStartStop = false): void {
    this.#handleRewind(scene.time);
    const { since, step } = this;
    this.verdicts = this.#judge.evaluate(this.conditionContext(scene), since);
    this.#unplanned = restrictsStartStop ? findUnplannedStartStop(step, this.names, this.actions) : undefined;
    this.isSolved =
      this.#unplanned === undefined &&
      (step.checks.length > 0 || since !== undefined) &&
      this.verdicts.every(({ met }) => met) &&
      hasWaited(step.wait, since, scene.time);
  }
}
