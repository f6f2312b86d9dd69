/** A student sees a failure's cause only on request, whereas the teacher's message has it at once. */
import { expect, it, onTestFinished } from "vitest";
import { stepFailureText, studentFailureText, symptomText, taskMessage } from "../../app/i18n/lab-results";
import { activateLanguage } from "../../app/i18n/text";
import type { Failure, RunResult, StepFailure } from "../../app/labs/results";
import type { Condition } from "../../app/lessons/format/condition";
import { PROPERTIES, propertiesOf, propertyTypeOf, type Subject } from "../../app/lessons/format/properties";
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

const SAMPLES = { number: 2, "yes or no": false, text: "a", quantity: "1Mi" };

it.each([
  ["en", "db is not ready.", /The value is|undefined|db\.\w/],
  ["de", "db ist nicht bereit.", /Der Wert ist|undefined|db\.\w/],
] as const)("has a sentence for each property in %s", async (language, notReady, raw) => {
  await activateLanguage(language);
  onTestFinished(async () => {
    await activateLanguage("en");
  });
  const textOf = (subject: Subject, property: string): string => {
    const value = SAMPLES[propertyTypeOf(subject, property) ?? "text"];
    const name = subject === "users" ? subject : "db";
    const left = { kind: "read", subjects: [subject], name, property } as const;
    const condition: Condition = {
      text: "",
      when: { kind: "now" },
      left,
      comparison: "is not",
      right: { kind: "plain", value },
    };
    const failure = {
      ...FAILURE,
      step: 0,
      observed: value,
      expected: value,
      cause: { problems: [] },
    } as StepFailure;
    return stepFailureText(failure, {
      repetition: undefined,
      steps: [{ kind: "expectation", line: 1, text: "", condition }],
    }).observed;
  };
  expect(textOf("pod", "ready")).toBe(notReady);
  // A request is described by its trace, and `you` is only for lessons.
  const subjects = (Object.keys(PROPERTIES) as Subject[]).filter((one) => one !== "request" && one !== "you");
  const texts = subjects.flatMap((subject) =>
    propertiesOf(subject).map((one) => `${one}: ${textOf(subject, one)}`),
  );
  expect(texts.filter((text) => raw.test(text))).toEqual([]);
});
