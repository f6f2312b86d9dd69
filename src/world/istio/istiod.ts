/** istiod: watches the API, configures each proxy and creates Gateway proxies. */
import { GatewayController } from "../envoy/controller";
import type { GatewayImplementation } from "../envoy/implementations";
import type { Translation } from "../envoy/translate";
import {
  configMaps,
  customResourceDefinitions,
  endpointSlices,
  gatewayClasses,
  GROUP,
  pods,
  secrets,
  services,
  type ApiObject,
  type ResourceDefinition,
} from "../kit/api";
import { InformerFactory, isAlreadyExists, type Informer, type RestClient } from "../kit/client";
import { definitionOf } from "../kit/custom-kinds";
import { backendsFrom } from "../kit/endpoints";
import { MS, SECOND, Signal, type Exchange, type Task } from "../kit/kernel";
import { compareText, textIn } from "../kit/shared";
import { ROOT } from "./access";
import { read, type Config, type Kind } from "./kinds";
import { GATEWAY_NAME, proxyConfigFor, peerOf, type MeshState } from "./proxy-config";
import { READY, SCRAPE_ANNOTATIONS, XDS_PORT } from "./sidecar";

/** Debounce delay for batching changes. */
const PAUSE = 100 * MS;
const MANAGED = "gateway.istio.io/managed";

/** Istio's Gateway API implementation. */
const makerOf = (image: string): GatewayImplementation => ({
  controllerName: "istio.io/gateway-controller",
  title: "istiod",
  service: "istiod",
  container: "istio-proxy",
  image,
  nameOf: ({ metadata, spec }) => `${metadata.name}-${spec.gatewayClassName}`,
  placeOf: ({ metadata }) => metadata.namespace ?? "",
  labelsOf: ({ metadata }) => ({
    [MANAGED]: "istio.io-gateway-controller",
    [GATEWAY_NAME]: metadata.name,
    "sidecar.istio.io/inject": "false",
  }),
  ownerOf: ({ metadata: { namespace, labels = {} } }) =>
    labels[MANAGED] && `${namespace}/${labels[GATEWAY_NAME]}`,
  ownOf: ({ metadata, spec }) => ({
    annotations: SCRAPE_ANNOTATIONS,
    container: {
      args: ["proxy", "router"],
      ports: [{ name: "status-port", containerPort: READY.httpGet.port }],
      readinessProbe: { ...READY, periodSeconds: 2 },
      resources: { requests: { cpu: "100m", memory: "128Mi" } },
    },
    service: {
      type: metadata.annotations?.["networking.istio.io/service-type"] ?? "LoadBalancer",
      ports: [{ name: "status-port", port: READY.httpGet.port }, ...spec.listeners]
        .filter((one, i, all) => all.findIndex(({ port }) => port === one.port) === i)
        .map(({ name, port }) => ({ name, port })),
    },
  }),
  words: {
    "class Accepted": "Handled by Istio controller",
    "gateway Accepted": "Resource accepted",
    "gateway Programmed": "Resource programmed",
    "listener Accepted": "No errors found",
    "listener Programmed": "No errors found",
    "listener ResolvedRefs": "No errors found",
    "route Accepted": "Route was valid",
    "route ResolvedRefs": "All references resolved",
  },
});

export class Istiod {
  readonly #client: RestClient;
  readonly #informers: InformerFactory;
  readonly #changed: Signal;
  /** Subscribed proxies, with the configuration last sent to each. */
  readonly #proxies = new Map<Exchange, string>();
  #found: Translation | undefined;

  constructor(client: RestClient) {
    this.#client = client;
    this.#informers = new InformerFactory(client);
    this.#changed = new Signal(client.process.kernel);
  }

  /** @param image the proxy image */
  *run(image: string): Task {
    const { process } = this.#client;
    // The first read starts all watches.
    this.#world();
    process.spawn("gateways", this.#makeGateways(image));
    yield* this.#informers.waitForSync();
    process.listen(XDS_PORT, (exchange) => {
      exchange.begin({ status: 200, headers: {}, body: undefined });
      this.#proxies.set(exchange, "");
      this.#changed.notify();
    });
    for (;;) {
      yield* this.#changed.wait();
      yield PAUSE;
      if (this.#proxies.size > 0) this.#pushConfig(this.#world());
    }
  }

  #watched<T extends ApiObject>(def: ResourceDefinition<T>, namespace = ""): Informer<T> {
    const informer = this.#informers.informer(def, { namespace });
    if (informer.started) return informer;
    const touch = (): void => this.#changed.notify();
    informer.addHandler({ onAdd: touch, onUpdate: touch, onDelete: touch });
    informer.start(this.#client.process);
    return informer;
  }

  #configs<K extends Kind>(kind: K, group: string, resource: string): readonly Config<K>[] {
    const age = ({ metadata }: ApiObject): string => `${metadata.creationTimestamp} ${metadata.name}`;
    // Before 1.22 there was no v1.
    return this.#watched(definitionOf(`${group}.istio.io/v1beta1`, kind, resource, true))
      .list()
      .toSorted((a, b) => compareText(age(a), age(b)))
      .map((one) => read(kind, one))
      .filter(({ problems }) => problems.length === 0);
  }

  #world(): MeshState {
    const running = this.#watched(pods)
      .list()
      .filter(
        ({ spec, status }) =>
          spec.hostNetwork !== true && status.phase !== "Succeeded" && status.phase !== "Failed",
      );
    const known = this.#watched(secrets);
    return {
      ...backendsFrom(this.#watched(services), this.#watched(endpointSlices)),
      services: this.#watched(services).list(),
      peers: Object.fromEntries(
        running.flatMap((pod) => (pod.status.podIP ? [[pod.status.podIP, peerOf(pod)]] : [])),
      ),
      configs: {
        VirtualService: this.#configs("VirtualService", "networking", "virtualservices"),
        DestinationRule: this.#configs("DestinationRule", "networking", "destinationrules"),
        Gateway: this.#configs("Gateway", "networking", "gateways"),
        PeerAuthentication: this.#configs("PeerAuthentication", "security", "peerauthentications"),
        AuthorizationPolicy: this.#configs("AuthorizationPolicy", "security", "authorizationpolicies"),
      },
      found: this.#found,
      logsRequests: /^accessLogFile: "?\/dev\/stdout/m.test(
        this.#watched(configMaps, ROOT).get(`${ROOT}/istio`)?.data?.["mesh"] ?? "",
      ),
      secret: (key) => known.get(key),
    };
  }

  #pushConfig(world: MeshState): void {
    for (const [exchange, before] of this.#proxies) {
      if (!exchange.open) this.#proxies.delete(exchange);
      const pod = this.#watched(pods).get(textIn(exchange.request, "pod"));
      if (pod === undefined || !exchange.open) continue;
      const orders = proxyConfigFor(world, peerOf(pod), textIn(exchange.request, "role") === "router");
      const text = JSON.stringify(orders);
      if (text !== before) exchange.push(orders);
      this.#proxies.set(exchange, text);
    }
  }

  /** Runs the Gateway controller once the Gateway API CRDs are installed. */
  *#makeGateways(image: string): Task {
    const client = this.#client;
    const kinds = this.#watched(customResourceDefinitions);
    while (kinds.get(`httproutes.${GROUP}`) === undefined) yield* this.#changed.wait();
    const maker = makerOf(image);
    const { apiVersion, kind } = gatewayClasses;
    const own = {
      apiVersion,
      kind,
      metadata: { name: "istio" },
      spec: { controllerName: maker.controllerName },
    };
    for (let isMade = false; !isMade;) {
      yield SECOND;
      const made = yield* client.create(gatewayClasses, undefined, own);
      isMade = made.ok || isAlreadyExists(made.error);
    }
    yield* new GatewayController(client, maker, ROOT, undefined, (found) => {
      this.#found = found;
      this.#changed.notify();
    }).run();
  }
}
