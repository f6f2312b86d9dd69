import type { Host } from "../../machine/kernel/host";
import { Kernel } from "../../machine/kernel/kernel";
import type { Task } from "../../machine/kernel/task";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { containerdProgram } from "../../kubernetes/node/runtime/containerd";
import { CriClient } from "../../kubernetes/node/runtime/cri/client";
import type { ContainerConfig, ExecResult, SandboxConfig } from "../../kubernetes/node/runtime/cri/types";
import { containersOn, type ContainerShim } from "../../kubernetes/node/runtime/shims";
import { fetchUrl, parseUrl, type HttpOutcome, type Url } from "../../machine/userland/network/http";

const GIB = 1024 * 1024 * 1024;
const dns = { servers: [], searches: [], ndots: 5 };

/**
 * A test machine with a container runtime but no Kubernetes: pulls images, runs containers and sends them requests.
 */
export class ContainerMachine {
  readonly kernel = new Kernel({ seed: 3 });
  readonly host: Host;
  #pods = 0;

  constructor() {
    this.host = this.kernel.network.addHost({
      name: "worker-1",
      ip: "10.0.1.1",
      kind: "worker",
      cpuMilli: 4000,
      memoryBytes: 8 * GIB,
      latency: 100,
      bootTime: 0,
    });
    this.host.addUnit({ name: "containerd", program: containerdProgram(), restartDelay: 5 * SECOND });
    this.host.powerOn();
    this.wait(1);
    this.#callRuntime((cri) => cri.call("UpdateRuntimeConfig", { podCidr: "10.244.1.0/24" }));
  }

  wait(seconds: number): void {
    this.kernel.runUntil(this.kernel.now + seconds * SECOND);
  }

  /** Starts a container in its own pod, and advances time to let it run. */
  run(
    image: string,
    config: Partial<ContainerConfig> = {},
    sandbox: Partial<SandboxConfig> = {},
  ): TestContainer {
    const name = `pod-${++this.#pods}`;
    const pod: SandboxConfig = {
      podUid: name,
      namespace: "default",
      name,
      attempt: 0,
      hostNetwork: false,
      dns,
      ...sandbox,
    };
    const resources = { cpuRequest: 0, cpuLimit: 0, memoryRequest: 0, memoryLimit: 0 };
    const none = { command: [], args: [], env: [], mounts: [], stdin: false, tty: false };
    const whole = {
      name: "main",
      image,
      attempt: 0,
      resources,
      hash: "h",
      gracePeriod: 30,
      ...none,
      ...config,
    };
    const id = this.#callRuntime(function* start(cri) {
      const pulled = yield* cri.call("PullImage", { image, podUid: name });
      if (!pulled.ok) throw new Error(pulled.error.message);
      const made = yield* cri.call("RunPodSandbox", { config: pod });
      if (!made.ok) throw new Error(made.error.message);
      const created = yield* cri.call("CreateContainer", { sandboxId: made.value, config: whole });
      if (!created.ok) throw new Error(created.error.message);
      yield* cri.call("StartContainer", { containerId: created.value });
      return created.value;
    });
    this.wait(10);
    return new TestContainer(this, id);
  }

  exec(containerId: string, command: readonly string[]): Omit<ExecResult, "stderr"> {
    const result = this.#callRuntime((cri) =>
      cri.call("ExecSync", { containerId, command, timeout: 30 * SECOND }),
    );
    if (!result.ok) throw new Error(result.error.message);
    return { exitCode: result.value.exitCode, output: result.value.output.replace(/\n$/, "") };
  }

  stop(containerId: string): void {
    this.#callRuntime((cri) => cri.call("StopContainer", { containerId, timeout: 30 * SECOND }));
  }

  /** Fetches a URL from a client process on this machine. */
  fetch(url: string, headers: Readonly<Record<string, string>> = {}): HttpOutcome {
    const { host } = this;
    return this.#task(() => {
      const process = host.start(`client-${this.kernel.newPid()}`, function* idle() {
        yield MINUTE;
      });
      const names = { hosts: () => "", dns };
      return fetchUrl(process, { url: parseUrl(url) as Url, headers }, { names, timeout: 30 * SECOND });
    });
  }

  #callRuntime<T>(body: (cri: CriClient) => Task<T>): T {
    return this.#task((cri) => body(cri));
  }

  /** Runs a task to completion in a process on the machine. */
  #task<T>(body: (cri: CriClient) => Task<T>): T {
    let result: { readonly value: T } | undefined;
    this.host.start(`test-${this.kernel.newPid()}`, function* main(process) {
      result = { value: yield* body(new CriClient(process)) };
    });
    for (let i = 0; i < 1200 && result === undefined; i++)
      this.kernel.runUntil(this.kernel.now + SECOND / 10);
    if (result === undefined) throw new Error("it does not come to an end");
    return result.value;
  }
}

/** A handle to a started container. */
export class TestContainer {
  readonly #machine: ContainerMachine;
  readonly #shim: ContainerShim;

  constructor(machine: ContainerMachine, id: string) {
    this.#machine = machine;
    const shim = containersOn(machine.host).find((found) => found.id === id);
    if (shim === undefined) throw new Error("it did not start");
    this.#shim = shim;
  }

  get name(): string {
    return this.#shim.sandbox.config.name;
  }

  get ip(): string {
    return this.#shim.sandbox.ip;
  }

  /** The container's output, without timestamps. */
  get log(): string {
    return this.#shim.logFile.asText().replaceAll(/^\S+ stdout F /gm, "");
  }

  /** The exit code; undefined while the container is running. */
  get exitCode(): number | undefined {
    return this.#shim.exit?.code;
  }

  get cpuMilli(): number {
    return this.#shim.process?.cpuMilli ?? 0;
  }

  get memoryBytes(): number {
    return this.#shim.process?.memoryBytes ?? 0;
  }

  /** Fetches `:8080/path` or `/path`. Returns the status and body, or the failure's name. */
  get(address: string, headers?: Readonly<Record<string, string>>): string {
    const outcome = this.#machine.fetch(`http://${this.ip}${address}`, headers);
    return outcome.ok ? `${outcome.status} ${outcome.body}` : outcome.failure;
  }

  headers(address: string): Readonly<Record<string, string>> {
    const outcome = this.#machine.fetch(`http://${this.ip}${address}`);
    return outcome.ok ? outcome.headers : {};
  }

  exec(...command: readonly string[]): Omit<ExecResult, "stderr"> {
    return this.#machine.exec(this.#shim.id, command);
  }

  stop(): void {
    this.#machine.stop(this.#shim.id);
  }
}
