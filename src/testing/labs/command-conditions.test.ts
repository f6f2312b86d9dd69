/** Conditions on real commands that fail, print nothing, or write to standard error. */
import { expect, it } from "vitest";
import { readLab } from "../../app/lessons/format/read-lab";
import { assertDefined } from "../../shared/assert";
import { labFrom, messageOf } from "./lab-suite";

const FILE = "{ apiVersion: v1, kind: ConfigMap, metadata: { name: mine }, data: { a: b } }";
const HEAD =
  "---\nformat: 1\nkind: lab\ntitle: T\nminutes: 1\n" +
  "cluster: { masters: 1, workers: 0, workload: none, traffic: 0 }\n---\n";
const ABSENT = "kubectl get deployment api";
const EMPTY = "kubectl get configmap mine -o jsonpath={.data.limit}";
const FAILED = 'The test\'s command failed: Error from server (NotFound): deployments.apps "api" not found.';
const MISSING = "The value is missing: the test's command printed nothing.";

const messageFor = (...rows: string[]): Promise<string> =>
  messageOf(labFrom(`${HEAD}## Task\nid: a\n~~~test\n${rows.join("\n")}\n~~~\n`), "a", FILE);
const expectation = (condition: string): string => `- It holds \`${condition}\``;

it.each([
  [`${ABSENT} -o yaml does not print privileged`, FAILED],
  [`${ABSENT} prints api`, FAILED],
  [`${ABSENT} -o name is not web`, FAILED],
  [`${ABSENT} -o name 2>&1 does not print web`, FAILED],
  [`${ABSENT} -o json | jq .spec is ""`, FAILED],
  [`${ABSENT} -o name | grep web is ""`, FAILED],
  [`${ABSENT} fails with Forbidden`, FAILED],
  [`${ABSENT} 2>&1 prints api`, FAILED],
  [`${ABSENT} -o yaml 2>&1 | grep -c privileged is 0`, "command failed"],
  [`${ABSENT} -o yaml 2>/dev/null | grep privileged is ""`, "command failed"],
  [`${ABSENT} -o jsonpath={..privileged} 2>/dev/null is ""`, "command failed"],
  [`kubectl get configmap mine -o name | ${ABSENT} | grep web is ""`, FAILED],
  ["kubectl get configmap mine -o json | jq .data.user is not root", "The test got: null"],
  ["kubectl get configmap mine --no-headers -o custom-columns=U:.data.user is not root", "got: <none>"],
  ["kubectl get configmap mine -o go-template={{.data.user}} is not root", "got: <no value>"],
  [`${EMPTY} is not ${ABSENT}`, FAILED],
  ['kubectl logs api prints "not found"', "command failed"],
  ["kubectl get configmap mine fails", "succeeded, but must fail"],
  [`${EMPTY} at most 256Mi`, MISSING],
  [`${EMPTY} is not 1Gi`, MISSING],
  ["kubectl get pods prints default", MISSING],
  ['kubectl get pods does not print "No resources found"', "The test got: No resources found"],
])("fails %s, and says why", async (condition, reason) => {
  expect(await messageFor(expectation(condition))).toContain(reason);
});

it("passes the conditions that ask for a failure, an error's text or empty output", async () => {
  const conditions = [
    `${ABSENT} fails`,
    `${ABSENT} fails with "api"`,
    `${ABSENT} prints NotFound`,
    `${ABSENT} 2>&1 prints deployments.apps`,
    `${ABSENT} 2>&1 | grep NotFound prints NotFound`,
    "kubectl get configmap mine -o json | jq .data.user is null",
    "kubectl get configmap mine -o json | jq .data.user prints null",
    `kubectl get configmap mine -o json | jq '.data | keys' | grep "x|y" | sort is ""`,
    'kubectl get configmap mine | grep $(echo web | cat) is ""',
    `${ABSENT} 2>/dev/null is ""`,
    `${EMPTY} is ""`,
    `${EMPTY} prints ""`,
    'kubectl get pods is ""',
    'kubectl get pods prints "No resources found"',
    "kubectl get pods does not print web",
    "kubectl get pods --no-headers | wc -l is 0",
    "kubectl get configmaps | grep -c web is 0",
    "kubectl get clusterroles -o yaml | head -n 1 prints apiVersion",
    "kubectl auth can-i list nodes --as=nobody is no",
  ];
  expect(await messageFor(...conditions.map(expectation))).toBe("");
});

it("binds no error to a name, and does not compare two missing values", async () => {
  const same = (command: string): Promise<string> =>
    messageFor(`let value be ${command}`, expectation(`${command} is "{value}"`));
  expect(await same(ABSENT)).toContain("failed: Error from server (NotFound)");
  expect(await same(EMPTY)).toContain(MISSING);
});

it("does not read standard error because a named value has an error's words", async () => {
  const steps = [
    "$ kubectl create configmap page --from-literal=text='Warning: hot tea'",
    "let text be kubectl get configmap page -o jsonpath={.data.text}",
    expectation('kubectl get pods && kubectl get configmap page -o jsonpath={.data.text} is "{text}"'),
  ];
  expect(await messageFor(...steps)).toBe("");
});

it("names the line of a stored lab's condition that is too long, and never meets it", async () => {
  const row = expectation(`kubectl get pods does not print ${"x".repeat(1000)}`);
  const { lab } = readLab(`${HEAD}## Task\nid: a\n~~~test\n${row}\n~~~\n`);
  expect(await messageOf(assertDefined(lab, "the lab is refused"), "a", FILE)).toContain(
    "condition in line 11",
  );
});
