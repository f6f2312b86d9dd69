/** Evaluates the expectations of one run, each with its timing, and keeps the first that fails. */
import type { Scene } from "../../scene/model/scene";
import type { Condition } from "../lessons/format/condition";
import type { Restriction } from "../lessons/format/restriction";
import {
  commandErrorOf,
  holds,
  observedValue,
  valueOf,
  withNames,
  type CheckContext,
  type Names,
} from "../lessons/judge/check-evaluator";
import { SECOND, type LineResult } from "../lessons/judge/run-moves";
import { causeOf, causeOfMove, readsSubject } from "./cause";
import { breachOf } from "./restrictions/check-restriction";
import type { Failure } from "./results";
import type { Instant, TestCluster } from "./test-cluster";
import type { TestScope } from "./test-scope";

/** The pause before a `within` or a `for` repeats its request. */
const RETRY_INTERVAL = SECOND;
/** Requests and reads take a moment, and may follow one that met the same deadline. */
const DEADLINE_TOLERANCE = 3 * SECOND;
const MAX_OBSERVED_CHARS = 300;

interface Expectation {
  readonly step: number;
  readonly condition: Condition;
  readonly names: Names;
  readonly begin: Scene;
}

interface Violation extends Expectation {
  readonly context: CheckContext;
  readonly instant: Instant;
  readonly elapsed: number | undefined;
  /** The condition holds, but only after its deadline. */
  readonly isOverdue: boolean;
}

interface Conclusion {
  readonly failure: Failure;
  readonly instant: Instant;
}

export class Expectations {
  readonly #session: TestCluster;
  readonly #scope: TestScope;
  readonly #invariants: Expectation[] = [];
  #actedAt: number | undefined;
  #violation: Violation | undefined;
  /** A request that could not be repeated, or a broken restriction. */
  #concluded: Conclusion | undefined;

  constructor(session: TestCluster, scope: TestScope) {
    this.#scope = scope;
    this.#session = session;
    this.restart();
    session.onPoll = () => this.checkInvariants();
  }

  /** Counts and `before` refer to this moment, unless they are part of an `always` or a `for`. */
  restart(): void {
    this.#session.begin = { ...this.#session.scene() };
    this.#actedAt = undefined;
  }

  /** Deadlines count from this moment. */
  onAction(): void {
    this.#actedAt = this.#session.now.time;
  }

  /** @returns false once any expectation has failed */
  checkInvariants(): boolean {
    return (
      !this.#violation && !this.#concluded && this.#invariants.every((invariant) => this.#check(invariant))
    );
  }

  /** Advances time as far as the expectation needs. */
  expect(step: number, condition: Condition, names: Names): void {
    const { when } = condition;
    const isLasting = when.kind === "always" || when.kind === "for";
    // The latest request is the first that such an expectation reads.
    const readsRequest = readsSubject(condition, "request");
    const earlier = isLasting && !readsRequest ? undefined : this.#session.begin;
    const begin = earlier ?? { ...this.#session.scene() };
    const expectation = { step, condition, names, begin };
    if (when.kind === "within") return this.#expectWithin(expectation, when.seconds * SECOND);
    if (!this.#check(expectation) || !isLasting) return;
    if (when.kind === "for" && readsRequest)
      return this.#repeatRequest(
        step,
        this.#session.now.time + when.seconds * SECOND,
        () => !this.#check(expectation),
      );
    this.#invariants.push(expectation);
    if (when.kind !== "for") return;
    this.#session.advance(when.seconds * SECOND);
    this.checkInvariants();
    this.#invariants.pop();
  }

  restrict(step: number, restriction: Restriction, names: Names): void {
    const session = this.#session;
    const breach = breachOf(restriction, names, session);
    if (breach === undefined) return;
    const cause =
      breach.type === "no-pod"
        ? causeOfMove(session, this.#scope.problemsOf(session.scene()))
        : { problems: [], trace: breach.type === "host" ? session.cluster.traces.at(-1) : undefined };
    const values = { observed: undefined, expected: undefined, elapsed: undefined, isOverdue: false };
    this.#concluded = {
      failure: { kind: "expectation", step, names, ...values, breach, cause },
      instant: session.now,
    };
  }

  #expectWithin(expectation: Expectation, duration: number): void {
    const session = this.#session;
    const deadline = (this.#actedAt ?? session.now.time) + duration;
    // A command, such as a drain, may itself have outlasted the deadline.
    const isOverdue = session.now.time > deadline + DEADLINE_TOLERANCE;
    const isMet = (): boolean => holds(expectation.condition, this.#contextOf(expectation));
    if (readsSubject(expectation.condition, "request"))
      this.#repeatRequest(expectation.step, deadline, isMet);
    else session.advanceUntil(deadline - session.now.time, isMet);
    this.#check(expectation, isOverdue);
  }

  /** Sends the latest request again and again, until `isDone` or the time `end`. */
  #repeatRequest(step: number, end: number, isDone: () => boolean): void {
    const session = this.#session;
    const request = session.cluster.traces.at(-1);
    if (request === undefined) return;
    while (!isDone() && session.now.time < end && this.checkInvariants()) {
      session.advance(Math.min(RETRY_INTERVAL, end - session.now.time));
      const unsent = session.repeatRequest(request);
      if (unsent) {
        // The client is gone. Its last response must not stand for the rest of the time.
        const failure = { index: 0, kind: "failed", ...unsent } as const;
        const cause = causeOfMove(session, this.#scope.problemsOf(session.scene()));
        this.#concluded = { failure: { kind: "move", step, failure, cause }, instant: session.now };
      }
    }
  }

  #contextOf({ begin, names }: Expectation): CheckContext {
    return { begin, names, scene: this.#session.scene(), outputOf: this.#session.outputOf };
  }

  #check(expectation: Expectation, isOverdue = false): boolean {
    const outputs = new Map<string, LineResult>();
    const context = {
      ...this.#contextOf(expectation),
      // The message must quote the output that failed.
      outputOf: (line: string) =>
        outputs.set(line, outputs.get(line) ?? this.#session.outputOf(line)).get(line),
    };
    const isMet = holds(expectation.condition, context);
    if (isMet && !isOverdue) return true;
    const instant = this.#session.now;
    const elapsed = this.#actedAt === undefined ? undefined : instant.time - this.#actedAt;
    this.#violation ??= { ...expectation, context, instant, elapsed, isOverdue: isMet };
    return false;
  }

  /** The first failure, and its instant. Finding its cause may advance the cluster. */
  conclude(): Conclusion | undefined {
    if (this.#violation === undefined) return this.#concluded;
    const { step, condition, names, context, instant, elapsed, isOverdue } = this.#violation;
    const { left } = condition;
    const compared = observedValue(condition, context);
    // A warning on standard error may explain a wrong output.
    const value =
      left.kind === "line" && compared
        ? context.outputOf(withNames(left.line, names))?.printed.trim()
        : compared;
    const error = commandErrorOf([condition.left, condition.right], context)?.slice(0, MAX_OBSERVED_CHARS);
    const observed = typeof value === "string" ? value.slice(0, MAX_OBSERVED_CHARS) : value;
    const expected = valueOf(condition.right, context, condition.left);
    const scope = this.#scope;
    const cause = causeOf(condition, context, this.#session, scope.problemsOf(context.scene), scope.isNamed);
    return {
      failure: { kind: "expectation", step, names, observed, expected, error, elapsed, isOverdue, cause },
      instant,
    };
  }
}
