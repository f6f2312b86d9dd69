import { describe, expect, it } from "vitest";
import type { Pod } from "../../api/types";
import { SECOND } from "../../../machine/kernel/time";
import { shell, testNode, web } from "../../../testing/harness/kubelet-world";

describe("a node", () => {
  it("registers, becomes Ready once it has a network, and renews its lease", () => {
    const n = testNode();
    n.host.powerOn();
    n.run(3);
    expect(n.nodeReady()).toMatchObject({ status: "False", reason: "KubeletNotReady" });
    expect(n.nodeReady().message).toContain("NetworkPluginNotReady");
    n.api.change("nodes", "", "worker-1", (x) => ({ ...x, spec: { podCIDR: "10.244.1.0/24" } }));
    n.run(1);
    expect(n.nodeReady()).toMatchObject({ status: "True", reason: "KubeletReady" });
    expect(n.reasons("worker-1")).toEqual(expect.arrayContaining(["Starting", "NodeReady"]));
    const renewed = () => n.api.get("leases", "kube-node-lease", "worker-1")?.spec.renewTime;
    const first = renewed();
    n.run(11);
    expect(renewed()).not.toBe(first);
  });

  it("sends only lease renewals while idle", () => {
    const n = testNode();
    n.boot();
    n.run(30);
    const from = n.api.requests.length;
    const events = n.kernel.executed;
    n.run(60);
    const since = n.api.requests.slice(from);
    expect(since.filter((r) => r.path.includes("/leases/")).length).toBeGreaterThanOrEqual(5);
    expect(since.filter((r) => !r.path.includes("/leases/"))).toEqual([]);
    expect((n.kernel.executed - events) / 60).toBeLessThan(5);
  });

  it("stays Ready during a brief runtime outage, and keeps its containers running", () => {
    const n = testNode();
    n.boot();
    n.create("web-1", { containers: [web()] });
    n.run(5);
    const block = (): void => n.host.processes.get("containerd")?.kill();
    // systemd starts it again after 5 s: keep it down.
    for (let i = 0; i < 7; i++) {
      block();
      n.run(i === 6 ? 4 : 5.0);
      if (i === 4) expect(n.nodeReady().status).toBe("True");
    }
    n.until(() => n.nodeReady().status === "True", 60);
    expect(n.running()).toEqual(["web-1/web"]);
  });
});

describe("a pod", () => {
  it("starts its sandbox and container, and is Running and Ready after the next relist", () => {
    const n = testNode();
    n.boot();
    n.create("web-1", { containers: [web()] });
    const took = n.until(() => n.condition("web-1", "Ready")?.status === "True", 5);
    expect(took).toBeLessThan(2 * SECOND);
    const { status } = n.pod("web-1");
    expect(status).toMatchObject({
      phase: "Running",
      podIP: "10.244.1.2",
      hostIP: "10.0.1.1",
      qosClass: "BestEffort",
    });
    expect(status.conditions?.map((c) => `${c.type}=${c.status}`)).toEqual(
      expect.arrayContaining([
        "PodReadyToStartContainers=True",
        "Initialized=True",
        "ContainersReady=True",
        "Ready=True",
      ]),
    );
    n.run(2);
    expect(n.messages("web-1")).toEqual([
      'Container image "kubarium/web:v1" already present on machine and can be accessed by the pod',
      "Container created",
      "Container started",
    ]);
    expect(n.host.processes.has("web-1/web")).toBe(true);
  });

  it("pulls a missing image and records events", () => {
    const n = testNode();
    n.boot();
    n.create("web-1", { containers: [web({ image: "nginx:1.29" })] });
    n.until(() => n.condition("web-1", "Ready")?.status === "True", 20);
    n.run(2);
    expect(n.reasons("web-1")).toEqual(["Pulling", "Pulled", "Created", "Started"]);
    expect(n.messages("web-1")[1]).toMatch(
      /^Successfully pulled image "nginx:1.29" in [\d.]+m?s \([\d.]+m?s including waiting\). Image size: \d+ bytes.$/,
    );
  });

  it("reports sandbox readiness before pulling images", () => {
    const n = testNode();
    n.boot();
    n.create("web-1", { containers: [web({ image: "nginx:1.29" })] });
    n.until(() => n.condition("web-1", "PodReadyToStartContainers")?.status === "True", 5);
    expect(n.reasons("web-1")).not.toContain("Pulled");
    expect(n.status("web-1")?.state?.waiting?.reason).toBe("ContainerCreating");
  });

  it("corrects an external status write that races with a status update", () => {
    const n = testNode();
    n.boot();
    n.create("web-1", { containers: [web()] });
    n.until(() => n.condition("web-1", "Ready")?.status === "True", 5);
    n.run(2);
    let written = false;
    n.api.refuse = (_, { name, subresource }) => {
      if (written || name !== "web-1" || subresource !== "status") return undefined;
      written = true;
      n.api.change("pods", "default", "web-1", (pod: Pod) => ({
        ...pod,
        status: {
          ...pod.status,
          conditions: pod.status.conditions?.map((c) =>
            c.type === "Initialized" ? { ...c, status: "False" } : c,
          ),
        },
      }));
      return undefined;
    };
    n.host.processes.get("web-1/web")?.kill();
    n.until(() => written && n.condition("web-1", "Initialized")?.status === "False", 5);
    n.until(() => n.condition("web-1", "Initialized")?.status === "True", 15);
    expect(n.status("web-1")?.restartCount).toBe(1);
  });

  it("waits with ErrImagePull, then ImagePullBackOff, when there is no such image", () => {
    const n = testNode();
    n.boot();
    n.create("web-1", { containers: [web({ image: "kubarium/absent" })] });
    const waiting = () => n.status("web-1")?.state?.waiting;
    n.until(() => waiting()?.reason === "ErrImagePull", 5);
    expect(waiting()?.message).toContain("rpc error: code = Unknown desc = failed to pull and unpack image");
    n.until(() => waiting()?.reason === "ImagePullBackOff", 20);
    expect(waiting()?.message).toMatch(/^Back-off pulling image "kubarium\/absent": ErrImagePull: /);
    expect(n.pod("web-1").status.phase).toBe("Pending");
    n.until(() => waiting()?.reason === "ErrImagePull", 20);
    expect(n.view().pods()[0]?.timers[0]?.kind).toBe("image pull back-off");
    n.run(60);
    expect(n.messages("web-1")).toEqual(
      expect.arrayContaining([
        "Error: ErrImagePull",
        "Error: ImagePullBackOff",
        'Pulling image "kubarium/absent"',
      ]),
    );
  });

  it("reports InvalidImageName without pulling", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web({ image: "Nginx:1.29" })] });
    n.until(() => n.status("p")?.state?.waiting?.reason === "InvalidImageName", 5);
    const seen = new Set<unknown>();
    for (let i = 0; i < 60; i++) {
      n.run(1);
      seen.add(n.status("p")?.state?.waiting?.reason);
    }
    expect([...seen]).toEqual(["InvalidImageName"]);
    expect(n.messages("p").filter((text) => /[Pp]ull/.test(text))).toEqual([]);
    expect(n.messages("p")).toContain(
      'Failed to apply default image tag "Nginx:1.29": ' +
        'couldn\'t parse image name "Nginx:1.29": invalid reference format',
    );
  });

  it("is gone about a second after it was deleted", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web()] });
    n.until(() => n.status("p")?.ready === true, 20);
    const from = n.kernel.now;
    n.api.delete("pods", "default", "p");
    n.until(() => !n.hasPod("p"), 5);
    expect((n.kernel.now - from) / 1e6).toBeGreaterThan(0.5);
    expect((n.kernel.now - from) / 1e6).toBeLessThan(3);
  });

  it("becomes Ready when its readiness gate is set", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web()], readinessGates: [{ conditionType: "example.com/gate" }] });
    n.run(3);
    expect(n.condition("p", "Ready")).toMatchObject({ status: "False", reason: "ReadinessGatesNotReady" });
    const gate = (status: string): void =>
      n.api.change("pods", "default", "p", (p) => ({
        ...p,
        status: {
          ...p.status,
          conditions: [
            ...p.status.conditions.filter((c: { type: string }) => c.type !== "example.com/gate"),
            { type: "example.com/gate", status },
          ],
        },
      }));
    gate("True");
    n.run(1);
    expect(n.condition("p", "Ready")?.status).toBe("True");
    gate("False");
    n.run(1);
    expect(n.condition("p", "Ready")?.message).toBe(
      'the status of pod readiness gate "example.com/gate" is not "True", but False',
    );
  });

  it("past its active deadline fails only after its containers stop", () => {
    const n = testNode();
    n.boot();
    const sleeping = shell("sleep 1000");
    n.create("p", { activeDeadlineSeconds: 10, terminationGracePeriodSeconds: 5, containers: [sleeping] });
    n.create("q", { activeDeadlineSeconds: 10, containers: [shell("exit 1")] });
    n.run(13);
    expect(n.messages("p")).toContain("Pod was active on the node longer than the specified deadline");
    expect(n.pod("p").status).toMatchObject({ phase: "Running" });
    expect(n.pod("p").status.reason).toBeUndefined();
    expect(n.pod("q").status).toMatchObject({ phase: "Failed", reason: "DeadlineExceeded" });
    n.until(() => n.pod("p").status.phase === "Failed", 8);
    expect(n.pod("p").status.reason).toBe("DeadlineExceeded");
    expect(n.running()).toEqual([]);
  });

  it("has its status restored after an external write", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web()] });
    n.run(3);
    n.api.change("pods", "default", "p", (p) => ({
      ...p,
      status: {
        ...p.status,
        conditions: [
          ...p.status.conditions.map((c: { type: string }) =>
            c.type === "Ready" ? { ...c, status: "False" } : c,
          ),
          { type: "DisruptionTarget", status: "True" },
        ],
      },
    }));
    expect(n.condition("p", "Ready")?.status).toBe("False");
    n.until(() => n.condition("p", "Ready")?.status === "True", 12);
    expect(n.condition("p", "DisruptionTarget")?.status).toBe("True");
    const requests = n.api.requests.length;
    n.run(25);
    expect(n.api.requests.slice(requests).filter((r) => r.path.includes("/pods/"))).toEqual([]);
  });

  it("terminates gracefully before its object is deleted", () => {
    const n = testNode();
    n.boot();
    n.create("web-1", { containers: [web()] });
    n.run(3);
    n.api.delete("pods", "default", "web-1");
    const took = n.until(() => !n.hasPod("web-1"), 10);
    expect(took).toBeLessThan(1 * SECOND);
    expect(n.running()).toEqual([]);
    n.run(5);
    expect(n.messages("web-1")).toContain("Stopping container web");
    expect(n.host.ownsAddress("10.244.1.2")).toBe(false);
    expect(n.view().pods()).toEqual([]);
    expect(n.host.disk.list("containerd/sandboxes/")).toEqual([]);
  });

  it.each([
    ["from the spec", {}, undefined, 10],
    ["shortened on deletion", {}, 4, 4],
    [
      "including the preStop hook",
      { lifecycle: { preStop: { exec: { command: ["sleep", "3"] } } } },
      undefined,
      10,
    ],
  ])("that ignores SIGTERM is killed after the grace period: %s", (_what, extra, deletionGrace, seconds) => {
    const n = testNode();
    n.boot();
    n.create("p", { terminationGracePeriodSeconds: 10, containers: [shell("sleep 1000", extra)] });
    n.run(3);
    n.api.delete("pods", "default", "p");
    if (deletionGrace !== undefined) {
      n.api.change("pods", "default", "p", (p) => ({
        ...p,
        metadata: { ...p.metadata, deletionGracePeriodSeconds: deletionGrace },
      }));
    }
    const took = n.until(() => n.running().length === 0, 30);
    expect(Math.round(took / SECOND)).toBe(seconds);
    n.until(() => !n.hasPod("p"), 3);
  });

  it("cancels its postStart hook on deletion", () => {
    const n = testNode();
    n.boot();
    const lifecycle = { postStart: { exec: { command: ["sleep", "300"] } } };
    n.create("p", { terminationGracePeriodSeconds: 2, containers: [shell("sleep 1000", { lifecycle })] });
    n.run(3);
    n.api.delete("pods", "default", "p");
    expect(n.until(() => n.running().length === 0, 30)).toBeLessThan(4 * SECOND);
  });

  it("cuts its preStop hook short when deleted again with a shorter grace period", () => {
    const n = testNode();
    n.boot();
    const lifecycle = { preStop: { sleep: { seconds: 50 } } };
    n.create("p", { terminationGracePeriodSeconds: 60, containers: [shell("sleep 1000", { lifecycle })] });
    n.run(3);
    n.api.delete("pods", "default", "p");
    n.run(5);
    n.api.change("pods", "default", "p", (p) => ({
      ...p,
      metadata: { ...p.metadata, deletionGracePeriodSeconds: 2 },
    }));
    expect(n.until(() => !n.hasPod("p"), 20)).toBeLessThan(8 * SECOND);
  });

  it("keeps running briefly after a force deletion, then is cleaned up", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [shell("sleep 1000")] });
    n.run(3);
    n.api.change("pods", "default", "p", (p) => ({
      ...p,
      metadata: { ...p.metadata, deletionGracePeriodSeconds: 0 },
    }));
    n.api.remove("pods", "default", "p");
    n.run(0.5);
    expect(n.running()).toEqual(["p/main"]);
    n.run(3);
    expect(n.running()).toEqual([]);
    n.run(5);
    expect(n.host.disk.list("containerd/sandboxes/")).toEqual([]);
  });

  it("runs init containers in order, and a sidecar alongside the main containers", () => {
    const n = testNode();
    n.boot();
    n.create("p", {
      initContainers: [
        shell("sleep 2", { name: "first" }),
        shell("sleep 1000", { name: "side", restartPolicy: "Always" }),
        shell("sleep 2", { name: "last" }),
      ],
      containers: [web()],
    });
    n.run(2);
    expect(n.status("p")?.state?.waiting?.reason).toBe("PodInitializing");
    expect(n.running()).toEqual(["p/first"]);
    const isReady = () => n.pod("p").status.initContainerStatuses?.map(({ ready }) => ready);
    expect(isReady()).toEqual([false, false, false]);
    n.until(() => n.condition("p", "Ready")?.status === "True", 15);
    expect(n.running()).toEqual(["p/side", "p/web"]);
    expect(isReady()).toEqual([true, true, true]);
    n.api.delete("pods", "default", "p");
    n.until(() => !n.hasPod("p"), 40);
  });

  it.each([
    ["that has to be killed", "sleep 1000"],
    ["that exits on SIGTERM", "trap 'exit 0' TERM; while true; do sleep 1; done"],
    ["that exits at the same time", "sleep 5"],
  ])("completes with its main containers, despite a sidecar %s", (_what, script) => {
    for (const restartPolicy of ["Never", "OnFailure"] as const) {
      const n = testNode();
      n.boot();
      n.create("p", {
        restartPolicy,
        initContainers: [shell(script, { name: "side", restartPolicy: "Always" })],
        containers: [shell("sleep 5", { name: "work" })],
      });
      n.until(() => n.pod("p").status.phase === "Succeeded", 60);
      expect(n.running()).toEqual([]);
    }
  });
});

describe("restarts", () => {
  it.each([
    ["Always", "exit 0", "Running", "Completed"],
    ["OnFailure", "exit 0", "Succeeded", "Completed"],
    ["OnFailure", "exit 1", "Running", "Error"],
    ["Never", "exit 0", "Succeeded", "Completed"],
    ["Never", "exit 1", "Failed", "Error"],
  ])("with policy %s after %s: phase %s", (restartPolicy, script, phase, reason) => {
    const n = testNode();
    n.boot();
    n.create("p", { restartPolicy, containers: [shell(script)] });
    n.run(8);
    expect(n.pod("p").status.phase).toBe(phase);
    expect(n.status("p")?.state?.terminated?.reason).toBe(reason);
  });

  it.each([
    ["liveness", web({ livenessProbe: { httpGet: { port: 9999 }, periodSeconds: 1, failureThreshold: 1 } })],
    ["startup", web({ startupProbe: { httpGet: { port: 9999 }, periodSeconds: 1, failureThreshold: 2 } })],
  ])("caused by a failing %s probe also back off", (_probe, container) => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [container] });
    n.until(() => n.status("p")?.state?.waiting?.reason === "CrashLoopBackOff", 60);
    n.run(240);
    expect(n.status("p")?.restartCount).toBeLessThan(8);
  });

  it("after an OOM kill report OOMKilled", () => {
    const n = testNode();
    n.boot();
    const limits = { memory: "64Mi" };
    n.create("p", { containers: [{ name: "leak", image: "kubarium/leak:v1", resources: { limits } }] });
    n.until(() => n.status("p")?.lastState?.terminated?.reason === "OOMKilled", 40);
    expect(n.status("p")?.lastState?.terminated?.exitCode).toBe(137);
  });
});

describe("recovery", () => {
  it("keeps containers running across a kubelet restart", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web()] });
    n.run(3);
    const id = n.status("p")?.containerID;
    n.host.processes.get("kubelet")?.kill();
    n.run(15);
    expect(n.running()).toEqual(["p/web"]);
    expect(n.status("p")).toMatchObject({ containerID: id, ready: true, restartCount: 0 });
    n.host.processes.get("p/web")?.kill();
    n.until(() => n.status("p")?.restartCount === 1 && n.status("p")?.ready === true, 10);
  });

  it("reports no false status when the kubelet starts without its runtime", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web()] });
    n.run(3);
    const before = n.pod("p").metadata.resourceVersion;
    n.host.processes.get("kubelet")?.kill();
    for (let i = 0; i < 5; i++) {
      n.host.processes.get("containerd")?.kill();
      n.run(3);
    }
    n.run(10);
    expect(n.pod("p").metadata.resourceVersion).toBe(before);
    expect(n.status("p")).toMatchObject({ ready: true, restartCount: 0 });
    n.host.processes.get("p/web")?.kill();
    n.until(() => n.status("p")?.restartCount === 1, 10);
  });

  it("terminates pods that were deleted while the kubelet was down", () => {
    const n = testNode();
    n.boot();
    n.create("gone", { containers: [web()] });
    n.create("kept", { containers: [web()] });
    n.run(3);
    n.host.processes.get("kubelet")?.kill();
    n.api.remove("pods", "default", "gone");
    n.run(5);
    expect(n.running().sort()).toEqual(["gone/web", "kept/web"]);
    n.run(12);
    expect(n.running()).toEqual(["kept/web"]);
  });

  it("restarts containers during an API outage, and reports them afterwards", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web()] });
    n.run(3);
    n.stopServer();
    n.host.processes.get("p/web")?.kill();
    n.run(5);
    expect(n.running()).toEqual(["p/web"]);
    expect(n.status("p")?.restartCount).toBe(0);
    n.startServer();
    n.until(() => n.status("p")?.restartCount === 1, 60);
  });

  it("restarts pods in a new sandbox after a power failure", () => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web()] });
    n.run(5);
    n.host.powerOff();
    n.run(10);
    n.host.powerOn();
    n.until(() => n.status("p")?.restartCount === 1 && n.status("p")?.ready === true, 20);
    expect(n.status("p")?.lastState?.terminated).toMatchObject({ reason: "Unknown", exitCode: 255 });
    expect(n.pod("p").status).toMatchObject({ podIP: "10.244.1.3", podIPs: [{ ip: "10.244.1.3" }] });
    n.run(3);
    expect(n.reasons("p")).toContain("SandboxChanged");
    expect(n.reasons("worker-1")).toContain("Rebooted");
  });
});

describe("admission", () => {
  it.each([
    ["OutOfcpu", { resources: { requests: { cpu: "5" } } }, {}, "requested: 5000, used: 0, capacity: 4000"],
    ["OutOfmemory", { resources: { requests: { memory: "3Gi" } } }, {}, "resource: memory"],
    ["NodeAffinity", {}, { nodeSelector: { disk: "ssd" } }, "didn't match Pod's node affinity/selector"],
  ])("%s", (reason, container, spec, message) => {
    const n = testNode();
    n.boot();
    n.create("p", { containers: [web(container)], ...spec });
    n.run(3);
    expect(n.pod("p").status).toMatchObject({ phase: "Failed", reason });
    expect(n.pod("p").status.message).toContain(message);
    expect(n.reasons("p")).toEqual([reason]);
    expect(n.running()).toEqual([]);
    n.api.delete("pods", "default", "p");
    n.run(3);
    expect(n.hasPod("p")).toBe(false);
  });

  it("rejects pods beyond maxPods", () => {
    const n = testNode({ maxPods: 2 });
    n.boot();
    for (const name of ["a", "b", "c"]) n.create(name, { containers: [web()] });
    n.run(5);
    expect(["a", "b", "c"].map((p) => n.pod(p).status.reason)).toEqual([undefined, undefined, "OutOfpods"]);
  });

  it("evicts the pod furthest above its request, and reports MemoryPressure for five minutes", () => {
    const n = testNode();
    n.boot();
    n.create("small", { containers: [web({ resources: { requests: { memory: "64Mi" } } })] });
    n.create("greedy", {
      containers: [{ name: "leak", image: "kubarium/leak:v1", env: [{ name: "LEAK", value: "8Mi" }] }],
    });
    n.until(() => n.pod("greedy").status.reason === "Evicted", 300);
    expect(n.condition("greedy", "DisruptionTarget")).toMatchObject({
      status: "True",
      reason: "TerminationByKubelet",
    });
    n.run(5);
    expect(n.pod("greedy").status.phase).toBe("Failed");
    expect(n.running()).toEqual(["small/web"]);
    const pressure = () =>
      n.node().status.conditions.find((c: { type: string }) => c.type === "MemoryPressure").status;
    expect(pressure()).toBe("True");
    n.run(200);
    expect(pressure()).toBe("True");
    n.run(130);
    expect(pressure()).toBe("False");
  });
});
