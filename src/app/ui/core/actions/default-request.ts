/** Suggests the source and URL of a traced request. */
import { namespacedKey } from "../../../../shared/kubernetes/namespaced-name";
import type { TraceRequest } from "../../../../shared/contracts/request-trace";
import { isInSystemNamespace } from "../../../../shared/kubernetes/system-namespace";
import { firstPart } from "../../../../shared/text/path";
import type { PodView, Scene, ServiceView } from "../../../worker/protocol/protocol";
import type { Entity } from "../navigation/entity-mark";
import { userServices } from "../scene/user-services";

export interface UrlSuggestion {
  readonly url: string;
  readonly target: ServiceView;
  /** The Service type that provides this address, or `Ingress` or `Gateway`. */
  readonly via: string;
}

/** Well-known ports of DNS, databases and message brokers, for which only a connection is opened. */
const TCP_PORTS: ReadonlySet<string> = new Set([
  "53",
  "1433",
  "3306",
  "4222",
  "5432",
  "5672",
  "6379",
  "9092",
  "11211",
  "27017",
]);

/** @param servicePort decides the scheme */
function urlOf(host: string, port: string, servicePort = port, path = "/"): string {
  if (TCP_PORTS.has(servicePort)) return `tcp://${host}:${port}`;
  const [scheme, defaultPort] = servicePort === "443" ? ["https", "443"] : ["http", "80"];
  return `${scheme}://${host}${port === defaultPort ? "" : `:${port}`}${path}`;
}

const externalAddress = ({ external }: ServiceView): string | undefined =>
  external.find((address) => address !== "pending");

function ingressUrls(target: ServiceView): readonly UrlSuggestion[] {
  const { sites = [], ports, selector, type } = target;
  const port = ports.split(",")[0] || "80";
  const [listenerHost = "*"] = type === "Gateway" ? selector.split(",") : [];
  const defaultHost = listenerHost === "*" ? externalAddress(target) : listenerHost;
  return [...new Set(sites.length > 0 ? sites : ["/"])].flatMap((site) => {
    const host = (firstPart(site) || defaultHost)?.replace("*", "www");
    // A path may continue as a regular expression.
    const path = /\/[^(*[]*/.exec(site)?.[0];
    return host ? { url: urlOf(host, port, port, path), target, via: type } : [];
  });
}

function urlsOf(scene: Scene, target: ServiceView, from: string): readonly UrlSuggestion[] {
  const isPod = from.includes("/");
  if (target.backends) return from === "users" ? ingressUrls(target) : [];
  const { name, namespace, type, clusterIP } = target;
  const isHeadless = clusterIP === "None";
  const nodes = Object.values(scene.hosts).filter(({ node, powered }) => node && powered);
  const node = nodes.find(({ kind }) => kind === "worker") ?? nodes[0];
  return [...(target.ports || "80/TCP").matchAll(/(\d+)(?::(\d+))?\/TCP/g)].flatMap(
    ([, port = "", nodePort]) => {
      const at = (via: string, host: string | undefined, hostPort = port): UrlSuggestion[] =>
        host ? [{ url: urlOf(host, hostPort, port), target, via }] : [];
      const dnsName = firstPart(from) === namespace ? name : `${name}.${namespace}`;
      if (type === "ExternalName" || isHeadless)
        return isPod
          ? at(isHeadless ? "headless" : type, dnsName, target.targetPorts?.[port]?.toString())
          : [];
      if (isPod) return at("ClusterIP", dnsName);
      return [
        ...(scene.hosts[from]?.node ? at("ClusterIP", clusterIP) : []),
        ...at(type, externalAddress(target)),
        ...(nodePort ? at("NodePort", node?.ip, nodePort) : []),
      ];
    },
  );
}

/** The URLs at which a source can call the user's Services, Ingresses and Gateways. */
export const suggestUrls = (scene: Scene, from: string): readonly UrlSuggestion[] =>
  [
    ...userServices(scene.services),
    ...Object.values(scene.services).filter(({ backends }) => backends),
  ].flatMap((target) => urlsOf(scene, target, from));

/** The user's pods that can send a request. */
export const clientPods = ({ pods }: Scene): readonly PodView[] =>
  Object.values(pods).filter(
    (pod) => pod.ip !== "" && !isInSystemNamespace(pod) && pod.containers.some(({ alive }) => alive),
  );

/** Prefers a pod in the Service's namespace, and among those one that is not its backend. */
function clientOf(scene: Scene, { namespace, pods = [] }: ServiceView): string | undefined {
  const backends = new Set(pods);
  const rank = (pod: PodView): number =>
    (pod.namespace === namespace ? 0 : 2) + (backends.has(pod.uid) ? 1 : 0);
  const [best] = clientPods(scene).toSorted((a, b) => rank(a) - rank(b));
  return best && namespacedKey(best);
}

interface DefaultRequest extends TraceRequest {
  /** There is no obvious request, so the form opens with these values. */
  readonly needsInput: boolean;
}

const complete = (from: string, url = ""): DefaultRequest => ({ from, url, needsInput: url === "" });

function requestTo(scene: Scene, target: ServiceView): DefaultRequest {
  const [external] = urlsOf(scene, target, "users");
  const from = external || target.backends ? "users" : (clientOf(scene, target) ?? "users");
  return complete(from, urlsOf(scene, target, from)[0]?.url);
}

/** The request of **Send a request**: to a Service, Ingress or Gateway, from a pod, or else the one that users send. */
export function defaultRequest({
  scene,
  entity,
}: {
  readonly scene: Scene | null;
  readonly entity: Entity | null;
}): DefaultRequest {
  if (!scene) return complete("users");
  const service = entity?.kind === "service" ? scene.services[entity.id] : undefined;
  if (service) return requestTo(scene, service);
  const pod = entity?.kind === "pod" ? scene.pods[entity.id] : undefined;
  const from = pod ? namespacedKey(pod) : "users";
  const urls = suggestUrls(scene, from);
  if (pod) {
    const other = urls.find(({ target }) => !target.pods?.includes(pod.uid)) ?? urls[0];
    return { from, url: other?.url ?? "", needsInput: true };
  }
  const { site, service: called, target: chosen } = scene.traffic;
  if (chosen !== undefined && site === "") {
    const view = scene.services[chosen];
    return complete(from, view && urlsOf(scene, view, from)[0]?.url);
  }
  const preferred = urls.find(({ target }) => target.id === called) ?? urls[0];
  return complete(from, site === "" ? preferred?.url : `http://${site}`);
}
