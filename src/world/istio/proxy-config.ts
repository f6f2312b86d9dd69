/** Computes the configuration that istiod sends to one proxy. */
import { bestHost, commonHost, covers } from "../envoy/hosts";
import type { PortTable } from "../envoy/table";
import type { Translation } from "../envoy/translate";
import { decodeBase64, objectKey, type Pod, type Secret, type Service } from "../kit/api";
import { endpointsOf, type Backends } from "../kit/endpoints";
import { policiesOf, ROOT, selects, type Policy, type Workload } from "./access";
import type { Config, Kind, Match } from "./kinds";
import { plainRoute, routeOf, type UpstreamCluster, type Route } from "./routes";

export const GATEWAY_NAME = "gateway.networking.k8s.io/gateway-name";

/** A pod's identity in the mesh. */
export interface Peer extends Workload {
  /** `reviews-v1` */
  readonly workload: string;
  readonly principal: string;
  readonly hasProxy: boolean;
}

export interface Listener extends PortTable {
  readonly entries: readonly Route[];
}

/** A Service port: routes for HTTP, or endpoints for other protocols. */
export interface Outbound {
  readonly entries: readonly Route[];
  readonly cluster: UpstreamCluster;
}

export interface ProxyConfig {
  readonly self: Peer;
  /** By address. */
  readonly peers: Readonly<Record<string, Peer>>;
  /** By `ip:port`. */
  readonly outbound: Readonly<Record<string, Outbound>>;
  /** Protocols of Service and pod ports, by `ip:port`. Others are detected from the first request. */
  readonly protocols: Readonly<Record<string, "http" | "tcp">>;
  /** Set for gateways only. */
  readonly listeners: readonly Listener[];
  readonly authentications: readonly Config<"PeerAuthentication">[];
  readonly policies: readonly Policy[];
  readonly logsRequests: boolean;
}

export interface MeshState extends Pick<Backends, "slices"> {
  readonly services: readonly Service[];
  readonly peers: ProxyConfig["peers"];
  /** Sorted oldest first. */
  readonly configs: { readonly [K in Kind]: readonly Config<K>[] };
  /** The translated Gateway API objects. */
  readonly found: Translation | undefined;
  readonly logsRequests: boolean;
  secret(key: string): Secret | undefined;
}

export function peerOf({ metadata, spec }: Pod): Peer {
  const { namespace, labels = {}, name, generateName } = metadata;
  const workload = generateName?.replace(`-${labels["pod-template-hash"]}-`, "").replace(/-$/, "") ?? name;
  const principal = `cluster.local/ns/${namespace}/sa/${spec.serviceAccountName}`;
  return {
    namespace,
    labels,
    workload,
    principal,
    hasProxy: labels["security.istio.io/tlsMode"] === "istio",
  };
}

/** Qualifies a short Service name with the referring object's namespace. */
export const fullName = (host: string, namespace: string): string =>
  host === "*" || host.includes(".") ? host : `${host}.${namespace}.svc.cluster.local`;

const hostOf = ({ metadata }: Service): string => fullName(metadata.name, metadata.namespace ?? "");
export const ipOf = (address: string): string => address.slice(0, address.lastIndexOf(":"));

/** Returns the exact matches for a host, or else the most specific wildcard matches. */
function bestHostMatch<T extends { readonly namespace: string }>(
  all: readonly T[],
  host: string,
  hostsOf: (one: T) => readonly string[],
): readonly T[] {
  const namesOf = (one: T): readonly string[] => hostsOf(one).map((name) => fullName(name, one.namespace));
  const best = bestHost(all.flatMap(namesOf), host);
  return best === undefined ? [] : all.filter((one) => namesOf(one).includes(best));
}

/** The endpoints of a Service port or subset. `addresses` is undefined if it does not exist. */
function clusterOf(world: MeshState, self: Peer, host: string, port: number, subset = ""): UpstreamCluster {
  const service = world.services.find((one) => hostOf(one) === host);
  const rules = world.configs.DestinationRule.filter((one) =>
    covers(fullName(one.spec.host ?? "", one.namespace), host),
  );
  const nearest =
    [self.namespace, service?.metadata.namespace, ROOT]
      .map((namespace) => rules.filter((one) => one.namespace === namespace))
      .find((some) => some.length > 0) ?? [];
  const near = bestHostMatch(nearest, host, ({ spec }) => [spec.host ?? ""]);
  const part = near.flatMap(({ spec }) => spec.subsets ?? []).find(({ name }) => name === subset);
  const { tls, loadBalancer } = { ...near[0]?.spec.trafficPolicy, ...part?.trafficPolicy };
  const isThere =
    service?.spec.ports?.some((one) => one.port === port) === true && (subset === "" || part !== undefined);
  const all = isThere ? endpointsOf(service, String(port), world.slices(objectKey(service))) : undefined;
  return {
    name: `outbound|${port}|${subset}|${host}`,
    weight: 1,
    addresses: all?.filter((one) =>
      selects(part?.labels, world.peers[ipOf(one)] ?? { namespace: "", labels: {} }),
    ),
    tls: tls?.mode,
    inTurn: loadBalancer?.simple === "ROUND_ROBIN",
  };
}

/** The scope of a route: `mesh` or a Gateway's `namespace/name`. */
interface Place {
  readonly gateway: string;
  readonly port: number;
  readonly host: string;
}

const isAt = ({ gateway }: Pick<Place, "gateway">, namespace: string, names: readonly string[]): boolean =>
  names.some((name) => gateway === name || gateway === `${namespace}/${name}`);

function routesOf(
  world: MeshState,
  self: Peer,
  { spec, namespace }: Config<"VirtualService">,
  place: Place,
): Route[] {
  const isMeant = ({
    port = place.port,
    gateways,
    sourceLabels,
    sourceNamespace = self.namespace,
  }: Match): boolean =>
    port === place.port &&
    (gateways === undefined || isAt(place, namespace, gateways)) &&
    sourceNamespace === self.namespace &&
    selects(sourceLabels, self);
  return (spec.http ?? []).flatMap((rule) => {
    const { route = [], match = [] } = rule;
    const targets = route.map(({ destination = {}, weight = 0 }): UpstreamCluster => {
      const host = fullName(destination.host ?? "", namespace);
      const [only, second] = world.services.find((one) => hostOf(one) === host)?.spec.ports ?? [];
      const port = destination.port?.number ?? (second === undefined ? only?.port : undefined) ?? place.port;
      return {
        ...clusterOf(world, self, host, port, destination.subset),
        weight: route.length === 1 ? 1 : weight,
      };
    });
    return (match.length === 0 ? [{}] : match)
      .filter(isMeant)
      .map((one) => routeOf(place.host, rule, one, targets));
  });
}

function protocolOf({
  name = "",
  appProtocol = name,
}: {
  name?: string;
  appProtocol?: string;
}): "http" | "tcp" | undefined {
  if (/^(?:http2?|grpc)(?:-|$)/i.test(appProtocol)) return "http";
  return /^(?:tcp|tls|https|mongo|mysql|redis)(?:-|$)/i.test(appProtocol) ? "tcp" : undefined;
}

/** Builds a proxy's outbound configuration for Services. */
function outboundOf(world: MeshState, self: Peer): Pick<ProxyConfig, "outbound" | "protocols"> {
  const outbound: Record<string, Outbound> = {};
  const protocols: Record<string, "http" | "tcp"> = {};
  const gateway = "mesh";
  const ofMesh = world.configs.VirtualService.filter((one) =>
    isAt({ gateway }, one.namespace, one.spec.gateways ?? [gateway]),
  );
  for (const service of world.services) {
    const host = hostOf(service);
    const { clusterIP, ports = [] } = service.spec;
    const [virtual] = bestHostMatch(
      ofMesh,
      host,
      ({ spec }) => spec.hosts?.filter((one) => one !== "*") ?? [],
    );
    for (const one of clusterIP === undefined ? [] : ports) {
      if (one.protocol === "UDP") continue;
      const { port } = one;
      const cluster = clusterOf(world, self, host, port);
      const own = virtual === undefined ? [] : routesOf(world, self, virtual, { gateway, port, host: "*" });
      const entries = world.found?.ofServices.get(`${objectKey(service)}:${port}`) ?? own;
      const to = (pods: UpstreamCluster): Outbound => ({
        cluster: pods,
        entries: entries.length > 0 ? entries : [plainRoute(pods, "default")],
      });
      const { addresses = [] } = cluster;
      if (clusterIP === "None")
        for (const address of addresses) outbound[address] = to({ ...cluster, addresses: [address] });
      else outbound[`${clusterIP}:${port}`] = to(cluster);
      const protocol = protocolOf(one);
      if (protocol !== undefined)
        for (const address of [`${clusterIP}:${port}`, ...addresses]) protocols[address] = protocol;
    }
  }
  return { outbound, protocols };
}

/** The listeners that Istio Gateways define on a proxy. Service ports are mapped to their target ports. */
function listenersOf(world: MeshState, self: Peer): readonly Listener[] {
  const isOwn = ({ metadata, spec }: Service): boolean =>
    metadata.namespace === self.namespace && spec.selector !== undefined && selects(spec.selector, self);
  const fronts = world.services.filter(isOwn).flatMap(({ spec }) => spec.ports ?? []);
  const listeners = new Map<number, Listener>();
  for (const { name, namespace, spec } of world.configs.Gateway.filter((one) =>
    selects(one.spec.selector, self),
  ))
    for (const { port: { number: port = 0, protocol = "" } = {}, hosts = [], tls } of spec.servers ?? []) {
      const gateway = `${namespace}/${name}`;
      const names = hosts.map((host) => host.replace(/^.*\//, ""));
      const isLetIn = (host: string, from: string): boolean =>
        !host.includes("/") || ["*", from, from === namespace && "."].includes(host.split("/")[0] ?? "");
      const routes = world.configs.VirtualService.filter((one) =>
        isAt({ gateway }, one.namespace, one.spec.gateways ?? []),
      ).flatMap((virtual) =>
        hosts
          .flatMap((host, i) =>
            isLetIn(host, virtual.namespace)
              ? (virtual.spec.hosts ?? []).flatMap(
                  (one) => commonHost(names[i], fullName(one, virtual.namespace)) ?? [],
                )
              : [],
          )
          .flatMap((host) => routesOf(world, self, virtual, { gateway, port, host })),
      );
      const isSecure = protocol.toUpperCase() === "HTTPS";
      const sent = names.map((host) => routeOf(host, { redirect: { scheme: "https" } }, {}, []));
      const text = decodeBase64(
        world.secret(`${self.namespace}/${tls?.credentialName}`)?.data?.["tls.crt"] ?? "",
      );
      if (isSecure && !text) continue;
      const inside = Number(fronts.find((one) => one.port === port)?.targetPort) || port;
      const { entries = [], certificates = [] } = listeners.get(inside) ?? {};
      listeners.set(inside, {
        port: inside,
        entries: [...entries, ...(tls?.httpsRedirect === true && !isSecure ? sent : routes)],
        certificates:
          isSecure && text ? [...certificates, ...names.map((host) => ({ host, text }))] : undefined,
      });
    }
  return [...listeners.values()];
}

export function proxyConfigFor(world: MeshState, self: Peer, isGateway: boolean): ProxyConfig {
  const { peers, configs, found, logsRequests } = world;
  const managed = found?.tables.get(`${self.namespace}/${self.labels[GATEWAY_NAME]}`);
  return {
    self,
    peers,
    ...(isGateway ? { outbound: {}, protocols: {} } : outboundOf(world, self)),
    listeners: isGateway ? (managed ?? listenersOf(world, self)) : [],
    authentications: configs.PeerAuthentication,
    policies: policiesOf(configs.AuthorizationPolicy, self),
    logsRequests,
  };
}
