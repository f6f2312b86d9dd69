/** The routes, Services and workloads at one instant, and the lookup of a call's ends among them. */
import { at, textIn } from "../../shared/data/record";
import { compareText } from "../../shared/text/compare";
import { serviceOfSlice } from "../../kubernetes/api/kinds/endpoint-slice";
import { controllerOf } from "../../kubernetes/api/objects/meta";
import type { ApiObject, NetworkPolicy, Pod, Service } from "../../kubernetes/api/types";
import { objectIdOf, templateOwnerOf, type Owners } from "../../cluster/diagnosis/workload";
import type { CallEnds } from "../../cluster/traffic/call-counter";
import { templateOf } from "../loops/workload";
import { markOf } from "../objects/object-node";
import { listAt } from "../objects/references";
import { builtInKind, isKind, type StoredObjects } from "../objects/stored";
import { subjectOf } from "../source";
import { aliasChain, aliasTargetOf } from "./aliases";
import { fitOf, isRoute, rulesOf, type PathRule } from "./routes";
import type { ApplicationNode, CallEdge } from "./types";

const LONG_RUNNING_KINDS: ReadonlySet<string> = new Set([
  "Deployment",
  "StatefulSet",
  "DaemonSet",
  "CronJob",
]);

/** True for a workload that is drawn even without pods. A CronJob stands for its Jobs. */
const isAlwaysDrawn = (object: ApiObject): boolean =>
  LONG_RUNNING_KINDS.has(builtInKind(object)) ||
  (builtInKind(object) === "Job" && controllerOf(object)?.kind !== "CronJob");

const API_SERVICE = "Service/default/kubernetes";

const publishedIps = (object: ApiObject | undefined): string[] =>
  [...listAt(object, "status.loadBalancer.ingress"), ...listAt(object, "status.addresses")].flatMap(
    (address) => textIn(address, "ip") || textIn(address, "value") || [],
  );

/** A node for an id whose object may no longer exist. */
export function nodeOfId(id: string): ApplicationNode {
  if (id === "users") return { id, role: "users", kind: "", namespace: "", name: id };
  const [kind = "", namespace = "", name = ""] = id.split("/");
  if (kind === "address") return { id, role: "address", kind: "", namespace: "", name: namespace };
  return { id, role: kind === "Service" ? "service" : "workload", kind, namespace, name };
}

/** A route that has an address, and the Service of its controller. */
interface ServedRoute {
  readonly id: string;
  readonly rules: readonly PathRule[];
  readonly front: ApplicationNode;
}

export type EdgeEnds = Pick<CallEdge, "from" | "to" | "rule">;

export class Inventory {
  readonly stored: StoredObjects;
  readonly nodes = new Map<string, ApplicationNode>([["users", nodeOfId("users")]]);
  /** The pods of each workload, by workload ID. */
  readonly pods: ReadonlyMap<string, readonly Pod[]>;
  /** ReplicaSets and ControllerRevisions, by the UID of their owner. */
  readonly revisions: ReadonlyMap<string, readonly ApiObject[]>;
  readonly policies: readonly NetworkPolicy[];
  readonly owners: Owners;
  /** The Services and workloads of controllers that are drawn as their routes. */
  readonly folded = new Set<string>();
  /** By namespace, the label sets of each workload's pods, or of its template if it has no pod. */
  readonly #labels = new Map<string, Map<string, readonly unknown[]>>();
  /** Service ids by IP and by node port. */
  readonly #services = new Map<string | number, string>();
  readonly #served: ServedRoute[] = [];

  constructor(stored: StoredObjects) {
    const objects = [...stored.values()];
    this.stored = stored;
    this.owners = {
      replicaSets: { get: (key) => stored.get(`replicasets/${key}`) },
      jobs: { get: (key) => stored.get(`jobs/${key}`) },
    };
    this.policies = objects.filter((object) => isKind(object, "NetworkPolicy"));
    this.pods = Map.groupBy(
      objects.filter((object) => isKind(object, "Pod")),
      (pod) => templateOwnerOf(this.owners, pod).id,
    );
    this.revisions = Map.groupBy(
      objects.filter((object) => ["ReplicaSet", "ControllerRevision"].includes(builtInKind(object))),
      (set) => controllerOf(set)?.uid ?? "",
    );
    for (const object of objects)
      if (isAlwaysDrawn(object))
        this.#addWorkload(objectIdOf(object), [at(templateOf(object), "metadata.labels")]);
    for (const [id, pods] of this.pods)
      this.#addWorkload(
        id,
        // Replicas mostly have equal labels, and each set is compared with each Service.
        [...new Map(pods.map(({ metadata }) => [JSON.stringify(metadata.labels), metadata.labels])).values()],
      );
    const slices = Map.groupBy(
      objects.filter((object) => isKind(object, "EndpointSlice")),
      (slice) => `Service/${serviceOfSlice(slice)}`,
    );
    for (const object of objects)
      if (isKind(object, "Service") && objectIdOf(object) !== API_SERVICE)
        this.#addService(object, slices.get(objectIdOf(object)) ?? []);
  }

  objectOf({ kind, namespace, name }: ApplicationNode): ApiObject | undefined {
    return this.stored.get(subjectOf(kind, namespace, name));
  }

  /**
   * Adds the Ingresses and routes. Each stands for its controller, unless only the controller's namespace is displayed.
   * @param controllerPods the UIDs of the pods that run an ingress controller
   */
  addRoutes(displayed: readonly string[], controllerPods: { has(uid: string): boolean }): void {
    const services = [...this.nodes.values()].filter(({ role }) => role === "service");
    const runsController = (id: string): boolean =>
      this.pods.get(id)?.some(({ metadata }) => controllerPods.has(metadata.uid)) === true;
    for (const [subject, object] of this.stored) {
      if (!isRoute(subject, object)) continue;
      const node = { ...nodeOfId(objectIdOf(object)), role: "route", mark: markOf(subject, object) } as const;
      const [parent] = listAt(object, "spec.parentRefs");
      const gatewayKey = `${textIn(parent, "namespace") || node.namespace}/${textIn(parent, "name")}`;
      const gatewaySubject = `gateways.gateway.networking.k8s.io/${gatewayKey}`;
      const gateway = this.stored.get(gatewaySubject);
      const [ip] = publishedIps(gateway ?? object);
      // Without a cloud, an Ingress has a machine's address, and is reached through a node port.
      const front =
        this.nodes.get(this.#services.get(ip ?? "") ?? "") ??
        services.find(({ ports, selects }) => ip && ports?.[0]?.nodePort && selects?.some(runsController));
      const isFolded = front && (displayed.includes(node.namespace) || !displayed.includes(front.namespace));
      const rules = rulesOf(object);
      if (isFolded) this.#served.push({ id: node.id, rules, front });
      for (const id of isFolded ? [front.id, ...(front.selects ?? [])] : []) this.folded.add(id);
      const className = textIn(at(object, "spec"), "ingressClassName");
      const urlOf = ip === undefined ? undefined : urlsAt(ip, gateway ?? object, front);
      this.nodes.set(node.id, {
        ...node,
        balancer: front?.balancer,
        gateway: gateway && { name: gateway.metadata.name ?? "", mark: markOf(gatewaySubject, gateway) },
        controller:
          gateway?.metadata.name ?? (front && (className || nodeOfId(front.selects?.[0] ?? front.id).name)),
        rules: rules.map(({ prefix, ...rule }) => ({
          ...rule,
          request: urlOf && { from: "users", url: urlOf(rule.host, prefix || "/") },
        })),
      });
    }
  }

  /** The nodes between which these calls are drawn. @param request an example, which decides between routes */
  endsOf({ caller, target }: Pick<CallEnds, "caller" | "target">, port: number, request: unknown): EdgeEnds {
    const to = target.includes("/")
      ? target
      : (this.#services.get(target) ??
        this.#serviceNamed(target, nodeOfId(caller).namespace) ??
        this.#services.get(port) ??
        `address/${target}`);
    if (this.folded.has(caller)) {
      // An ingress controller may dial the endpoints of a backend Service itself.
      const leadsThere = (rule: PathRule): boolean =>
        aliasChain(this.nodes, rule.to ?? "").includes(to) ||
        this.nodes.get(rule.to ?? "")?.selects?.includes(to) === true;
      const best = this.#bestRule(request, ({ selects }) => selects?.includes(caller) === true, leadsThere);
      if (best?.to) return { from: best.route, to: best.to, rule: best.index };
    }
    const entry = this.folded.has(to) ? this.#bestRule(request, ({ id }) => id === to, Boolean) : undefined;
    return { from: caller, to: entry?.route ?? to };
  }

  #bestRule(
    request: unknown,
    isFront: (service: ApplicationNode) => boolean,
    isCandidate: (rule: PathRule) => boolean,
  ): Readonly<{ route: string; index: number; to: string | undefined }> | undefined {
    return this.#served
      .flatMap(({ id, rules, front }) =>
        (isFront(front) ? rules : []).flatMap((rule, index) =>
          isCandidate(rule) ? { route: id, index, to: rule.to, fit: fitOf(rule, request) } : [],
        ),
      )
      .sort((a, b) => b.fit - a.fit)[0];
  }

  /** Accepts `[POD.]SERVICE[.NAMESPACE[.svc[.DOMAIN]]]`, in the order of a pod's search domains. */
  #serviceNamed(host: string, callerNamespace: string): string | undefined {
    return [`${host}.${callerNamespace}`, host.replace(/\.svc(?:\.cluster\.local\.?)?$/, "")]
      .map((name) => name.split("."))
      .filter((labels) => labels.length <= 3)
      .map((labels) => `Service/${labels.at(-1)}/${labels.at(-2)}`)
      .find((id) => this.nodes.has(id));
  }

  /** The API server's Service has no node, but must not look missing. */
  #aliasOf(externalName = ""): string | undefined {
    const id = aliasTargetOf(externalName);
    return id === API_SERVICE ? undefined : id;
  }

  #addWorkload(id: string, labels: readonly unknown[]): void {
    const node = nodeOfId(id);
    const object = this.objectOf(node);
    this.nodes.set(id, {
      ...node,
      mark: object && markOf(subjectOf(node.kind, node.namespace, node.name), object),
    });
    this.#labels.set(node.namespace, (this.#labels.get(node.namespace) ?? new Map()).set(id, labels));
  }

  #addService(service: Service, slices: readonly ApiObject[]): void {
    const node = nodeOfId(objectIdOf(service));
    const { clusterIP, externalIPs = [], externalName, ports = [], type = "ClusterIP" } = service.spec;
    const selector = Object.entries(type === "ExternalName" ? {} : (service.spec.selector ?? {}));
    const matches = (labels: unknown): boolean =>
      selector.length > 0 && selector.every(([key, value]) => textIn(labels, key) === value);
    const selects = [...(this.#labels.get(node.namespace) ?? [])].flatMap(([workload, sets]) =>
      sets.some(matches) ? workload : [],
    );
    const published = publishedIps(service);
    for (const key of [clusterIP, ...externalIPs, ...published, ...ports.map(({ nodePort }) => nodePort)])
      if (key) this.#services.set(key, node.id);
    const endpoints = slices.flatMap((slice) => listAt(slice, "endpoints"));
    // kube-proxy falls back to such endpoints, but DNS does not.
    const fallsBack = clusterIP !== "None" && endpoints.every((one) => at(one, "conditions.ready") === false);
    this.nodes.set(node.id, {
      ...node,
      mark: `service:${node.namespace}/${node.name}`,
      type: clusterIP === "None" ? "headless" : type,
      ports: ports.map(({ port, targetPort = port, nodePort }) => ({ port, targetPort, nodePort })),
      externalName,
      aliasOf: type === "ExternalName" ? this.#aliasOf(externalName) : undefined,
      balancer: published[0],
      selects: selects.sort(compareText),
      fallbackPods: (fallsBack ? endpoints : []).flatMap((one) =>
        at(one, "conditions.serving") === true ? textIn(one["targetRef"], "uid") : [],
      ),
    });
  }
}

/** Builds the URLs under which an Ingress or a Gateway is reached. */
function urlsAt(
  ip: string,
  entry: ApiObject,
  front?: ApplicationNode,
): (host: string, path: string) => string {
  const [listener] = listAt(entry, "spec.listeners");
  const isTls = listener ? listener["protocol"] === "HTTPS" : listAt(entry, "spec.tls").length > 0;
  const standard = isTls ? 443 : 80;
  const own = Number(listener?.["port"] ?? standard);
  const port = front?.balancer ? own : (front?.ports?.find((one) => one.port === own)?.nodePort ?? own);
  return (host, path) =>
    `${isTls ? "https" : "http"}://${host.replace("*", "www") || ip}${port === standard ? "" : `:${port}`}${path}`;
}
