import { assert, beforeAll, expect, it } from "vitest";
import "../../../../engine/lazy/whole";
import { inspect } from "../../../../scene/inspection/inspect";
import type { PodLog } from "../../../../scene/inspection/inspect-types";
import { SECOND } from "../../../../machine/kernel/time";
import { ClusterHarness } from "../../../../testing/harness/cluster-harness";
import { KubectlStation } from "../../../../testing/harness/kubectl";
import { escapeControls, logCommand } from "./log-text";

const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
const { cluster } = world;
const kubectl = new KubectlStation(world);
const uids = new Map<string, string>();

const sh = (name: string, script: string): object => ({
  name,
  image: "busybox:1.37",
  command: ["sh", "-c", script],
});

function create(name: string, spec: object): void {
  const stdin = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec });
  expect(kubectl.run("create -f -", { stdin }).err).toBe("");
}

function read(pod: string, container = "", previous = false, at?: number): PodLog {
  cluster.recorded.refresh();
  for (const { metadata } of cluster.recorded.pods.values()) uids.set(metadata.name, metadata.uid);
  const { log } = inspect(
    cluster,
    { kind: "pod", uid: uids.get(pod) ?? "", log: { container, previous } },
    at,
  );
  assert(log);
  return log;
}

/** Runs the displayed command, expects the same output or a failure in both, and returns either. */
function compare(log: PodLog): string {
  const { out, code } = kubectl.run(logCommand(log).replace("kubectl ", ""));
  expect(log.lines.map(({ text }) => `${text}\n`).join("")).toBe(out);
  expect(code === 0).toBe(log.failure === undefined || log.failure === "unscheduled");
  return log.failure ?? out;
}

beforeAll(() => {
  create("shop", {
    initContainers: [
      sh("setup", "echo migrated"),
      { ...sh("proxy", "echo up; sleep 9999"), restartPolicy: "Always" },
    ],
    containers: [
      sh("app", "seq 1200; sleep 9999"),
      sh("wide", "for i in $(seq 40); do printf '%03000d\\n' 1; done; sleep 9999"),
      sh("clock", "while true; do date; sleep 10; done"),
      { name: "missing", image: "nginx:1.27", imagePullPolicy: "Never" },
    ],
  });
  create("pending", { nodeSelector: { disk: "none" }, containers: [sh("app", "true")] });
  world.run(40 * SECOND);
  kubectl.run("debug shop --image=busybox:1.37 -c debugger -- echo debugging");
  world.run(10 * SECOND);
});

it("matches kubectl for each kind of container, and for a static pod", () => {
  expect(["setup", "proxy", "debugger", "missing"].map((name) => compare(read("shop", name)))).toEqual([
    "migrated\n",
    "up\n",
    "debugging\n",
    "not-started",
  ]);
  expect(compare(read("shop", "proxy", true))).toBe("no-previous");
  expect(compare(read("pending"))).toBe("unscheduled");
  expect(compare(read("kube-scheduler-master-1"))).toContain("\n");
});

it("matches kubectl for both runs throughout a crash loop", () => {
  create("crash", { containers: [sh("app", "date; sleep 8; exit 1")] });
  const outputs = new Set<string>();
  for (let step = 0; step < 60; step++) {
    world.run(5 * SECOND);
    for (const previous of [false, true]) outputs.add(compare(read("crash", "", previous)));
  }
  expect(outputs.size).toBeGreaterThan(4);
});

it("limits the number and length of lines", () => {
  expect(logCommand(read("shop"))).toBe("kubectl logs shop -c app --tail=500");
  expect(compare(read("shop"))).toMatch(/^701\n/);
  expect(read("shop", "wide").lines.map(({ omitted }) => omitted)).toEqual(Array(25).fill(1000));
});

it("shows an earlier instant, and leaves the hash unchanged", () => {
  const [time, before] = [cluster.kernel.now, read("shop", "clock")];
  world.run(30 * SECOND);
  const hash = cluster.hash();
  expect(read("shop", "clock").lines).toHaveLength(before.lines.length + 3);
  expect(read("shop", "clock", false, time)).toEqual(before);
  expect(cluster.hash()).toBe(hash);
});

it("fails like kubectl after a deletion, a network cut and a power loss", () => {
  kubectl.run("delete pod pending");
  expect(compare(read("pending"))).toBe("pod-gone");
  world.do({ type: "cut", a: "worker-1", b: "master-1", direction: "both" });
  expect(compare(read("shop"))).toBe("node-unavailable");
  world.do({ type: "power-off", host: "load-balancer" });
  expect(compare(read("shop"))).toBe("api-unavailable");
});

it("escapes control and bidi characters, and keeps other text", () =>
  expect(escapeControls("\u001B[31m<b>ä\t\r\u202E\0\r")).toBe("\\x1b[31m<b>ä\t\\x0d\\u202e\\x00"));
