import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it, vi } from "vitest";
import { readCondition, type Condition } from "../../../lessons/format/condition";
import { ProblemCollector } from "../../../lessons/format/problem";
import { suggestMissingName } from "../../../lessons/judge/read-property";
import type { CheckContext } from "../../../lessons/judge/check-evaluator";
import { isGoalHidden } from "./goal-visibility";
import { Notes } from "./notes";
import { usePlayer } from "./player-state";
import { allLessons } from "./lesson-registry";
import { formatCommandProblem, formatConditionProgress } from "./value";
import { Work } from "./work";

vi.mock("../../core/session/session-startup", () => ({
  startCluster: () => Promise.resolve(),
  currentConfig: () => ({}),
}));
vi.mock("../../core/session/session-transport", () => ({ send: () => Promise.resolve() }));

const web = {
  namespace: "default",
  name: "web",
  reallyReady: 8,
  pods: [],
  images: ["web:1.0"],
  rolling: false,
};
const scene = {
  workloads: { web },
  pods: {},
  services: {},
  hosts: { "worker-1": { name: "worker-1", powered: true } },
  traffic: { okShare: 0.853 },
};
const sight = {
  begin: scene,
  scene,
  names: {},
  outputOf: () => ({ code: 1, printed: "no", stdout: "no" }),
} as unknown as CheckContext;

it.each([
  ["web.ready is 9", "8"],
  ["web.image is web:2.0", "web:1.0"],
  ["always users.ok at least 90", "85.3 %"],
  // These hold, but not yet for long enough.
  ["always web.ready at least 6", ""],
  ["always users.ok at least 80", ""],
  // These are yes/no conditions.
  ["web.gone at least 1", ""],
  ["web.rolling is yes", ""],
  ["kubectl auth can-i list pods prints yes", ""],
])("shows progress only where it is informative: %s", (text, expected) => {
  expect(formatConditionProgress(readCondition(text, 1, new ProblemCollector()) as Condition, sight)).toBe(
    expected,
  );
});

it.each([
  ["kubectl get pod a prints Running", 1, "NotFound", "The check's command failed: NotFound"],
  ["kubectl get pod a prints Running", 0, "", "The value is missing: the check's command printed nothing."],
  ["kubectl get pod a fails", 1, "NotFound", ""],
])("tells why %s is not met, for the code %d", (text, code, printed, expected) => {
  const condition = readCondition(text, 1, new ProblemCollector()) as Condition;
  expect(formatCommandProblem(condition, { ...sight, outputOf: () => ({ code, printed, stdout: "" }) })).toBe(
    expected,
  );
});

it("marks no check as met before the first action", () => {
  // Without its question, the step hides no goal.
  const { steps } = allLessons().find(({ id }) => id === "05-a-rolling-update")!.lesson;
  const step = { ...steps[0]!, question: undefined };
  const verdicts = step.checks.map(() => ({ met: true, lost: false, now: true }));
  const ticks = (acted: boolean): number => {
    const state = { ...usePlayer.getInitialState(), ready: true, phase: "work", verdicts, acted } as const;
    return renderToStaticMarkup(createElement(Work, { step, state })).split('data-check="met"').length - 1;
  };
  expect([ticks(false), ticks(true)]).toEqual([0, 5]);
});

it("shows one line for all results during the experiment in all lessons, and each afterwards", () => {
  const steps = allLessons().flatMap(({ lesson }) => lesson.steps);
  for (const step of steps.filter(({ question }) => question?.answers.some(({ right }) => right))) {
    const goalsIn = (phase: "work" | "why"): number[] => {
      const state = { ...usePlayer.getInitialState(), ready: true, phase };
      const shown = renderToStaticMarkup(createElement(Work, { step, state }));
      return [/data-check="(?:met|missing)"/, "Watch what happens…"].map(
        (part) => shown.split(part).length - 1,
      );
    };
    const results = step.checks.filter(
      ({ condition }) => !/you\.(?!refused|printed)|\.powered\b/.test(condition.text),
    );
    expect(goalsIn("work"), step.title).toEqual([
      step.checks.length - results.length,
      Math.min(1, results.length),
    ]);
    expect(goalsIn("why"), step.title).toEqual([step.checks.length, 0]);
  }
});

it.each([
  ["web.ready is 9", "open", true],
  ["web.ready is 9", "met", false],
  // This condition held before the experiment.
  ["always web.ready at least 6", "met", true],
  ["always web.ready at least 6", "lost", false],
  // Power that must stay on is no task, but power that must be cut is.
  ["worker-1.powered is yes", "open", true],
  ["worker-1.powered is no", "open", false],
])("hides a goal until its result is established: %s, %s", (text, status, expected) => {
  const condition = readCondition(text, 1, new ProblemCollector())!;
  expect(isGoalHidden(condition, { met: status === "met", lost: status === "lost" }, sight)).toBe(expected);
});

it("suggests a similar name for an unknown one", () => {
  const near = (name: string): string | undefined => suggestMissingName(["workload"], name, sight);
  expect(["wbe", "wab", "hello", "web"].map(near)).toEqual(["web", "web", "", undefined]);
});

it("shows the failed lesson command and its output", () => {
  const failed = { index: 0, kind: "failed", move: "kubectl create ns shop", said: "AlreadyExists" } as const;
  const condition = readCondition("web.ready is 9", 1, new ProblemCollector()) as Condition;
  const state = {
    ...usePlayer.getInitialState(),
    failures: [failed, { index: 1, kind: "vain", condition, now: 3 }],
  } as const;
  const shown = renderToStaticMarkup(createElement(Notes, { state }));
  expect(shown).toMatch(/create ns shop\nAlreadyExists.*web\.ready is 9\ntimed out after 20 minutes: now 3/s);
});
