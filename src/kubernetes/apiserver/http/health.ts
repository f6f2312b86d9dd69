/**
 * `/healthz`, `/livez`, `/readyz` (apiserver `pkg/server/healthz`, `pkg/server/options/etcd.go`). All three check
 * that etcd completes a linearizable read within 2 s.
 */
import type { ApiResponse } from "../../../shared/http/http";
import { Future } from "../../../machine/kernel/future";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import type { Server } from "../server";
import { reply, TEXT_HEADERS } from "./reply";

/** The etcd check's timeout. Upstream also caches the result for this long. */
const ETCD_TIMEOUT: Micros = 2 * SECOND;

/** Upstream's post-start hooks. Here they all complete together. */
const HOOKS = (
  "start-apiserver-admission-initializer generic-apiserver-start-informers priority-and-fairness-config-consumer " +
  "priority-and-fairness-filter storage-object-count-tracker-hook start-apiextensions-informers " +
  "start-apiextensions-controllers crd-informer-synced start-system-namespaces-controller " +
  "start-cluster-authentication-info-controller start-kube-apiserver-identity-lease-controller " +
  "start-legacy-token-tracking-controller start-service-ip-repair-controllers rbac/bootstrap-roles " +
  "scheduling/bootstrap-system-priority-classes priority-and-fairness-config-producer bootstrap-controller " +
  "start-kubernetes-service-cidr-controller aggregator-reload-proxy-client-cert start-kube-aggregator-informers " +
  "apiservice-status-local-available-controller apiservice-status-remote-available-controller " +
  "apiservice-registration-controller apiservice-discovery-controller kube-apiserver-autoregistration " +
  "autoregister-completion apiservice-openapi-controller apiservice-openapiv3-controller"
).split(" ");

const FINE = reply(200, "ok", TEXT_HEADERS);

interface Check {
  readonly name: string;
  run(): boolean | Task<boolean>;
}

export class Health {
  /** Set once the bootstrap objects exist. */
  bootstrapped = false;
  readonly #server: Server;
  #lastCheck: Micros = -ETCD_TIMEOUT;
  #etcd: Future<boolean> | undefined;
  /** Checks by endpoint (the first path segment). Each can also be requested by name. */
  readonly #checks: ReadonlyMap<string, readonly Check[]>;

  constructor(server: Server, lacksKms = false) {
    this.#server = server;
    const ping: Check = { name: "ping", run: () => true };
    const etcd: Check = { name: "etcd", run: () => this.#checkEtcd() };
    const kms: Check[] = lacksKms ? [{ name: "kms-providers", run: () => false }] : [];
    const log: Check = { name: "log", run: () => true };
    const started = HOOKS.map((hook): Check => ({
      name: `poststarthook/${hook}`,
      run: () => this.bootstrapped,
    }));
    const synced: Check = {
      name: "informer-sync",
      run: () => server.feed.synced.settled && !server.feed.decryptFailures.blocksReadiness,
    };
    const shutdown: Check = { name: "shutdown", run: () => true };
    this.#checks = new Map([
      ["livez", [ping, log, etcd, ...started]],
      ["healthz", [ping, log, etcd, ...kms, ...started]],
      [
        "readyz",
        [ping, log, etcd, { ...etcd, name: "etcd-readiness" }, ...kms, synced, ...started, shutdown],
      ],
    ]);
  }

  /** Serves a health path; undefined for any other path. */
  *handle(path: string, query: Readonly<Record<string, string>>): Task<ApiResponse | undefined> {
    const slash = path.indexOf("/", 1);
    const group = slash < 0 ? path.slice(1) : path.slice(1, slash);
    const all = this.#checks.get(group);
    if (all === undefined) return undefined;
    const checks = slash < 0 ? all : all.filter(({ name }) => name === path.slice(slash + 1));
    if (checks.length === 0) return undefined;
    const excluded = query["exclude"]?.split(",") ?? [];
    const failed: Check[] = [];
    // One etcd response satisfies both etcd checks. Without one, each waits its own 2 s.
    let hasEtcd = false;
    for (const check of checks) {
      if (excluded.includes(check.name)) continue;
      const outcome = check.run();
      if (!(typeof outcome === "boolean" ? outcome : (hasEtcd ||= yield* outcome))) failed.push(check);
    }
    if (failed.length === 0 && query["verbose"] === undefined) return FINE;
    const lines = checks.map((check) => {
      if (failed.includes(check)) return `[-]${check.name} failed: reason withheld\n`;
      return `[+]${check.name} ${excluded.includes(check.name) ? "excluded: " : ""}ok\n`;
    });
    const [status, verdict] = failed.length === 0 ? [200, "passed"] : [500, "failed"];
    return reply(status, `${lines.join("")}${group} check ${verdict}\n`, TEXT_HEADERS);
  }

  *#checkEtcd(): Task<boolean> {
    const { kernel, storage } = this.#server;
    if (this.#etcd !== undefined && kernel.now < this.#lastCheck + ETCD_TIMEOUT) return yield* this.#etcd;
    const outcome = new Future<boolean>(kernel);
    this.#etcd = outcome;
    this.#lastCheck = kernel.now;
    const { context } = kernel;
    const range = { key: "/registry/health", countOnly: true };
    const read = yield* storage.etcd.range(range, { timeout: ETCD_TIMEOUT, quiet: true });
    kernel.adopt(context);
    outcome.resolve(read.ok);
    return read.ok;
  }
}
