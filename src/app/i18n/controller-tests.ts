/** Formats the results of a controller's tests under faults. */
import type { ExerciseId } from "../../engine/controller-tests/exercises";
import type { Entry, InputError, TestId, TestResult } from "../../engine/controller-tests/results";
import {
  controllerTests as english,
  type ControllerTestMessages,
  type Formatters,
} from "./en/controller-tests";
import { activeTranslations } from "./text";

const PUBLIC_BUGS: Readonly<Record<TestId, readonly [project: string, repository: string, issue: number]>> = {
  "no-faults": ["konk", "infobloxopen/konk", 207],
  quiet: ["Strimzi", "strimzi/strimzi-kafka-operator", 13079],
  "slow-watch": ["KubeRay", "ray-project/kuberay", 715],
  crash: ["NiFiKop", "konpyutaika/nifikop", 49],
  down: ["cassandra-operator", "instaclustr/cassandra-operator", 398],
  refused: ["Kubernetes", "kubernetes/kubernetes", 49314],
  recreated: ["cassandra-operator", "instaclustr/cassandra-operator", 402],
  "two-copies": ["OpenShift", "openshift/origin", 7845],
};

const messages = (): ControllerTestMessages => activeTranslations?.controllerTests ?? english;

const format = <Table, Text, Key extends keyof Table>(
  table: Formatters<Table, Text>,
  entry: Entry<Table, Key>,
): Text => table[entry.key](entry.values);

export const testTitle = (id: TestId): string => messages().titles[id];

/** A few words for the test's row. */
export function testSummary(result: TestResult): string {
  const { successes, violations } = messages();
  return (result.passed ? format(successes, result.success) : format(violations, result.violation))[0];
}

/** Describes a result. A failure includes the change, the fault, the expected and actual state, and the cause. */
export function testMessage(result: TestResult): string {
  const { successes, changes, faults, violations, causes } = messages();
  if (result.passed) return format(successes, result.success)[1];
  const { change, fault, violation, cause } = result;
  const events = [change && format(changes, change), fault && format(faults, fault)];
  if (result.isFaultFirst) events.reverse();
  return [...events, format(violations, violation)[1], cause && format(causes, cause)]
    .filter(Boolean)
    .join(" ");
}

export function testHint(id: TestId, exercise: ExerciseId | undefined): string {
  const { hints, exerciseHints } = messages();
  return exercise === undefined ? hints[id] : `${hints[id]} ${exerciseHints[exercise][id]}`;
}

export const inputErrorText = (error: InputError): string => format(messages().inputErrors, error);

/** A public report of the kind of bug that a test finds. */
export function publicBug(id: TestId): {
  readonly intro: string;
  readonly label: string;
  readonly url: string;
} {
  const [project, repository, issue] = PUBLIC_BUGS[id];
  return {
    intro: messages().publicBug,
    label: `${project} #${issue}`,
    url: `https://github.com/${repository}/issues/${issue}`,
  };
}
