import { setImmediate } from "node:timers";
import { shellWord } from "../../../shared/text/shell-word";
import { serialized } from "../../../shared/http/serialized";
import { Cluster, type ClusterOptions } from "../../../cluster/cluster";
import type { Command, HttpRequestSpec } from "../../../cluster/commands";
import { ADDRESSES } from "../../../cluster/topology";
import { Workstation, type WorkstationResponse } from "../../../cluster/machines/workstation";
import { SECOND } from "../../../machine/kernel/time";
import type { ClientResult } from "../clients/programs";
import { headersOf, type FrozenProcess, type Layout, type Manager, type Target } from "./target";

const MAX_WAIT = 600 * SECOND;

/** Copies a value as if it had been sent over the wire. */
const jsonRoundTrip = (value: unknown): unknown =>
  value === undefined ? value : JSON.parse(JSON.stringify(value));

/**
 * A `Target` backed by the simulation. Virtual time advances only while all callers wait, so runs are deterministic.
 */
export class SimulatedTarget implements Target {
  readonly cluster: Cluster;
  readonly #client: Workstation;
  /** The `reject` callbacks of pending calls, invoked if the simulation throws. */
  readonly #waiting = new Set<(error: unknown) => void>();
  #timers: { readonly at: number; readonly done: () => void }[] = [];
  #isScheduled = false;
  #commandCount = 0;

  constructor(
    { workers, etcdQuota, hasGuest = false }: Layout = { workers: 3 },
    seed = 1,
    options?: ClusterOptions,
  ) {
    this.cluster = new Cluster(
      {
        seed,
        masters: hasGuest ? 1 : 3,
        workers,
        cloud: !hasGuest,
        workload: "none",
        traffic: 0,
      },
      options,
    );
    this.cluster.boot();
    const { kernel } = this.cluster;
    if (etcdQuota !== undefined) this.#setQuota(etcdQuota);
    this.#client = new Workstation({ ip: kernel.network.host("master-1").ip, port: ADDRESSES.apiPort });
    kernel.external(() => kernel.network.host("workstation").start("record", this.#client.program));
    kernel.runUntil(kernel.now + SECOND);
  }

  request(spec: HttpRequestSpec): Promise<WorkstationResponse> {
    const sent = { ...spec, headers: headersOf(spec), body: jsonRoundTrip(spec.body) };
    return this.#until((done) =>
      this.cluster.kernel.external(() =>
        this.#client.submit(sent, (response) =>
          done({ ...response, body: jsonRoundTrip(serialized(response.body)) }),
        ),
      ),
    );
  }

  watch(
    path: string,
    onItem: (event: unknown) => void,
    onEnd: () => void,
    accept = "application/json",
  ): () => void {
    const { kernel } = this.cluster;
    const onResponse = (_response: WorkstationResponse, more: boolean): void => (more ? undefined : onEnd());
    let call: { cancel(): void } | undefined;
    kernel.external(
      () =>
        (call = this.#client.stream(
          { method: "GET", path, headers: { accept } },
          { onResponse, onItem, onEnd },
        )),
    );
    return () => kernel.external(() => call?.cancel());
  }

  kubectl(line: string, stdin?: string): Promise<ClientResult> {
    return this.#runShell(`kubectl ${line}${stdin === undefined ? "" : ` <<'END'\n${stdin}\nEND`}`);
  }

  async etcdctl(line: string): Promise<string> {
    return (await this.#runShell(`source etcd.env; etcdctl ${line}`)).stdout;
  }

  async onNode(line: string): Promise<string> {
    const { code, stdout, stderr } = await this.#runShell(`ssh worker-1 ${shellWord(line)}`);
    if (code !== 0) throw new Error(`"${line}" failed: ${stderr}`);
    return stdout;
  }

  wait(seconds: number): Promise<void> {
    const at = this.cluster.kernel.now + Math.round(seconds * SECOND);
    return this.#until((done) => void this.#timers.push({ at, done }));
  }

  now(): number {
    return this.cluster.kernel.now / SECOND;
  }

  power(host: string, on: boolean): void {
    if (this.cluster.kernel.network.host(host).powered !== on)
      this.#apply({ type: on ? "power-on" : "power-off", host });
  }

  killLeader(manager: Manager, holder: string): void {
    this.#apply({
      type: "crash-container",
      namespace: "kube-system",
      pod: `${manager}-${holder.split("_")[0]}`,
    });
  }

  freezeLeader(manager: Manager, holder: string): FrozenProcess {
    const [host = ""] = holder.split("_");
    const exited = this.cluster.kernel.network.host(host).processes.get(manager)?.exited;
    const freeze = (on: boolean): void =>
      this.#apply({ type: "fault", fault: "process-frozen", target: `${host}/${manager}`, on });
    freeze(true);
    return { resume: () => freeze(false), exitCode: () => exited?.value?.code };
  }

  #setQuota(bytes: number): void {
    const edit = `sed -i "s|- --data-dir|- --quota-backend-bytes=${bytes}\\n    &|"`;
    const line = `for n in 1 2 3; do ssh master-$n '${edit} /etc/kubernetes/manifests/etcd.yaml'; done`;
    this.#apply({ type: "shell", id: "quota", session: "quota", line, width: 200 });
    this.cluster.kernel.runUntil(this.cluster.kernel.now + 90 * SECOND);
  }

  #apply(command: Command): void {
    const applied = this.cluster.apply(command);
    if (!applied.ok) throw new Error(applied.error);
  }

  #runShell(line: string): Promise<ClientResult> {
    const id = `record-${++this.#commandCount}`;
    const printed = { out: "", err: "" };
    return this.#until((done) => {
      this.cluster.machines.terminals.listen(id, {
        output: (stream, text) => void (printed[stream] += text),
        edit: () => {},
        exit: (code) => done({ code, stdout: printed.out, stderr: printed.err }),
      });
      this.#apply({ type: "shell", id, session: id, line, width: 200 });
    });
  }

  #until<T>(begin: (done: (value: T) => void) => void): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#waiting.add(reject);
      this.#schedule();
      begin((value) => {
        this.#waiting.delete(reject);
        resolve(value);
      });
    });
  }

  #schedule(): void {
    if (this.#isScheduled || this.#waiting.size === 0) return;
    this.#isScheduled = true;
    setImmediate(() => {
      try {
        this.#advance();
      } catch (error) {
        for (const reject of this.#waiting) reject(error);
        this.#waiting.clear();
      }
      this.#isScheduled = false;
      this.#schedule();
    });
  }

  /** Advances virtual time until a pending call can continue. */
  #advance(): void {
    const { kernel } = this.cluster;
    const { size } = this.#waiting;
    const { length } = this.#timers;
    if (size === 0) return;
    const end = Math.min(kernel.now + MAX_WAIT, ...this.#timers.map(({ at }) => at));
    while ((kernel.nextTime() ?? end) < end) {
      kernel.step();
      if (this.#waiting.size !== size || this.#timers.length !== length) return;
    }
    kernel.runUntil(end);
    if (this.#timers.length === 0) throw new Error("The simulation does not answer.");
    for (const { at, done } of this.#timers) if (at <= end) done();
    this.#timers = this.#timers.filter(({ at }) => at > end);
  }
}
