/** A student sees a failure's cause only on request, whereas the teacher's message has it at once. */
import { expect, it } from "vitest";
import { studentFailureText, symptomText, taskMessage } from "../../app/i18n/lab-results";
import type { Failure, RunResult } from "../../app/labs/results";
import { loadLab } from "./lab-suite";

const lab = await loadLab("architecture");
const steps = lab.tasks[0]?.tests[0]?.steps ?? [];

const FAILURE: Failure = {
  kind: "expectation",
  step: steps.findIndex(({ kind }) => kind === "expectation"),
  names: {},
  observed: undefined,
  expected: "Deployment",
  elapsed: undefined,
  isOverdue: false,
  cause: { missing: { name: "web", near: "" }, namesake: { type: "bare-pod" }, problems: [] },
};
const RUN: RunResult = { task: "deploy", test: 0, names: {}, failure: FAILURE, command: "kubectl get pods" };
const OBSERVED = 'There is no workload "web".';
const REASON = "Only a single Pod has that name. Check its kind.";
const SYMPTOM = `Expected: There is a Deployment named web. Observed: ${OBSERVED}`;

const messageOf = (run: RunResult, textOf?: typeof symptomText): string =>
  taskMessage(lab, { id: run.task, passed: false, runs: [run] }, textOf);

it("moves the reason for an observation to the student's cause, and not in the teacher's message", () => {
  expect(studentFailureText(lab, RUN)).toMatchObject({ observed: OBSERVED, cause: REASON });
  expect(messageOf(RUN)).toBe(`${SYMPTOM} ${REASON}`);
});

it("announces the cause only if the run has no command", () => {
  expect(messageOf(RUN, symptomText)).toBe(SYMPTOM);
  expect(messageOf({ ...RUN, command: undefined }, symptomText)).toBe(`${SYMPTOM} Cause: ${REASON}`);
});
