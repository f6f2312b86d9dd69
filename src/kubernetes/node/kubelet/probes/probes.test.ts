import { describe, expect, it } from "vitest";
import type { Container } from "../../../api/types";
import { SECOND } from "../../../../machine/kernel/time";
import { shell, testNode, web } from "../../../../testing/harness/kubelet-world";

type Extra = Partial<Container>;

function running(extra: Extra, container: (e: Extra) => Container = web) {
  const n = testNode();
  n.boot();
  n.create("p", { containers: [container(extra)] });
  n.until(() => n.running().length === 1, 5);
  return n;
}

const ready = (n: ReturnType<typeof testNode>) => n.condition("p", "Ready")?.status === "True";

describe("readiness", () => {
  it.each([
    ["http", { httpGet: { path: "/", port: 8080 } }],
    ["http with a named port", { httpGet: { path: "/", port: "http" } }],
    ["tcp", { tcpSocket: { port: 8080 } }],
    ["exec", { exec: { command: ["true"] } }],
  ])("%s: is tried as soon as the container runs", (_name, handler) => {
    const ports = [{ name: "http", containerPort: 8080 }];
    const n = running({ ports, readinessProbe: { periodSeconds: 10, ...handler } });
    expect(n.until(() => ready(n), 5)).toBeLessThan(3 * SECOND);
  });

  it.each([
    [
      "a missing path",
      { httpGet: { path: "/nope", port: 80 } },
      "Readiness probe failed: HTTP probe failed with statuscode: 404",
    ],
    [
      "a closed port",
      { tcpSocket: { port: 9 } },
      "Readiness probe failed: dial tcp 10.244.1.2:9: connect: connection refused",
    ],
    [
      "a command that fails",
      { exec: { command: ["cat", "/no"] } },
      "Readiness probe failed: cat: /no: No such file or directory\n",
    ],
  ])("%s keeps the pod unready and is reported", (_name, handler, message) => {
    const n = running({ image: "nginx:1.28", readinessProbe: { periodSeconds: 2, ...handler } });
    n.run(20);
    expect(n.condition("p", "Ready")).toMatchObject({
      status: "False",
      reason: "ContainersNotReady",
      message: "containers with unready status: [web]",
    });
    expect(n.status("p")).toMatchObject({ ready: false, started: true, restartCount: 0 });
    expect(n.messages("p")).toContain(message);
  });

  it("waits for its initial delay", () => {
    const n = running({
      readinessProbe: { initialDelaySeconds: 8, periodSeconds: 3, tcpSocket: { port: 8080 } },
    });
    n.run(6.5);
    expect(ready(n)).toBe(false);
    n.until(() => ready(n), 6);
  });

  it("becomes false after three failures, and true after one success", () => {
    const script = "touch /ok; sleep 20; rm /ok; sleep 20; touch /ok; sleep 1000";
    const probe = { periodSeconds: 2, exec: { command: ["cat", "/ok"] } };
    const n = running({ readinessProbe: probe }, (e) => shell(script, e));
    n.until(() => ready(n), 5);
    const lost = n.until(() => !ready(n), 40);
    expect(lost).toBeGreaterThan(20 * SECOND);
    expect(lost).toBeLessThan(28 * SECOND);
    n.until(() => ready(n), 20);
    expect(n.status("p")?.restartCount).toBe(0);
  });
});

describe("liveness", () => {
  it("restarts the container after three failures, and reports the reason", () => {
    const script = "touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600";
    const probe = { periodSeconds: 5, exec: { command: ["cat", "/tmp/healthy"] } };
    const n = running({ livenessProbe: probe }, (e) => shell(script, e));
    n.api.change("pods", "default", "p", (p) => ({
      ...p,
      spec: { ...p.spec, terminationGracePeriodSeconds: 2 },
    }));
    const took = n.until(() => n.status("p")?.restartCount === 1, 80);
    expect(took).toBeGreaterThan(40 * SECOND);
    expect(took).toBeLessThan(55 * SECOND);
    expect(n.status("p")?.lastState?.terminated?.exitCode).toBe(137);
    n.run(1);
    expect(n.messages("p")).toContain("Container main failed liveness probe, will be restarted");
    expect(n.messages("p")).toContain(
      "Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory\n",
    );
  });

  it("does not run before the startup probe has succeeded", () => {
    const tcpSocket = { port: 8080 };
    const n = running({
      image: "kubarium/slow-start:v1",
      livenessProbe: { periodSeconds: 2, failureThreshold: 1, tcpSocket },
      readinessProbe: { periodSeconds: 2, tcpSocket },
      startupProbe: { periodSeconds: 5, failureThreshold: 30, tcpSocket },
    });
    n.run(20);
    expect(n.status("p")).toMatchObject({ started: false, ready: false, restartCount: 0 });
    const took = n.until(() => ready(n), 30);
    expect(took).toBeLessThan(20 * SECOND);
    expect(n.status("p")).toMatchObject({ started: true, restartCount: 0 });
  });

  it("a startup probe that never succeeds restarts the container", () => {
    const n = running({
      image: "kubarium/slow-start:v1",
      startupProbe: { periodSeconds: 2, failureThreshold: 3, tcpSocket: { port: 8080 } },
    });
    n.until(() => n.status("p")?.restartCount === 1, 40);
    n.run(1);
    expect(n.messages("p")).toContain("Container web failed startup probe, will be restarted");
  });
});

describe.each([
  [
    "an unknown HTTP port name",
    { httpGet: { port: "nope" } },
    'strconv.Atoi: parsing "nope": invalid syntax',
  ],
  [
    "an unknown TCP port name",
    { tcpSocket: { port: "nope" } },
    'strconv.Atoi: parsing "nope": invalid syntax',
  ],
  ["a missing executable", { exec: { command: ["/nope"] } }, "rpc error: code = Unknown"],
])("a probe with %s", (_name, handler, error) => {
  it.each([
    ["Liveness", { livenessProbe: handler }, { started: true, ready: true }],
    ["Readiness", { readinessProbe: handler }, { started: true, ready: false }],
    ["Startup", { startupProbe: handler }, { started: false, ready: false }],
  ])("%s: reports the error and discards the result", (type, probe, status) => {
    const n = running({ image: "nginx:1.28", ...probe });
    n.run(120);
    expect(n.status("p")).toMatchObject({ ...status, restartCount: 0 });
    expect(n.messages("p").join()).toContain(`${type} probe errored and resulted in unknown state: ${error}`);
  });
});

it("fails a postStart hook with an unknown port name", () => {
  const n = testNode();
  n.boot();
  n.create("p", { containers: [web({ lifecycle: { postStart: { httpGet: { port: "nope" } } } })] });
  n.run(10);
  expect(n.reasons("p")).toContain("FailedPostStartHook");
});

describe("a kubelet that restarts", () => {
  const probe = { exec: { command: ["cat", "/tmp/up"] }, periodSeconds: 5 };
  const restarted = (script: string, extra: Extra) => {
    const n = running(extra, (e) => shell(`${script}; sleep 1000`, e));
    n.run(20);
    const before = n.condition("p", "Ready");
    n.host.processes.get("kubelet")?.kill();
    n.run(60);
    return { before, after: n.condition("p", "Ready"), restarts: n.status("p")?.restartCount };
  };

  it.each([
    ["True", "touch /tmp/up", { readinessProbe: probe }],
    ["True", "touch /tmp/up; sleep 15; rm /tmp/up", { startupProbe: probe }],
    ["False", "true", { readinessProbe: probe }],
  ])("leaves Ready %s after `%s`", (status, script, extra) => {
    const { before, after, restarts } = restarted(script, extra);
    expect(before?.status).toBe(status);
    expect([after, restarts]).toEqual([before, 0]);
  });

  it("detects a probe that began failing during the restart", () => {
    const { before, after } = restarted("touch /tmp/up; sleep 25; rm /tmp/up", { readinessProbe: probe });
    expect([before?.status, after?.status]).toEqual(["True", "False"]);
  });
});
