/** A GatewayClass controller: creates and configures a proxy for each Gateway of its classes. */
import { plain } from "../kit/responses";
import {
  endpointSlices,
  gatewayClasses,
  gateways,
  grpcRoutes,
  httpRoutes,
  klog,
  namespaces,
  referenceGrants,
  secrets,
  services,
  type Gateway,
  type Service,
} from "../kit/api";
import { InformerFactory, type RestClient } from "../kit/client";
import { backendsFrom, endpointsOf } from "../kit/endpoints";
import { behaviorWith } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { MS, SECOND, Signal, type Exchange, type Process, type Task } from "../kit/kernel";
import { podClient } from "../kit/pod-client";
import { behave, type Executable } from "../kit/runtime";
import { compareText } from "../kit/shared";
import { asHttpRoute } from "./grpc";
import { provide, remove, XDS_PORT } from "./infrastructure";
import type { GatewayImplementation } from "./implementations";
import { writeClassStatus, writeGatewayStatus, writeRouteStatus } from "./status";
import type { PortTable } from "./table";
import { translate, type RouteResult, type Translation } from "./translate";

/** Debounce delay for batching changes. */
const PAUSE = 200 * MS;
const AGAIN = 5 * SECOND;

/** Creates the controller's main program for an implementation. */
export const gatewayMaker = (maker: GatewayImplementation): Executable =>
  function* (call) {
    const { process, variables, context } = call;
    const client = podClient(call, maker.service);
    if (client === undefined) {
      call.err("failed to get Kubernetes config: unable to load in-cluster configuration\n");
      return 1;
    }
    const namespace = variables.get("ENVOY_GATEWAY_NAMESPACE") ?? context.sandbox.namespace;
    const front = call.words.includes("static-mode") ? (flagOf(call.words, "service") ?? "") : undefined;
    const controller = new GatewayController(client, maker, namespace, front);
    klog(process, "I", "server.go:55", `starting ${maker.title}`);
    process.spawn("controller", controller.run());
    const serving = {
      ports: [8081],
      latency: [200, 1 * MS],
      cpuPerRequest: 100,
      handleRequest: () => plain("ok"),
    } as const;
    return yield* behave(behaviorWith({ serving, startup: 300 * MS, memoryBytes: 60 * 1024 * 1024 }), call);
  };

export class GatewayController {
  readonly #client: RestClient;
  readonly #maker: GatewayImplementation;
  readonly #process: Process;
  readonly #namespace: string;
  /** The Service of the in-pod proxy. NGINX Gateway Fabric 1.x has only this proxy, which serves the oldest Gateway. */
  readonly #front: string | undefined;
  readonly #informers: InformerFactory;
  readonly #changed: Signal;
  /** Subscribed proxies, by Gateway. */
  readonly #proxies = new Map<string, Set<Exchange>>();
  #tables: Translation["tables"] = new Map();
  #lastSent = new Map<string, string>();

  /** In a mesh, receives each translation and configures the proxies itself. */
  readonly #mesh: ((found: Translation) => void) | undefined;

  constructor(
    client: RestClient,
    maker: GatewayImplementation,
    namespace: string,
    front: string | undefined,
    mesh?: (found: Translation) => void,
  ) {
    this.#mesh = mesh;
    this.#front = front;
    this.#client = client;
    this.#maker = maker;
    this.#process = client.process;
    this.#namespace = namespace;
    this.#informers = new InformerFactory(client);
    this.#changed = new Signal(client.process.kernel);
  }

  *run(): Task {
    const process = this.#process;
    const all = this.#informers;
    const touch = (): void => this.#changed.notify();
    const handler = { onAdd: touch, onUpdate: touch, onDelete: touch };
    for (const def of [gatewayClasses, gateways, grpcRoutes, httpRoutes, referenceGrants] as const)
      all.informer(def as typeof gateways).addHandler(handler);
    for (const def of [services, endpointSlices, namespaces, secrets] as const)
      all.informer(def as typeof services).addHandler(handler);
    all.start(process);
    if (this.#mesh === undefined) process.listen(XDS_PORT, (exchange) => this.#subscribe(exchange));
    yield* all.waitForSync();
    for (;;) {
      const next = this.#changed.wait();
      // Retry failed writes even if nothing changes.
      const isDone = yield* this.#reconcile();
      yield isDone ? PAUSE : AGAIN;
      if (isDone) yield* next;
    }
  }

  /** Streams a Gateway's route tables and their updates to a proxy. */
  #subscribe(exchange: Exchange): void {
    const { gateway } = exchange.request as { readonly gateway: string };
    const known = this.#proxies.get(gateway) ?? new Set();
    this.#proxies.set(gateway, known.add(exchange));
    exchange.begin({ status: 200, headers: {}, body: undefined });
    const table = this.#tables.get(gateway);
    if (table !== undefined) exchange.push(table);
  }

  /** @returns whether all writes succeeded */
  *#reconcile(): Task<boolean> {
    let isDone = true;
    const client = this.#client;
    const maker = this.#maker;
    const { controllerName } = maker;
    const all = this.#informers;
    const classes = all.informer(gatewayClasses).list();
    const ours = new Set<string>();
    for (const one of classes) {
      if (one.spec.controllerName !== controllerName) continue;
      ours.add(one.metadata.name);
      isDone = (yield* writeClassStatus(client, maker, one)) && isDone;
    }
    const wanted = all
      .informer(gateways)
      .list()
      .filter(({ spec }) => ours.has(spec.gatewayClassName));
    const front = this.#front;
    const age = ({ metadata }: Gateway): string => metadata.creationTimestamp ?? "";
    const mine =
      front === undefined ? wanted : wanted.toSorted((a, b) => compareText(age(a), age(b))).slice(0, 1);
    const routes = all.informer(httpRoutes).list();
    const calls = all.informer(grpcRoutes).list();
    const backends = backendsFrom(all.informer(services), all.informer(endpointSlices));
    const found = translate({
      ...backends,
      gateways: mine,
      isMesh: this.#mesh !== undefined,
      routes: [...routes, ...calls.map(asHttpRoute)],
      grants: all.informer(referenceGrants).list(),
      namespace: (name) => all.informer(namespaces).get(name),
      secret: (key) => all.informer(secrets).get(key),
    });
    this.#mesh?.(found);
    this.#pushTables(front === undefined ? found.tables : new Map([["", [...found.tables.values()].flat()]]));
    const proxies = new Map<string, Service>();
    for (const service of all.informer(services).list()) {
      const owner = maker.ownerOf(service);
      if (owner !== undefined) proxies.set(owner, service);
    }
    for (const gateway of mine) {
      const key = `${gateway.metadata.namespace}/${gateway.metadata.name}`;
      const service =
        front === undefined ? proxies.get(key) : all.informer(services).get(`${this.#namespace}/${front}`);
      proxies.delete(key);
      if (front === undefined)
        isDone = (yield* provide(client, maker, gateway, this.#namespace, service)) && isDone;
      const ready = service === undefined ? 0 : this.#ready(service);
      const listeners = found.listeners.get(key) ?? [];
      isDone = (yield* writeGatewayStatus(client, maker, gateway, listeners, service, ready)) && isDone;
    }
    for (const left of proxies.values()) isDone = (yield* remove(client, maker, left)) && isDone;
    const resultsOf = ({ metadata }: { readonly metadata: object }): readonly RouteResult[] =>
      found.routes.filter(({ route }) => route.metadata === metadata);
    for (const route of routes)
      isDone = (yield* writeRouteStatus(client, httpRoutes, maker, route, resultsOf(route))) && isDone;
    for (const route of calls)
      isDone = (yield* writeRouteStatus(client, grpcRoutes, maker, route, resultsOf(route))) && isDone;
    return isDone;
  }

  /** The number of ready proxies for a Gateway. */
  #ready(service: Service): number {
    const { namespace, name } = service.metadata;
    const all = this.#informers;
    const { slices } = backendsFrom(all.informer(services), all.informer(endpointSlices));
    const port = String(service.spec.ports?.[0]?.port);
    return endpointsOf(service, port, slices(`${namespace}/${name}`))?.length ?? 0;
  }

  #pushTables(tables: Translation["tables"]): void {
    this.#tables = tables;
    const sent = new Map<string, string>();
    for (const [key, table] of tables) {
      const text = JSON.stringify(table);
      sent.set(key, text);
      if (this.#lastSent.get(key) !== text) this.#push(key, table);
    }
    this.#lastSent = sent;
  }

  #push(gateway: string, table: readonly PortTable[]): void {
    const known = this.#proxies.get(gateway);
    for (const exchange of known ?? [])
      if (exchange.open) exchange.push(table);
      else known?.delete(exchange);
  }
}
