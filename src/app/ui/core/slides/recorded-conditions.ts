/** Evaluates a step's conditions on the recording of its slide. */
import { readCondition, type Condition } from "../../../lessons/format/condition";
import { ProblemCollector } from "../../../lessons/format/problem";
import { CheckEvaluator, type CheckContext, type Verdict } from "../../../lessons/judge/check-evaluator";
import type { PropertyValue } from "../../../lessons/judge/read-property";
import { applyDelta } from "../scene/indexed-scene";
import type { Instant, Recording } from "../scene/recording";
import { countsUnreadyPods } from "./unreported-readiness";

const parse = (text: string): Condition | undefined => readCondition(text, 0, new ProblemCollector());

/** The scenes from one instant to another. Each replaces the one before in place. */
function* scenesBetween(
  recording: Recording,
  opening: Instant,
  from: Instant,
  to: Instant,
): Generator<[Instant, CheckContext]> {
  const { folded } = recording.at(from);
  const context = {
    begin: recording.at(opening).folded.scene,
    scene: folded.scene,
    names: {},
    outputOf: () => undefined,
  };
  yield [from, context];
  for (const { delta, done } of recording.between(from, to.time)) {
    if (delta.time === to.time && done > to.done) return;
    applyDelta(folded, delta);
    yield [{ time: delta.time, done }, context];
  }
}

/** The first instant, from `from` on, at which a condition holds. */
export function firstInstantOf(
  text: string,
  recording: Recording,
  opening: Instant,
  from: Instant,
): Instant | undefined {
  const condition = parse(text);
  if (!condition) return undefined;
  const evaluator = new CheckEvaluator([condition]);
  for (const [instant, context] of scenesBetween(recording, opening, from, recording.end))
    if (evaluator.evaluate(context, opening.time)[0]?.met) return instant;
  return undefined;
}

/** The conditions that hold at an instant only because they count pods that are not reported as Ready. */
export function conditionsOnUnreadyPods(
  texts: readonly string[],
  recording: Recording,
  at: Instant,
): readonly string[] {
  const [[, context] = []] = texts.length > 0 ? scenesBetween(recording, at, at, at) : [];
  return texts.filter((text) => {
    const condition = parse(text);
    return condition && context && countsUnreadyPods(condition, context);
  });
}

/** The claims that are false at an instant. Timed ones, such as `always`, count from the opening. */
export function unmetClaims(
  claims: readonly string[],
  recording: Recording,
  opening: Instant,
  at: Instant,
): readonly { readonly text: string; readonly value: PropertyValue }[] {
  return claims.flatMap((text) => {
    const condition = parse(text);
    if (!condition) return { text, value: undefined };
    const evaluator = new CheckEvaluator([condition]);
    let verdict: Verdict | undefined;
    for (const [, context] of scenesBetween(
      recording,
      opening,
      condition.when.kind === "now" ? at : opening,
      at,
    )) {
      [verdict] = evaluator.evaluate(context, opening.time);
      if (verdict?.lost) break;
    }
    return verdict?.met ? [] : { text, value: verdict?.now };
  });
}
