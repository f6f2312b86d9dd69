import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import type { ClientRequest } from "node:http";
import https from "node:https";
import path from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import type { HttpRequestSpec } from "../../../cluster/commands";
import type { WorkstationResponse } from "../../../cluster/machines/workstation";
import type { ClientResult } from "../clients/programs";
import { findKubectl } from "./binaries";
import { ControlPlane, LOOPBACK } from "./control-plane";
import { FakeKubelets } from "./fake-kubelets";
import { Guest } from "./node/guest";
import { has } from "./stories/steps";
import { headersOf, type FrozenProcess, type Layout, type Manager, type Target } from "./target";

const BOOT_TIMEOUT_SECONDS = 180;

function parseJsonOrText(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return body;
  }
}

/** A real control plane, with fake kubelets or with one real node in a guest. */
export class RealTarget implements Target {
  readonly #plane: ControlPlane;
  readonly #agent: https.Agent;
  readonly #kubelets: FakeKubelets;
  #guest: Guest | undefined;

  private constructor(plane: ControlPlane, layout: Layout) {
    this.#plane = plane;
    this.#agent = new https.Agent({ keepAlive: true, ca: readFileSync(path.join(plane.folder, "ca.crt")) });
    this.#kubelets = new FakeKubelets(this, layout.workers);
  }

  static async start(binaries: string, layout: Layout): Promise<RealTarget> {
    const plane = new ControlPlane(binaries);
    await plane.startApi(layout.replicated === "etcd" ? 3 : 1, layout.etcdQuota);
    const target = new RealTarget(plane, layout);
    await target.#untilServed("/readyz");
    if (layout.hasGuest !== true) await target.#kubelets.start();
    plane.startManagers(layout.replicated === "managers" ? 2 : 1);
    await target.#untilServed("/api/v1/namespaces/default/serviceaccounts/default");
    if (layout.hasGuest === true) await target.#startGuest();
    return target;
  }

  /** Throws if a component exited unexpectedly, which invalidates the observations. */
  close(): void {
    this.#kubelets.stop();
    this.#guest?.stop();
    this.#plane.close();
    this.#agent.destroy();
    if (this.#plane.failure !== undefined) throw new Error(this.#plane.failure);
  }

  request(spec: HttpRequestSpec): Promise<WorkstationResponse> {
    return new Promise((resolve) => {
      const failed = (error: unknown): void =>
        resolve({ status: 0, headers: {}, body: undefined, error: String(error) });
      const request = this.#send(spec).on("error", failed);
      request.on("response", (response) => {
        const headers = Object.fromEntries(Object.entries(response.headers).map(([k, v]) => [k, String(v)]));
        const status = response.statusCode ?? 0;
        text(response).then(
          (body) => resolve({ status, headers, body: parseJsonOrText(body), error: "" }),
          failed,
        );
      });
    });
  }

  watch(
    query: string,
    onEvent: (event: unknown) => void,
    onEnd: () => void,
    accept = "application/json",
  ): () => void {
    const request = this.#send({ method: "GET", path: query, headers: { accept } });
    // "close" also follows an error.
    request.on("error", () => {}).on("close", onEnd);
    request.on("response", (response) => {
      if (response.statusCode !== 200) response.resume();
      else
        createInterface(response)
          .on("error", () => {})
          .on("line", (line) => onEvent(parseJsonOrText(line)));
    });
    return () => void request.off("close", onEnd).destroy();
  }

  kubectl(line: string, stdin?: string): Promise<ClientResult> {
    return this.#run(findKubectl(), line, stdin);
  }

  async etcdctl(line: string): Promise<string> {
    const { binaries, endpoints } = this.#plane;
    return (await this.#run(path.join(binaries, "etcdctl"), `--endpoints ${endpoints.join()} ${line}`))
      .stdout;
  }

  onNode(line: string): Promise<string> {
    if (!this.#guest) throw new Error("This cluster has no guest.");
    return this.#guest.run(line);
  }

  wait(seconds: number): Promise<void> {
    return setTimeout(seconds * 1000);
  }

  now(): number {
    return performance.now() / 1000;
  }

  power(node: string, on: boolean): void {
    this.#kubelets.power(node, on);
    this.#plane.powerEtcd(node, on);
  }

  killLeader(manager: Manager): void {
    this.#plane.killLeader(manager);
  }

  freezeLeader(manager: Manager): FrozenProcess {
    return this.#plane.freezeLeader(manager);
  }

  async #startGuest(): Promise<void> {
    this.#guest = new Guest(this.#plane);
    console.log(await this.#guest.run("uname -sr; containerd --version; runc --version | head -1"));
    await this.#untilServed("/api/v1/nodes/worker-1", (node) => has(node, "Ready"));
  }

  async #untilServed(what: string, holds: (body: unknown) => boolean = () => true): Promise<void> {
    const end = this.now() + BOOT_TIMEOUT_SECONDS;
    for (;;) {
      const { status, body } = await this.request({ method: "GET", path: what });
      if (status === 200 && holds(body)) return;
      if (this.#plane.failure !== undefined || this.now() > end)
        throw new Error(this.#plane.failure ?? `Timed out waiting for ${what} on the real API server.`);
      await this.wait(0.3);
    }
  }

  #send(spec: HttpRequestSpec): ClientRequest {
    const { port, token } = this.#plane;
    const body = spec.body === undefined ? "" : JSON.stringify(spec.body);
    const headers = {
      authorization: `Bearer ${token}`,
      "content-length": Buffer.byteLength(body),
      ...headersOf(spec),
    };
    const to = { host: LOOPBACK, port, agent: this.#agent };
    return https.request({ ...to, method: spec.method, path: spec.path, headers }).end(body);
  }

  #run(program: string, line: string, stdin = ""): Promise<ClientResult> {
    const cwd = this.#plane.folder;
    const env = { HOME: cwd, KUBECONFIG: path.join(cwd, "admin.conf"), GOMAXPROCS: "1", GOGC: "off" };
    const args = ["-c", `exec "$0" ${line}`, program];
    return new Promise((resolve) => {
      const child = execFile("/bin/sh", args, { cwd, env, timeout: 200_000 }, (_error, stdout, stderr) =>
        resolve({ code: child.exitCode ?? -1, stdout, stderr }),
      );
      child.stdin?.on("error", () => {}).end(stdin);
    });
  }
}
