import { describe, expect, it } from "vitest";
import type { Host } from "../../../machine/kernel/host";
import { Kernel } from "../../../machine/kernel/kernel";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import { containerdProgram, containerdView } from "./containerd";
import { CriClient } from "./cri/client";
import type { ContainerConfig, PodStatus, SandboxConfig } from "./cri/types";
import { containersOn } from "./shims";

const GIB = 1024 ** 3;

function machine() {
  const kernel = new Kernel({ seed: 3 });
  const host = kernel.network.addHost({
    name: "worker-1",
    ip: "10.0.1.1",
    kind: "worker",
    cpuMilli: 4000,
    memoryBytes: 8 * GIB,
    latency: 100,
    bootTime: 0,
  });
  const options = { preloadedImages: ["nginx:1.28", "busybox", "kubarium/leak", "kubarium/web:v1"] };
  host.addUnit({ name: "containerd", program: containerdProgram(options), restartDelay: 5 * SECOND });
  host.powerOn();
  kernel.runUntil(1000);
  return { kernel, host };
}

function sandbox(extra: Partial<SandboxConfig> = {}): SandboxConfig {
  return {
    podUid: "u1",
    namespace: "default",
    name: "web-1",
    attempt: 0,
    hostNetwork: false,
    dns: { servers: ["10.96.0.10"], searches: ["default.svc.cluster.local"], ndots: 5 },
    ...extra,
  };
}

function limit(memoryLimit: number): ContainerConfig["resources"] {
  return { cpuRequest: 0, cpuLimit: 0, memoryRequest: 0, memoryLimit };
}

function container(extra: Partial<ContainerConfig> = {}): ContainerConfig {
  return {
    name: "web",
    image: "nginx:1.28",
    attempt: 0,
    command: [],
    args: [],
    env: [],
    resources: limit(0),
    mounts: [],
    stdin: false,
    tty: false,
    hash: "h",
    gracePeriod: 30,
    ...extra,
  };
}

/** Runs a task in a host process and returns its result. */
function run<T>(
  kernel: Kernel,
  host: Host,
  body: (cri: CriClient, process: Process) => Task<T>,
  seconds = 10,
): T {
  let result: T | undefined;
  let done = false;
  host.start(`test-${kernel.newPid()}`, function* (process) {
    result = yield* body(new CriClient(process), process);
    done = true;
  });
  kernel.runUntil(kernel.now + seconds * SECOND);
  expect(done).toBe(true);
  return result as T;
}

function* startPod(
  cri: CriClient,
  s: SandboxConfig,
  c: ContainerConfig,
): Task<{ sandboxId: string; id: string }> {
  yield* cri.call("UpdateRuntimeConfig", { podCidr: "10.244.1.0/24" });
  const made = yield* cri.call("RunPodSandbox", { config: s });
  if (!made.ok) throw new Error(made.error.message);
  const created = yield* cri.call("CreateContainer", { sandboxId: made.value, config: c });
  if (!created.ok) throw new Error(created.error.message);
  yield* cri.call("StartContainer", { containerId: created.value });
  return { sandboxId: made.value, id: created.value };
}

function podOf(host: Host): PodStatus | undefined {
  return containerdView(host.processes.get("containerd"))?.pods()[0];
}

describe("sandbox", () => {
  it("requires a pod CIDR, allocates an IP from it, and releases the IP with the sandbox", () => {
    const { kernel, host } = machine();
    const results = run(kernel, host, function* (cri) {
      const early = yield* cri.call("RunPodSandbox", { config: sandbox() });
      const { sandboxId } = yield* startPod(cri, sandbox(), container());
      const status = yield* cri.call("Status", {});
      return { early, sandboxId, status };
    });
    expect(results.early.ok).toBe(false);
    expect(podOf(host)?.sandboxes[0]).toMatchObject({ state: "READY", ip: "10.244.1.2" });
    expect(host.ownsAddress("10.244.1.2")).toBe(true);
    run(kernel, host, (cri) => cri.call("StopPodSandbox", { sandboxId: results.sandboxId }));
    expect(podOf(host)?.sandboxes[0]).toMatchObject({ state: "NOTREADY", ip: "" });
    expect(podOf(host)?.containers[0]).toMatchObject({ state: "EXITED", exitCode: 137 });
    expect(host.ownsAddress("10.244.1.2")).toBe(false);
    run(kernel, host, (cri) => cri.call("RemovePodSandbox", { sandboxId: results.sandboxId }));
    expect(podOf(host)).toBeUndefined();
  });
});

describe("container", () => {
  it("reserves its name while it is being created", () => {
    const { kernel, host } = machine();
    const { first, second } = run(kernel, host, function* (cri, process) {
      yield* cri.call("UpdateRuntimeConfig", { podCidr: "10.244.1.0/24" });
      const made = yield* cri.call("RunPodSandbox", { config: sandbox() });
      const create = () =>
        cri.call("CreateContainer", { sandboxId: made.ok ? made.value : "", config: container() });
      const one = process.spawn("first", create());
      const other = yield* create();
      return { first: yield* one.done, second: other };
    });
    expect(first.ok).toBe(true);
    expect(second).toMatchObject({ ok: false, error: { code: "Unknown" } });
    expect(podOf(host)?.containers).toHaveLength(1);
  });

  it.each([
    ["a server that drains", container(), 0, "Completed", 1],
    [
      "a shell that ignores SIGTERM",
      container({ image: "busybox", command: ["sleep", "3600"] }),
      137,
      "Error",
      5,
    ],
  ])("stops %s", (_name, config, exitCode, reason, minDuration) => {
    const { kernel, host } = machine();
    const { id } = run(kernel, host, (cri) => startPod(cri, sandbox(), config));
    const took = run(kernel, host, function* (cri, process) {
      const from = process.now;
      yield* cri.call("StopContainer", { containerId: id, timeout: 5 * SECOND });
      return process.now - from;
    });
    expect(podOf(host)?.containers[0]).toMatchObject({ state: "EXITED", exitCode, reason });
    expect(Math.ceil(took / SECOND)).toBeGreaterThanOrEqual(minDuration);
  });

  it.each([
    [{ image: "busybox", command: ["sh", "-c", "sleep 1; exit 3"] }, 3, "Error"],
    [{ image: "busybox" }, 0, "Completed"],
    [{ image: "busybox", command: ["sh", "-c", "touch /a && cat /a && false || exit 4"] }, 4, "Error"],
    [{ image: "busybox", command: ["frobnicate"] }, 128, "StartError"],
    [{ image: "kubarium/leak", resources: limit(32 * 1024 * 1024) }, 137, "OOMKilled"],
  ])("%j exits with %i %s", (extra, exitCode, reason) => {
    const { kernel, host } = machine();
    run(kernel, host, (cri) => startPod(cri, sandbox(), container(extra)));
    expect(podOf(host)?.containers[0]).toMatchObject({ state: "EXITED", exitCode, reason });
  });

  it("shares its files with exec, and rejects exec after it exits", () => {
    const { kernel, host } = machine();
    const config = container({ image: "busybox", command: ["sh", "-c", "touch /tmp/healthy; sleep 5"] });
    const { id } = run(kernel, host, (cri) => startPod(cri, sandbox(), config), 2);
    const exec = (cri: CriClient) =>
      cri.call("ExecSync", { containerId: id, command: ["cat", "/tmp/healthy"], timeout: SECOND });
    expect(run(kernel, host, exec, 1)).toEqual({ ok: true, value: { exitCode: 0, output: "", stderr: "" } });
    expect(run(kernel, host, exec, 10).ok).toBe(true);
    expect(run(kernel, host, exec, 1)).toMatchObject({ ok: false, error: { code: "NotFound" } });
  });
});

describe("images", () => {
  it("downloads on the first pull, and uses the cache on the second", () => {
    const { kernel, host } = machine();
    const times = run(
      kernel,
      host,
      function* (cri, process) {
        const taken: number[] = [];
        for (const image of ["nginx:1.29", "nginx:1.29", "nginx:1.27"]) {
          const from = process.now;
          const result = yield* cri.call("PullImage", { image, podUid: "u" });
          expect(result.ok).toBe(true);
          taken.push(process.now - from);
        }
        return taken;
      },
      20,
    );
    const [first, again, sharing] = times as [number, number, number];
    expect(first).toBeGreaterThan(1 * SECOND);
    expect(again).toBeLessThan(600_000);
    expect(sharing).toBeGreaterThan(again);
  });

  it.each([
    ["nginx:nope", "NotFound", /docker.io\/library\/nginx:nope: not found$/],
    ["kubarium/absent", "Unknown", /insufficient_scope: authorization failed$/],
    ["UPPER", "InvalidArgument", /invalid reference format$/],
    ["regsitry.k8s.io/pause:3.9", "Unknown", /lookup regsitry.k8s.io on 127.0.0.53:53: no such host$/],
    [
      "myprivateregistry.com:5000/nginx:alpine",
      "Unknown",
      /authorization failed: no basic auth credentials$/,
    ],
  ])("refuses %s", (image, code, message) => {
    const { kernel, host } = machine();
    const result = run(kernel, host, (cri) => cri.call("PullImage", { image, podUid: "u" }));
    expect(result).toMatchObject({ ok: false, error: { code, message: expect.stringMatching(message) } });
  });
});

describe("private images", () => {
  const image = "registry.example.com/private/shop:1";
  const login = { registry: "registry.example.com", username: "ada", password: "secret" };

  it.each([
    ["the registry's login", login, true],
    ["a login for a path prefix", { ...login, registry: "registry.example.com/private" }, true],
    ["another registry's login", { ...login, registry: "docker.io" }, false],
    ["a login without a password", { ...login, password: "" }, false],
  ])("with %s", (_name, credentials, works) => {
    const { kernel, host } = machine();
    const pulled = run(kernel, host, (cri) =>
      cri.call("PullImage", { image, podUid: "u", logins: [credentials] }),
    );
    expect(pulled.ok).toBe(works);
  });
});

describe("crashes", () => {
  it("a restarted containerd recovers running and exited containers", () => {
    const { kernel, host } = machine();
    const first = run(kernel, host, (cri) => startPod(cri, sandbox(), container()));
    const second = run(kernel, host, (cri) =>
      startPod(cri, sandbox({ podUid: "u2", name: "web-2" }), container()),
    );
    host.processes.get("containerd")?.kill();
    kernel.runUntil(kernel.now + SECOND);
    const shims = containersOn(host);
    expect(shims.map((s) => s.alive)).toEqual([true, true]);
    shims.find((s) => s.id === second.id)?.process?.kill();
    kernel.runUntil(kernel.now + 10 * SECOND);
    const pods = containerdView(host.processes.get("containerd"))?.pods() ?? [];
    const states = new Map(pods.flatMap((p) => p.containers.map((c) => [c.id, c.state])));
    expect(states).toEqual(
      new Map([
        [first.id, "RUNNING"],
        [second.id, "EXITED"],
      ]),
    );
    host.processes.get("web-1/web")?.kill();
    kernel.runUntil(kernel.now + SECOND);
    expect(containersOn(host).some((s) => s.alive)).toBe(false);
    const after = containerdView(host.processes.get("containerd"))?.pods() ?? [];
    expect(after.map((p) => p.containers[0]?.state)).toEqual(["EXITED", "EXITED"]);
  });

  it("a power failure stops all containers, which are then reported as lost", () => {
    const { kernel, host } = machine();
    run(kernel, host, (cri) => startPod(cri, sandbox(), container()));
    host.powerOff();
    expect(containersOn(host)).toEqual([]);
    kernel.runUntil(kernel.now + SECOND);
    host.powerOn();
    kernel.runUntil(kernel.now + SECOND);
    expect(podOf(host)?.sandboxes[0]?.state).toBe("NOTREADY");
    expect(podOf(host)?.containers[0]).toMatchObject({ state: "EXITED", exitCode: 255, reason: "Unknown" });
    expect(host.ownsAddress("10.244.1.2")).toBe(false);
  });

  it("does not start a container if the caller has exited", () => {
    const { kernel, host } = machine();
    const kubelet = host.start("kubelet", function* (process) {
      yield* startPod(new CriClient(process), sandbox(), container());
    });
    const isMade = (): boolean => podOf(host)?.containers[0]?.state === "CREATED";
    while (!isMade()) kernel.runUntil(kernel.now + 1000);
    kubelet.kill();
    kernel.runUntil(kernel.now + 5 * SECOND);
    expect(isMade()).toBe(true);
  });

  it("does not create a container or reserve its name if the caller has exited", () => {
    const { kernel, host } = machine();
    const made = run(kernel, host, function* (cri) {
      yield* cri.call("UpdateRuntimeConfig", { podCidr: "10.244.1.0/24" });
      return yield* cri.call("RunPodSandbox", { config: sandbox() });
    });
    const request = { sandboxId: made.ok ? made.value : "", config: container() };
    const kubelet = host.start("kubelet", function* (process) {
      yield* new CriClient(process).call("CreateContainer", request);
    });
    kernel.runUntil(kernel.now + 5000);
    kubelet.kill();
    kernel.runUntil(kernel.now + 5 * SECOND);
    expect(podOf(host)?.containers).toEqual([]);
    expect(run(kernel, host, (cri) => cri.call("CreateContainer", request)).ok).toBe(true);
  });

  it("returns an error while containerd is down", () => {
    const { kernel, host } = machine();
    host.processes.get("containerd")?.kill();
    const result = run(kernel, host, (cri) => cri.call("Status", {}), 1);
    expect(result).toMatchObject({ ok: false, error: { code: "Unavailable" } });
  });
});
