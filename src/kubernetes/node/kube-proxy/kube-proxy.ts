import { compareText } from "../../../shared/text/compare";
import { endpointSlices, serviceOfSlice } from "../../api/kinds/endpoint-slice";
import { services } from "../../api/kinds/service";
import { klogS } from "../../api/klog";
import { objectKey } from "../../api/objects/meta";
import { PORTS } from "../../../shared/kubernetes/ports";
import type { ApiRequest } from "../../../shared/http/http";
import type { EndpointSlice, Service } from "../../api/types";
import { versionOf } from "../../../shared/kubernetes/version";
import { EventRecorder, nodeRef } from "../../client/event-recorder";
import { Informer } from "../../client/informer";
import { RestClient } from "../../client/rest-client";
import type { WatchChange } from "../../client/sync-round";
import { introspectionOf } from "../../client/introspection";
import type { Exchange } from "../../../machine/kernel/connection";
import { Future } from "../../../machine/kernel/future";
import type { Process, Program } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import { HealthPorts } from "./health-ports";
import { RuleTable } from "./rule-table";
import { servicePorts } from "./service-ports";
import { RulesRound } from "./rounds";
import { countUsable } from "./endpoints";
import { openLoop, type LoopRun } from "../../client/loop-log";

/** pkg/proxy/apis/config/v1alpha1/defaults.go: MinSyncPeriod. The full sync each 30 s would change nothing here. */
const MIN_SYNC: Micros = 1 * SECOND;
/** Sync duration: a base time, plus a cost per changed Service. */
const SYNC_TIME: readonly [Micros, Micros] = [8 * MS, 40 * MS];
const SYNC_TIME_PER_SERVICE: Micros = 200;

const HEADLESS = "service.kubernetes.io/headless";
const PROXY_NAME = "service.kubernetes.io/service-proxy-name";

const IDENTITY = { commonName: "system:kube-proxy", organizations: [] };

export interface KubeProxyOptions {
  readonly apiServer: { readonly ip: string; readonly port: number };
  /** The pod address range. */
  readonly clusterCidr?: string;
  /** Returns the current bearer token. Without it, a client certificate is used. */
  readonly token?: () => string | undefined;
  /** The reported proxy mode; default iptables. Does not affect the rules. */
  readonly mode?: string;
  /** Defaults to the host name. */
  readonly nodeName?: string;
}

/** kube-proxy's observable state (`process.view`). */
export interface KubeProxyView {
  /** Services that have rules on this node. */
  readonly services: number;
  /** Syncs so far, and when the last one ended. */
  readonly syncs: number;
  readonly lastSync: Micros;
}

/**
 * Programs the host's packet rules from Services and EndpointSlices. The rules outlive the process, and a new process
 * replaces them after its initial sync.
 */
export function kubeProxyProgram(options: KubeProxyOptions): Program {
  return function* main(process) {
    process.cpuMilli = 5;
    process.memoryBytes = 40 * 1024 * 1024;
    yield* new KubeProxy(process, options).run();
  };
}

class KubeProxy implements KubeProxyView {
  services = 0;
  syncs = 0;
  lastSync: Micros = 0;
  readonly #process: Process;
  readonly #table: RuleTable;
  readonly #checks: HealthPorts;
  readonly #services: Informer<Service>;
  readonly #slices: Informer<EndpointSlice>;
  /** Keys of changed Services, with the watch event if rounds are being recorded. */
  readonly #dirty = new Map<string, WatchChange | undefined>();
  readonly #mode: string;
  #loop: LoopRun | undefined;
  #syncing = false;
  #ready = false;
  #installed = false;

  constructor(process: Process, options: KubeProxyOptions) {
    this.#process = process;
    this.#mode = options.mode ?? "iptables";
    const nodeName = options.nodeName ?? process.host.name;
    this.#table = new RuleTable(process.host, nodeName, options.clusterCidr);
    this.#table.writer = process;
    this.#checks = new HealthPorts(process);
    const { ip, port } = options.apiServer;
    const { token } = options;
    const who = token === undefined ? { identity: IDENTITY } : { token };
    const userAgent = `kube-proxy/${versionOf(process)}`;
    const client = new RestClient(process, { ip, port, ...who, userAgent, qps: 5, burst: 10 });
    const labelSelector = `!${HEADLESS},!${PROXY_NAME}`;
    this.#services = new Informer<Service>(client, services, { labelSelector });
    this.#slices = new Informer<EndpointSlice>(client, endpointSlices, { labelSelector });
    this.#slices.index("service", serviceOfSlice);
    new EventRecorder(client.sibling({}), "kube-proxy").event(nodeRef(nodeName), "Normal", "Starting", "");
    process.view = this satisfies KubeProxyView;
  }

  *run(): Task {
    const process = this.#process;
    klogS(process, "I", "server_linux.go:97", `Using ${this.#mode} Proxier`);
    klogS(process, "I", "server.go:529", "Version info", { version: versionOf(process) });
    const touch = (service: Service): void => this.#touch(objectKey(service));
    this.#services.addHandler({ onAdd: touch, onUpdate: (_old, service) => touch(service), onDelete: touch });
    const touchSlice = (slice: EndpointSlice): void => {
      const key = serviceOfSlice(slice);
      if (key !== undefined) this.#touch(key);
    };
    this.#slices.addHandler({
      onAdd: touchSlice,
      onUpdate: (_old, slice) => touchSlice(slice),
      onDelete: touchSlice,
    });
    process.listen(PORTS.proxyHealth.port, (exchange) =>
      exchange.respond({ status: this.#installed ? 200 : 503, headers: {}, body: "" }),
    );
    process.listen(PORTS.proxyMetrics.port, serveStatus(this.#mode));
    this.#services.start(process);
    this.#slices.start(process);
    yield* this.#services.synced;
    klogS(process, "I", "shared_informer.go:356", "Caches are synced", { controller: "service config" });
    yield* this.#slices.synced;
    klogS(process, "I", "shared_informer.go:356", "Caches are synced", {
      controller: "endpoint slice config",
    });
    this.#ready = true;
    this.#loop = openLoop(process, `kube-proxy/${process.host.name}`);
    for (const key of this.#dirty.keys()) this.#reportLoop(key);
    this.#schedule();
    yield* new Future<void>(process.kernel);
  }

  #touch(key: string): void {
    this.#dirty.set(key, introspectionOf(this.#process)?.change);
    this.#reportLoop(key);
    if (this.#ready) this.#schedule();
  }

  /** Reports to the loop log. Until the first sync, the host's rules are those of the previous process. */
  #reportLoop(key: string): void {
    this.#loop?.report(key, {
      desired: countUsable(this.#slices.byIndex("service", key)),
      observed: RuleTable.of(this.#process.host)?.portsOf(key)[0]?.cluster.length ?? 0,
      state: "working",
    });
  }

  #schedule(): void {
    if (this.#syncing) return;
    this.#syncing = true;
    this.#process.spawn("sync", this.#sync());
  }

  *#sync(): Task {
    const rng = this.#process.kernel.rng(`kube-proxy/${this.#process.host.name}`);
    while (this.#dirty.size > 0 || !this.#installed) {
      const wait = this.syncs === 0 ? 0 : this.lastSync + MIN_SYNC - this.#process.now;
      if (wait > 0) yield wait;
      yield rng.between(SYNC_TIME[0], SYNC_TIME[1]) + this.#dirty.size * SYNC_TIME_PER_SERVICE;
      this.#write();
      this.syncs++;
      this.lastSync = this.#process.now;
    }
    this.#syncing = false;
  }

  #write(): void {
    const changed: { service: string; endpoints: number }[] = [];
    const { rounds } = this.#process.kernel;
    for (const [key, change] of this.#dirty) {
      const service = this.#services.get(key);
      const ports = service === undefined ? NO_PORTS : servicePorts(service, this.#slicesOf(key));
      this.#checks.update(key, service, Math.max(0, ...ports.map((port) => this.#table.readyHere(port))));
      const count = ports[0]?.cluster.length ?? 0;
      this.#loop?.report(key, service && { desired: count, observed: count, state: "settled" });
      const before = this.#table.portsOf(key);
      if (!this.#table.program(key, ports)) continue;
      rounds?.end(
        rounds.keep(Object.assign(new RulesRound(this.#process, "", key), { change, before, ports })),
      );
      changed.push({ service: key, endpoints: count });
    }
    this.#dirty.clear();
    if (!this.#installed) {
      this.#installed = true;
      this.#table.install();
      const values = { ipFamily: "IPv4", services: changed.length };
      klogS(this.#process, "I", "proxier.go:823", "SyncProxyRules complete", values);
    }
    this.services = [...this.#table.services].length;
    if (changed.length === 0) return;
    this.#process.fact("rules", `nodes/${this.#process.host.name}`, { changed });
  }

  /** Returns a Service's slices sorted by name, so that all nodes compute the same rules. */
  #slicesOf(key: string): EndpointSlice[] {
    const slices = this.#slices.byIndex("service", key);
    return slices.length < 2 ? slices : slices.sort((a, b) => compareText(a.metadata.name, b.metadata.name));
  }
}

const NO_PORTS = [] as const;

/** Serves `/healthz` and `/proxyMode`. */
const serveStatus =
  (mode: string) =>
  (exchange: Exchange): void => {
    const body = { "/healthz": "ok", "/proxyMode": mode }[(exchange.request as ApiRequest).path];
    const found = { status: 200, headers: {}, body };
    exchange.respond(body === undefined ? { ...found, status: 404, body: "404 page not found\n" } : found);
  };
