/** A scripted student that follows a lesson without the UI. */
import { SceneBuilder } from "../../scene/scene-builder";
import type { Scene } from "../../scene/model/scene";
import { Cluster } from "../../engine/lazy/whole";
import { SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "../harness/page-terminal";
import type { Lesson, Step } from "../../app/lessons/format/lesson";
import type { Move } from "../../app/lessons/format/move";
import { learnerCommands } from "../../app/lessons/judge/learner-commands";
import { moveCommands } from "../../app/lessons/judge/move-command";
import {
  findLearnerMistake,
  type LearnerActivity,
  type LearnerMistake,
} from "../../app/lessons/judge/mistakes";
import {
  addName,
  hasWaited,
  holds,
  CheckEvaluator,
  valueOf,
  withNames,
  type Names,
  type CheckContext,
} from "../../app/lessons/judge/check-evaluator";

/** Incidents are polled less often, since their checks hold for minutes. */
const POLL_INTERVAL = { lesson: SECOND / 2, incident: 10 * SECOND };

/** Maximum age of cached kubectl output, as in the page. */
const OUTPUT_CACHE_TTL = 3 * SECOND;

/** No wait in a lesson takes longer. */
const DEFAULT_TIMEOUT = 20 * 60 * SECOND;

interface Session {
  readonly cluster: Cluster;
  readonly builder: SceneBuilder;
  readonly terminal: PageTerminal;
}

function startSession(config: Lesson["cluster"]): Session {
  const cluster = new Cluster(config);
  cluster.boot();
  return { cluster, builder: new SceneBuilder(cluster), terminal: new PageTerminal(cluster, "lesson") };
}

export class Student {
  #session: Session;
  readonly #onPoll: (cluster: Cluster) => void;
  readonly #pollInterval: number;
  #names: Names = {};
  #begin: Scene;
  #entriesBefore = 0;
  #printed = "";
  /** The latest output of each command. */
  readonly #outputCache = new Map<string, { readonly text: string; readonly at: number }>();

  /** The callback receives the cluster after each move and poll. */
  constructor({ cluster, kind }: Lesson, onPoll: (cluster: Cluster) => void = () => undefined) {
    this.#onPoll = onPoll;
    this.#pollInterval = POLL_INTERVAL[kind ?? "lesson"];
    this.#session = startSession(cluster);
    this.#begin = this.#session.builder.snapshot();
    this.#waitForPods();
  }

  get #cluster(): Cluster {
    return this.#session.cluster;
  }

  #waitForPods(): void {
    this.#until(({ scene: { health } }) => health.podsReady === health.podsWanted);
  }

  #setUp({ cluster, setup }: Step): void {
    if (cluster !== undefined) {
      this.#session = startSession(cluster);
      this.#names = {};
      this.#outputCache.clear();
      this.#waitForPods();
    }
    for (const move of setup) this.#move(move);
    this.#begin = this.#session.builder.snapshot();
  }

  get #context(): CheckContext {
    const scene = this.#session.builder.snapshot();
    const { history, outcomes, kubectlEvents } = this.#cluster;
    const log = { history: history.entries, outcomes, kubectlEvents };
    return {
      begin: this.#begin,
      scene,
      commands: learnerCommands(log, this.#entriesBefore, Infinity),
      names: this.#names,
      printed: this.#printed,
      outputOf: (line) => this.#outputOf(line),
    };
  }

  #outputOf(line: string): string {
    const { now } = this.#cluster.kernel;
    const known = this.#outputCache.get(line);
    if (known !== undefined && now < known.at + OUTPUT_CACHE_TTL) return known.text;
    const typed = this.#session.terminal.type(line);
    typed.finish(60);
    this.#outputCache.set(line, { text: typed.screen, at: now });
    return typed.screen;
  }

  #until(reached: (context: CheckContext) => boolean, timeout = DEFAULT_TIMEOUT): boolean {
    const { kernel } = this.#cluster;
    const end = kernel.now + timeout;
    while (!reached(this.#context)) {
      if (kernel.now >= end) return false;
      kernel.runUntil(kernel.now + this.#pollInterval);
      this.#onPoll(this.#cluster);
    }
    return true;
  }

  #move(move: Move): void {
    this.#execute(move);
    this.#onPoll(this.#cluster);
  }

  #execute(move: Move): void {
    switch (move.kind) {
      case "typed": {
        const line = withNames(move.line, this.#names);
        const typed = this.#session.terminal.type(line);
        typed.finish(600);
        this.#printed += typed.screen;
        if (typed.code !== 0) throw new Error(`$ ${move.line}\n${typed.screen}`);
        return;
      }
      case "done": {
        const text = withNames(move.text, this.#names);
        const [command] = moveCommands(text, this.#context.scene, this.#cluster.history.entries);
        if (command === undefined) throw new Error(`${text}: no such target`);
        const done = this.#cluster.apply(command);
        if (!done.ok) throw new Error(done.error);
        if (command.type === "trace-request") this.#cluster.tracer.finishCommand();
        return;
      }
      case "wait":
        this.#cluster.kernel.runUntil(this.#cluster.kernel.now + move.seconds * SECOND);
        return;
      case "until":
        if (!this.#until((context) => holds(move.condition, context)))
          throw new Error(`never: ${move.condition.text}`);
        return;
      case "let":
        this.#names = addName(this.#names, move.name, valueOf(move.value, this.#context));
    }
  }

  /** Types these lines instead of the step's solution. @returns the mistake that the page would report */
  makeMistake(step: Step, lines: (scene: Scene) => readonly string[]): LearnerMistake | undefined {
    this.#setUp(step);
    const actions: LearnerActivity["actions"][number][] = [];
    let printed = "";
    for (const line of lines(this.#begin)) {
      const done = this.#cluster.history.entries.length;
      const typed = this.#session.terminal.type(line);
      typed.finish(600);
      actions.push({ at: this.#cluster.kernel.now, done, deed: { key: "typed", values: { line } } });
      printed = typed.screen;
    }
    this.#until(() => false, 20 * SECOND);
    return actions.length > 0 ? findLearnerMistake(step, this.#context, { actions, printed }) : undefined;
  }

  /** Plays a step's moves. @returns whether its checks are met */
  solve(step: Step): boolean {
    this.#setUp(step);
    this.#entriesBefore = this.#cluster.history.entries.length;
    this.#printed = "";
    this.#outputCache.clear();
    const judge = new CheckEvaluator(step.checks.map(({ condition }) => condition));
    const since = this.#cluster.kernel.now;
    judge.evaluate(this.#context, since);
    for (const move of step.moves) {
      this.#move(move);
      // As in the page, a `first` condition sees a result that the next move replaces.
      if (step.checks.some(({ condition }) => condition.when.kind === "first"))
        judge.evaluate(this.#context, since);
    }
    const timeout = step.wait?.isMost ? step.wait.seconds * SECOND : DEFAULT_TIMEOUT;
    const lastPoll = this.#cluster.kernel.now + timeout + this.#pollInterval;
    let isMet = false;
    this.#until((context) => {
      const { time } = context.scene;
      const verdicts = judge.evaluate(context, since);
      isMet = verdicts.every(({ met }) => met);
      if (isMet) return hasWaited(step.wait, since, time);
      // Stop early if a condition can no longer hold for long enough.
      return step.checks.some(
        ({ condition: { when } }, i) =>
          when.kind === "for" &&
          verdicts[i]?.heldSince === undefined &&
          time + when.seconds * SECOND > lastPoll,
      );
    }, timeout);
    return isMet;
  }
}
