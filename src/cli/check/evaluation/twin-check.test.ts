/** Tests that a twin built from a dump either works or reports its failures. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { ScenarioResult } from "../../../engine/scenarios/experiment";
import { runScenario } from "../../../engine/scenarios/runner/run-scenario";
import { applicableQuestion, powerLossScenario } from "../../../engine/scenarios/questions";
import { Cluster } from "../../../engine/lazy/whole";
import { SceneBuilder } from "../../../scene/scene-builder";
import { twinFaultsOf } from "../../../scene/twin-check";
import type { Twin } from "../../../shared/contracts/twin";
import { SECOND } from "../../../machine/kernel/time";
import { readTwin } from "../../../engine/twin/read-twin";
import { parseTryOptions } from "../input/options";
import { configOf } from "../environment/cluster-config";
import { runCheck } from "../program";
import { junitOf } from "../reporters/junit";
import { tableOf } from "../reporters/text";
import { selfCheck } from "./twin-check";
import { runShell } from "../environment/run-shell";

const RBAC = "rbac.authorization.k8s.io/v1";
const PAST = "2025-01-01T00:00:00Z";
const READY = [{ type: "Ready", status: "True" }];
const OPT_OUT = { annotations: { "rbac.authorization.kubernetes.io/autoupdate": "false" } };
const MASTER = { labels: { "node-role.kubernetes.io/control-plane": "" } };
const SYSTEM = { namespace: "kube-system" };

const object = (apiVersion: string, kind: string, name: string, rest: object, metadata: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name, uid: `${kind}-${name}`, ...metadata },
  ...rest,
});
const node = (name: string, metadata: object = {}, status = "True") =>
  object(
    "v1",
    "Node",
    name,
    {
      status: { capacity: { cpu: "4", memory: "8Gi", pods: "110" }, conditions: [{ type: "Ready", status }] },
    },
    metadata,
  );
const pod = (name: string, container: object = {}, spec: object = {}, metadata: object = {}) =>
  object(
    "v1",
    "Pod",
    name,
    {
      spec: { nodeName: "a", containers: [{ name, image: "example.org/shop:1", ...container }], ...spec },
      status: { phase: "Running", conditions: READY },
    },
    { namespace: "shop", ...metadata },
  );
const role = (name: string, metadata: object = {}, apiGroups = [""]) =>
  object(
    RBAC,
    "ClusterRole",
    `system:${name}`,
    { rules: [{ apiGroups, resources: ["endpoints"], verbs: ["get"] }] },
    metadata,
  );
const quota = (hard: object) =>
  object("v1", "ResourceQuota", "full", { spec: { hard }, status: { hard, used: hard } }, SYSTEM);

const listOf = (items: readonly object[]): string =>
  JSON.stringify({ apiVersion: "v1", kind: "List", items });
const twinOf = (...items: readonly object[]): Promise<Twin> =>
  readTwin([{ path: "dump.json", bytes: () => new TextEncoder().encode(listOf(items)) }], "dump");

function booted(twin: Twin): Cluster {
  const cluster = new Cluster(configOf(twin, [], 1));
  cluster.boot();
  return cluster;
}

function without(host: string, { history, kernel }: Cluster): ScenarioResult {
  const life = runScenario({ history, time: kernel.now }, powerLossScenario([host]), 5 * SECOND);
  for (;;) {
    const { done, value } = life.next();
    if (done === true) return value;
  }
}

const ports = [{ containerPort: 8080 }];
const webhook = {
  name: "all.example.org",
  failurePolicy: "Fail",
  clientConfig: { url: "https://example.org" },
  rules: [{ apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"] }],
};

const BROUGHT: Readonly<Record<string, readonly object[]>> = {
  "old roles": [role("kube-scheduler"), role("kube-controller-manager")],
  "roles that opt out or are invalid": [
    role("kube-scheduler", OPT_OUT),
    role("kube-controller-manager", {}, []),
  ],
  "full quotas": [quota({ "count/leases.coordination.k8s.io": "2", pods: "0" })],
  "a kube-system that is being deleted": [
    object(
      "v1",
      "Namespace",
      "kube-system",
      { status: { phase: "Terminating" } },
      { deletionTimestamp: PAST },
    ),
  ],
  "masters of which most were not ready": [
    node("m1", MASTER),
    node("m2", MASTER, "False"),
    node("m3", MASTER, "False"),
  ],
  "webhooks, leases, flow schemas and priority classes": [
    object("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "all", {
      webhooks: [webhook],
    }),
    object(
      "coordination.k8s.io/v1",
      "Lease",
      "kube-scheduler",
      { spec: { holderIdentity: "other_1" } },
      SYSTEM,
    ),
    object("flowcontrol.apiserver.k8s.io/v1", "FlowSchema", "exempt", {
      spec: { priorityLevelConfiguration: { name: "none" } },
    }),
    object("scheduling.k8s.io/v1", "PriorityClass", "system-node-critical", { value: 1 }),
  ],
  "ports that a stand-in cannot open": [
    pod("udp", { ports: [{ containerPort: 53, protocol: "UDP" }] }),
    pod("taken", { ports: [{ containerPort: 10_250 }] }, { hostNetwork: true }),
  ],
  "a redacted image": [pod("hidden", { image: "***HIDDEN***:5000/shop:1" })],
  "modelled programs that fail here": [
    pod("db", { image: "postgres:17" }),
    pod("site", { image: "nginx", ports, readinessProbe: { httpGet: { port: 8080 } } }),
  ],
  "pods that were about to end": [
    pod("leaving", {}, {}, { deletionTimestamp: PAST, deletionGracePeriodSeconds: 1 }),
    pod(
      "batch",
      {},
      { restartPolicy: "Never" },
      {
        labels: { job: "batch" },
        ownerReferences: [{ apiVersion: "batch/v1", kind: "Job", name: "batch", uid: "j", controller: true }],
      },
    ),
  ],
};

it.each(Object.entries(BROUGHT))("a twin boots with %s", async (_, items) => {
  const cluster = booted(await twinOf(node("a"), pod("shop"), ...items));
  expect(twinFaultsOf(cluster)).toEqual([]);
  const line = "kubectl create deploy new --image=nginx && kubectl rollout status deploy/new --timeout=60s";
  expect(runShell(cluster, "new", line)).toMatchObject({ code: 0 });
});

describe("a twin whose scheduler does not lead", () => {
  it("reports the reason, and gives no verdict until it is fixed", async () => {
    const read = await twinOf(node("a"), node("b"), pod("shop"));
    // Bypasses the import's repairs, as a saved session does.
    const twin = { ...read, objects: [...read.objects, role("kube-scheduler", OPT_OUT)] };
    expect((await selfCheck(twin))[1]).toMatch(/kube-scheduler has no leader\. .*forbidden/);
    const cluster = booted(twin);
    expect(without("a", cluster)).toMatchObject({ finding: { key: "no-verdict" }, strip: [] });
    runShell(
      cluster,
      "mend",
      "kubectl create clusterrolebinding all --clusterrole=cluster-admin --user=system:kube-scheduler; sleep 90",
    );
    expect(without("b", cluster).finding.key).toBe("nothing");
  });
});

/** Fails because it has no password, and is never restarted. */
const STALLED = pod("db", { image: "postgres:17" }, { nodeName: "b", restartPolicy: "Never" });
const UNREADY = {
  ...pod("broken", {}, { nodeName: "b" }, {}),
  status: {
    phase: "Pending",
    containerStatuses: [{ name: "broken", state: { waiting: { reason: "ErrImagePull" } } }],
  },
};

describe("a workload that did not start", () => {
  it("is reported with its reason, and never counts as unaffected", async () => {
    const twin = await twinOf(node("a"), node("b"), pod("shop"), STALLED);
    expect((await selfCheck(twin))[1]).toMatch(/Pod shop\/db: 1 pod is not running\..*password/);
    const cluster = booted(twin);
    const ground = { key: "not-started", values: { names: ["Pod/shop/db"] } };
    expect(without("b", cluster)).toMatchObject({ finding: { key: "no-verdict" }, grounds: [ground] });
    const harmed = without("a", cluster);
    expect(harmed.finding.key).toBe("gone-for-good");
    expect(harmed.grounds).toContainEqual(ground);
  });

  it("makes `try --twin` fail", async () => {
    const folder = mkdtempSync(path.join(tmpdir(), "twin-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = path.join(folder, "dump.json");
    writeFileSync(file, listOf([node("a"), node("b"), pod("shop"), STALLED, UNREADY]));
    const options = parseTryOptions(["--twin", file, "--lose", "b"]);
    if (!options.ok || options.value === "help") throw new Error("these are options");
    const report = await runCheck(options.value, 1, () => undefined);
    expect(report).toMatchObject({ holds: false, unjudged: ["Pod/shop/db"], down: ["Pod/shop/broken"] });
    expect(tableOf(report)).toMatch(/shop\/db.*password.*Skipped: Pod shop\/broken.*No verdict: /s);
    expect(tableOf(report)).not.toContain("No workload is affected");
    expect(junitOf(report)).toContain("shop/db");
  });

  it("is not a twin fault if it was down in the dump or was broken later", async () => {
    const cluster = booted(await twinOf(node("a"), node("b"), pod("shop"), UNREADY));
    expect(without("b", cluster).grounds).toContainEqual({
      key: "was-down",
      values: { names: ["Pod/shop/broken"] },
    });
    cluster.apply({ type: "power-off", host: "a" });
    expect(twinFaultsOf(cluster)).toEqual([]);
  });
});

it("falls back to losing a master in a cluster without workers", async () => {
  const scene = new SceneBuilder(booted(await twinOf(node("a", MASTER), pod("shop")))).snapshot();
  expect(applicableQuestion("lose worker", scene)).toBe("lose master");
});
