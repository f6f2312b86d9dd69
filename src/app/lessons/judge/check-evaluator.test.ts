import { expect, it } from "vitest";
import type { Scene } from "../../worker/protocol/protocol";
import { readCondition, type Condition } from "../format/condition";
import { ProblemCollector } from "../format/problem";
import { addName, holds, CheckEvaluator, withNames } from "./check-evaluator";
import type { LineResult } from "./command-result";

const SECOND = 1_000_000;

const success = (stdout: string | undefined): LineResult | undefined =>
  stdout === undefined ? undefined : { code: 0, printed: stdout, stdout };

/** A scene in which `web` has this many ready replicas. */
function scene(seconds: number, ready: number): Scene {
  const web = {
    id: "Deployment/default/web",
    namespace: "default",
    name: "web",
    reallyReady: ready,
    pods: [],
  };
  return { time: seconds * SECOND, workloads: { web }, pods: {}, hosts: {} } as unknown as Scene;
}

function read(text: string): Condition {
  const findings = new ProblemCollector();
  const condition = readCondition(text, 1, findings);
  expect(findings.problems).toEqual([]);
  return condition as Condition;
}

/** Evaluates once a second. The learner starts acting at the first sample. */
function metAfter(texts: readonly string[], ready: readonly number[]): readonly boolean[] {
  const judge = new CheckEvaluator(texts.map(read));
  const begin = scene(0, ready[0] ?? 0);
  const evaluate = (count: number, at: number) =>
    judge.evaluate({ begin, scene: scene(at, count), names: {}, outputOf: () => undefined }, 0);
  return (
    ready
      .map(evaluate)
      .at(-1)
      ?.map(({ met }) => met) ?? []
  );
}

it.each<[string, readonly number[], boolean]>([
  ["web.ready is 3", [3, 2, 3], true],
  ["web.ready is 3", [3, 3, 2], false],
  ["web.ready >= 3", [4], true],
  ["web.ready more than before", [2, 3], true],
  ["web.ready more than before", [2, 2], false],
  ["web.ready is before", [2, 2], true],
  ["api.ready is before", [2, 2], false],
  ["api.pod is db.pod", [2], false],
  ["web.ready is not api.ready", [2], false],
  ["web.ready is not {unknown}", [2], false],
  ["pod {unknown}.there is no", [2], false],
  ["always web.ready at least 3", [3, 4, 3], true],
  ["always web.ready at least 3", [3, 2, 3], false],
  ["for 2 s web.ready is 3", [2, 3, 3, 3], true],
  ["for 2 s web.ready is 3", [2, 3, 3], false],
  ["for 2 s web.ready is 3", [3, 3, 2, 3, 3], false],
  ["for 2 s: web.ready is 3", [3, 3, 3, 2], false],
  ["first web.ready is 2", [3, 2, 3], true],
  ["first web.ready is 2", [3, 3], false],
  ["within 2 s web.ready is 4", [3, 3, 4, 3], true],
  ["within 2 s web.ready is 4", [3, 3, 3, 4], false],
])("%s with ready counts %j: %s", (text, ready, met) => {
  expect(metAfter([text], ready)).toEqual([met]);
});

it("counts a `then` only after the `first` was met", () => {
  const texts = ["first web.ready is 2", "then web.ready is 3"];
  expect(metAfter(texts, [3, 3])).toEqual([false, false]);
  expect(metAfter(texts, [3, 2])).toEqual([true, false]);
  expect(metAfter(texts, [3, 2, 3])).toEqual([true, true]);
});

it("discards later observations after a rewind", () => {
  const judge = new CheckEvaluator([read("always web.ready at least 3")]);
  const evaluate = (at: number, ready: number) =>
    judge.evaluate(
      { begin: scene(0, 3), scene: scene(at, ready), names: {}, outputOf: () => undefined },
      0,
    )[0];
  expect(evaluate(2, 2)).toMatchObject({ met: false, lost: true });
  judge.forgetFrom(SECOND);
  expect(evaluate(1, 3)).toMatchObject({ met: true, lost: false });
});

it("does not treat pending command output as a mismatch", () => {
  const judge = new CheckEvaluator([read("always kubectl get pods prints web")]);
  const evaluate = (at: number, printed: string | undefined) =>
    judge.evaluate(
      { begin: scene(0, 3), scene: scene(at, 3), names: {}, outputOf: () => success(printed) },
      0,
    )[0];
  expect(evaluate(1, undefined)).toMatchObject({ met: false, lost: false });
  expect(evaluate(2, "web-1")).toMatchObject({ met: true, lost: false });
  expect(evaluate(3, "none")).toMatchObject({ met: false, lost: true });
});

it.each(["always kubectl get pods does not print web", "always secret db/password.there is no"])(
  "loses %s when its command fails",
  (text) => {
    const outputOf = (): LineResult => ({ code: 1, printed: "The connection was refused", stdout: "" });
    const context = { begin: scene(0, 3), scene: scene(1, 3), names: {}, outputOf };
    expect(new CheckEvaluator([read(text)]).evaluate(context, 0)).toMatchObject([{ met: false, lost: true }]);
  },
);

it.each([
  ["pod a.node is not worker-1", false],
  ['pod a.node is ""', true],
  ["pod a.node is {empty}", false],
  ["pod a.status has {empty}", false],
  ["pod a.status is not {none}", false],
  ["web.cpuRequest at most 100m", false],
  ["web.cpuRequest is 0", true],
  ["kubectl get pods -l app={none} does not print web", false],
])("on values that are not set, %s is %s", (text, met) => {
  const web = { namespace: "default", name: "web", pods: ["a"] };
  const pods = { a: { namespace: "default", name: "a", node: "", status: "Pending", resources: [{}] } };
  const now = { ...scene(0, 0), workloads: { web }, pods } as unknown as Scene;
  const context = {
    begin: now,
    scene: now,
    names: { empty: "", none: undefined },
    outputOf: () => success(""),
  };
  expect(holds(read(text), context)).toBe(met);
});

it("substitutes only defined names", () => {
  const names = addName({}, "pod", "web-1");
  expect(withNames("{pod} {constructor} {__proto__}", names)).toBe("web-1 {constructor} {__proto__}");
  expect(withNames("{__proto__}", addName(names, "__proto__", "web-2"))).toBe("web-2");
});

it.each([
  ["nothing here", true],
  ["web  3/3", false],
  [undefined, false],
])("evaluates `does not print` on %j", (printed, met) => {
  const now = scene(0, 3);
  const sight = { begin: now, scene: now, names: {}, outputOf: () => success(printed) };
  expect(holds(read("kubectl get deployments does not print web"), sight)).toBe(met);
});

it("discards an interruption of a `for` after rewinding past it", () => {
  const judge = new CheckEvaluator([read("for 5 s web.ready is 3")]);
  const evaluate = (at: number, ready: number) =>
    judge.evaluate(
      { begin: scene(0, 3), scene: scene(at, ready), names: {}, outputOf: () => undefined },
      0,
    )[0];
  evaluate(1, 3);
  evaluate(3, 2);
  expect(evaluate(6, 3)).toMatchObject({ met: false, heldSince: 6 * SECOND });
  judge.forgetFrom(2 * SECOND);
  expect(evaluate(6, 3)).toMatchObject({ met: true, heldSince: SECOND });
});
