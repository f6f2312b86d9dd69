/** Conditions on real commands that fail, print nothing, or write to standard error. */
import { expect, it } from "vitest";
import { labFrom, messageOf } from "./lab-suite";

const FILE = "{ apiVersion: v1, kind: ConfigMap, metadata: { name: mine }, data: { a: b } }";
const HEAD =
  "---\nformat: 1\nkind: lab\ntitle: T\nminutes: 1\ncluster: { masters: 1, workers: 0, workload: none, traffic: 0 }\n---\n";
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
    `${ABSENT} 2>&1 prints api`,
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
