/** Somebody who does a lesson as it says, without the page. */
import { SceneBuilder } from "../../scene/scene-builder";
import type { Scene } from "../../scene/types";
import { Cluster } from "../../late/whole";
import { SECOND } from "../../sim/kernel/time";
import { PageTerminal } from "../../sim/testing/page-terminal";
import type { Lesson, Step } from "../format/lesson";
import { commandOf, type Move } from "../format/move";
import { slipIn, type Doing, type Slip } from "../judge/slips";
import {
  addName,
  hasWaited,
  holds,
  Judge,
  valueOf,
  withNames,
  type Names,
  type Sight,
  type Verdict,
} from "../judge/judge";

/** How often a student looks. */
const LOOK_EVERY = SECOND / 2;

/** How old an answer of kubectl may be: as in the page. */
const ASK_EVERY = 3 * SECOND;

/** Longest that anything takes in a lesson. */
const PATIENCE = 20 * 60 * SECOND;

export class Student {
  readonly #cluster: Cluster;
  readonly #builder: SceneBuilder;
  readonly #terminal: PageTerminal;
  readonly #looked: (cluster: Cluster) => void;
  #names: Names = {};
  #begin: Scene;
  /** Mistakes that the page would see in what is done. */
  readonly slips = new Set<string>();
  readonly #deeds: Doing["deeds"][number][] = [];
  #printed = "";
  /** What lines printed when they were asked last. */
  readonly #answers = new Map<string, { readonly text: string; readonly at: number }>();

  /** `looked` sees the cluster whenever the student does. */
  constructor({ cluster }: Lesson, looked: (cluster: Cluster) => void = () => undefined) {
    this.#looked = looked;
    this.#cluster = new Cluster(cluster);
    this.#cluster.boot();
    this.#builder = new SceneBuilder(this.#cluster);
    this.#terminal = new PageTerminal(this.#cluster, "lesson");
    this.#begin = this.#builder.snapshot();
    this.#until(({ scene: { health } }) => health.podsReady === health.podsWanted);
  }

  get #sight(): Sight {
    const scene = this.#builder.snapshot();
    return { begin: this.#begin, scene, names: this.#names, ask: (line) => this.#ask(line) };
  }

  #ask(line: string): string {
    const { now } = this.#cluster.kernel;
    const known = this.#answers.get(line);
    if (known !== undefined && now < known.at + ASK_EVERY) return known.text;
    const typed = this.#terminal.type(line);
    typed.finish(60);
    this.#answers.set(line, { text: typed.screen, at: now });
    return typed.screen;
  }

  #until(reached: (sight: Sight) => boolean, patience = PATIENCE): boolean {
    const { kernel } = this.#cluster;
    const end = kernel.now + patience;
    while (!reached(this.#sight)) {
      if (kernel.now >= end) return false;
      kernel.runUntil(kernel.now + LOOK_EVERY);
      this.#looked(this.#cluster);
    }
    return true;
  }

  #note(line: string, printed: string): void {
    const { now } = this.#cluster.kernel;
    this.#deeds.push({ at: now, done: 0, deed: { key: "typed", values: { line } } });
    this.#printed = printed;
  }

  #move(move: Move): void {
    this.#carryOut(move);
    this.#looked(this.#cluster);
  }

  #carryOut(move: Move): void {
    switch (move.kind) {
      case "typed": {
        const line = withNames(move.line, this.#names);
        const typed = this.#terminal.type(line);
        typed.finish(600);
        this.#note(line, typed.screen);
        if (typed.code !== 0) throw new Error(`$ ${move.line}\n${typed.screen}`);
        return;
      }
      case "done": {
        const done = this.#cluster.apply(commandOf(withNames(move.text, this.#names))!);
        if (!done.ok) throw new Error(done.error);
        this.#note(withNames(move.text, this.#names), "");
        return;
      }
      case "wait":
        this.#cluster.kernel.runUntil(this.#cluster.kernel.now + move.seconds * SECOND);
        return;
      case "until":
        if (!this.#until((sight) => holds(move.condition, sight)))
          throw new Error(`never: ${move.condition.text}`);
        return;
      case "let":
        this.#names = addName(this.#names, move.name, valueOf(move.value, this.#sight));
    }
  }

  /** Types other lines than the step asks for. @returns what the page would say to that */
  err(step: Step, lines: (scene: Scene) => readonly string[]): Slip | undefined {
    for (const move of step.setup) this.#move(move);
    this.#begin = this.#builder.snapshot();
    this.#deeds.length = 0;
    for (const line of lines(this.#begin)) {
      const typed = this.#terminal.type(line);
      typed.finish(600);
      this.#note(line, typed.screen);
    }
    this.#until(() => false, 20 * SECOND);
    return this.#slip(step, this.#sight);
  }

  #slip(step: Step, sight: Sight): Slip | undefined {
    const doing = { deeds: this.#deeds, printed: this.#printed };
    return this.#deeds.length > 0 ? slipIn(step, sight, doing) : undefined;
  }

  /** `idle`: was it solved by waiting a little (µs)? `done`: what its checks say in the end. */
  do(step: Step, little = 20 * SECOND): { idle: boolean; done: readonly Verdict[] } {
    for (const move of step.setup) this.#move(move);
    this.#begin = this.#builder.snapshot();
    this.#answers.clear();
    const judge = new Judge(step.checks.map(({ condition }) => condition));
    let verdicts: readonly Verdict[] = [];
    this.#deeds.length = 0;
    const look = (sight: Sight): boolean => {
      verdicts = judge.look(sight, since);
      const slip = this.#slip(step, sight);
      if (slip) this.slips.add(JSON.stringify(slip));
      return verdicts.every(({ met }) => met) && hasWaited(step.wait, since, sight.scene.time);
    };
    let since: number | undefined = this.#cluster.kernel.now;
    // As in the page, a task without checks is solved by acting.
    const idle = this.#until(look, little) && (step.checks.length > 0 || step.moves.length === 0);
    since = this.#cluster.kernel.now;
    for (const move of step.moves) this.#move(move);
    this.#until(look, step.wait?.isMost ? step.wait.seconds * SECOND : PATIENCE);
    return { idle, done: verdicts };
  }
}
