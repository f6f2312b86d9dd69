import { beforeAll, expect, test } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { Cluster } from "../cluster";

const cluster = new Cluster({ seed: 1, masters: 1, workers: 0, cloud: false, workload: "none", traffic: 0 });
const terminal = new PageTerminal(cluster, "test");

function kubectl(line: string): string {
  const typed = terminal.type(`kubectl ${line}`);
  typed.finish(60);
  return typed.screen.trim();
}
const patch = (what: string, body: object): void =>
  expect(kubectl(`patch ${what} --type=merge -p '${JSON.stringify(body)}'`)).toContain("patched");
const field = (what: string, path: string): string => kubectl(`get ${what} -o jsonpath='{${path}}'`);
const versions = (): string =>
  field("clusterroles,clusterrolebindings,roles,rolebindings -A", ".items[*].metadata.resourceVersion");

function restart(): void {
  cluster.apply({ type: "power-off", host: "master-1" });
  cluster.apply({ type: "power-on", host: "master-1" });
  cluster.kernel.runUntil(cluster.kernel.now + 60 * SECOND);
}

beforeAll(() => cluster.boot());

test("a restarting API server does not rewrite unchanged built-in roles", () => {
  const before = versions();
  expect(before).toMatch(/^[\d\s]+$/);
  restart();
  expect(versions()).toBe(before);
});

test("restores missing parts of built-in RBAC, keeps additions, and honors autoupdate=false", () => {
  const rules = [{ apiGroups: [""], resources: ["secrets"], verbs: ["get"] }];
  const annotations = { "rbac.authorization.kubernetes.io/autoupdate": "false" };
  const reader = "role extension-apiserver-authentication-reader -n kube-system";
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { own: "yes" } }] };
  patch("clusterrole system:kube-scheduler", { rules, metadata: { labels: null, annotations: null } });
  patch(reader, { rules });
  patch("clusterrole system:auth-delegator", { rules, metadata: { annotations } });
  patch("clusterrole view", { aggregationRule });
  patch("clusterrole system:monitoring", { aggregationRule });
  patch("clusterrolebinding system:kube-scheduler", { subjects: [{ kind: "User", name: "ann" }] });
  kubectl("delete clusterrolebinding system:monitoring");
  kubectl("create clusterrolebinding system:monitoring --clusterrole=view --user=ann");
  restart();
  for (const right of ["get secrets", "list nodes"])
    expect(kubectl(`auth can-i ${right} -A --as system:kube-scheduler`)).toBe("yes");
  expect(field("clusterrole system:kube-scheduler", ".metadata.labels")).toContain("rbac-defaults");
  expect(field(reader, ".rules[*].resources[0]")).toBe("secrets configmaps configmaps configmaps");
  expect(field("clusterrole system:auth-delegator", ".rules[*].resources[0]")).toBe("secrets");
  expect(field("clusterrole view", ".aggregationRule")).toMatch(/own.*aggregate-to-view/);
  expect(field("clusterrole system:monitoring", ".aggregationRule")).toBe("");
  expect(field("clusterrolebinding system:kube-scheduler", ".subjects[*].name")).toBe(
    "ann system:kube-scheduler",
  );
  expect(field("clusterrolebinding system:monitoring", ".roleRef.name")).toBe("system:monitoring");
  expect(field("clusterrolebinding system:monitoring", ".subjects[*].name")).toBe("system:monitoring");
});
