import { FNV_START, hex8, mixText } from "../shared/encoding/hash";
import { serviceOfSlice } from "../kubernetes/api/kinds/endpoint-slice";
import { conditionStatus, isPodReady } from "../kubernetes/api/objects/meta";
import type {
  ApiObject,
  ConfigMap,
  CronJob,
  DaemonSet,
  Deployment,
  EndpointSlice,
  Event,
  HorizontalPodAutoscaler,
  Ingress,
  IngressClass,
  Job,
  Lease,
  LimitRange,
  Namespace,
  NetworkPolicy,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
  ReplicationController,
  ResourceQuota,
  Secret,
  Service,
  ServiceAccount,
  StatefulSet,
  StorageClass,
} from "../kubernetes/api/types";
import { decode, StoredValue } from "../kubernetes/apiserver/storage/stored-value";
import type { Host } from "../machine/kernel/host";
import type { Network } from "../machine/kernel/network";
import type {
  Gateway,
  GatewayClass,
  GrpcRoute,
  HttpRoute,
  ReferenceGrant,
} from "../kubernetes/api/gateway-api";
import type { KeyValue } from "../kubernetes/etcd/records";
import type { EtcdView } from "../kubernetes/etcd/view";
import { memberOf } from "./components/member-of";
import { failureLogOf, type FailureLog } from "../kubernetes/client/failure-log";

/** The etcd key prefixes of the kinds that read models use. */
const PREFIXES = {
  pods: "/registry/pods/",
  nodes: "/registry/minions/",
  deployments: "/registry/deployments/",
  replicaSets: "/registry/replicasets/",
  replicationControllers: "/registry/controllers/",
  statefulSets: "/registry/statefulsets/",
  daemonSets: "/registry/daemonsets/",
  controllerRevisions: "/registry/controllerrevisions/",
  jobs: "/registry/jobs/",
  cronJobs: "/registry/cronjobs/",
  services: "/registry/services/specs/",
  endpointSlices: "/registry/endpointslices/",
  leases: "/registry/leases/",
  events: "/registry/events/",
  ingresses: "/registry/ingress/",
  ingressClasses: "/registry/ingressclasses/",
  gateways: "/registry/gateway.networking.k8s.io/gateways/",
  gatewayClasses: "/registry/gateway.networking.k8s.io/gatewayclasses/",
  httpRoutes: "/registry/gateway.networking.k8s.io/httproutes/",
  grpcRoutes: "/registry/gateway.networking.k8s.io/grpcroutes/",
  referenceGrants: "/registry/gateway.networking.k8s.io/referencegrants/",
  configMaps: "/registry/configmaps/",
  secrets: "/registry/secrets/",
  namespaces: "/registry/namespaces/",
  serviceAccounts: "/registry/serviceaccounts/",
  storageClasses: "/registry/storageclasses/",
  networkPolicies: "/registry/networkpolicies/",
  persistentVolumeClaims: "/registry/persistentvolumeclaims/",
  persistentVolumes: "/registry/persistentvolumes/",
  podDisruptionBudgets: "/registry/poddisruptionbudgets/",
  horizontalPodAutoscalers: "/registry/horizontalpodautoscalers/",
  resourceQuotas: "/registry/resourcequotas/",
  limitRanges: "/registry/limitranges/",
  sites: "/registry/kubarium.dev/sites/",
} as const;

/** The prefix of every key. */
const ALL = "/";

/** `next` is undefined for a deleted object, and `prev` for a new one. */
type Watcher<T> = (key: string, next: T | undefined, prev: T | undefined) => void;

/** The stored objects of one kind, by `namespace/name` or name. An unchanged object keeps its reference. */
export class RecordedTable<T extends ApiObject> {
  readonly #prefix: string;
  readonly #objects = new Map<string, T>();
  #watcher: Watcher<T> | undefined;
  #version = 0;

  constructor(prefix: string) {
    this.#prefix = prefix;
  }

  /** Grows with each change. */
  get version(): number {
    return this.#version;
  }

  get size(): number {
    return this.#objects.size;
  }

  get(key: string): T | undefined {
    return this.#objects.get(key);
  }

  values(): IterableIterator<T> {
    return this.#objects.values();
  }

  /** One member's own copy of an object. */
  getFrom(store: EtcdView, key: string): T | undefined {
    const kv = store.get(this.#prefix + key);
    // The keys below the prefix hold this table's kind.
    return kv && (objectOf(kv) as T);
  }

  /** True if an etcd key belongs to this table. */
  owns(key: string): boolean {
    return key.startsWith(this.#prefix);
  }

  /** Loads all of a member's objects of this kind. */
  read(store: EtcdView | undefined): IterableIterator<T> {
    for (const kv of store?.list(this.#prefix) ?? []) this.put(kv);
    return this.values();
  }

  /** Sets the single watcher, and calls it for each existing object and each later change. */
  watch(watcher: Watcher<T>): void {
    this.#watcher = watcher;
    for (const [key, object] of this.#objects) watcher(key, object, undefined);
  }

  put(kv: KeyValue): void {
    this.#set(kv.key.slice(this.#prefix.length), objectOf(kv) as T);
  }

  delete(key: string): void {
    this.#set(key.slice(this.#prefix.length), undefined);
  }

  clear(): void {
    for (const key of this.#objects.keys()) this.#set(key, undefined);
  }

  #set(key: string, next: T | undefined): void {
    this.#version++;
    this.#watcher?.(key, next, this.#objects.get(key));
    if (next === undefined) this.#objects.delete(key);
    else this.#objects.set(key, next);
  }
}

/**
 * The objects stored in etcd, read from the member with the highest applied revision. Used only by read models,
 * invariants and the history's hash, never by components.
 */
export class Recorded {
  readonly pods = new RecordedTable<Pod>(PREFIXES.pods);
  readonly nodes = new RecordedTable<Node>(PREFIXES.nodes);
  readonly deployments = new RecordedTable<Deployment>(PREFIXES.deployments);
  readonly replicaSets = new RecordedTable<ReplicaSet>(PREFIXES.replicaSets);
  readonly replicationControllers = new RecordedTable<ReplicationController>(PREFIXES.replicationControllers);
  readonly services = new RecordedTable<Service>(PREFIXES.services);
  readonly endpointSlices = new RecordedTable<EndpointSlice>(PREFIXES.endpointSlices);
  readonly leases = new RecordedTable<Lease>(PREFIXES.leases);
  readonly events = new RecordedTable<Event>(PREFIXES.events);
  readonly statefulSets = new RecordedTable<StatefulSet>(PREFIXES.statefulSets);
  readonly daemonSets = new RecordedTable<DaemonSet>(PREFIXES.daemonSets);
  readonly controllerRevisions = new RecordedTable<ApiObject>(PREFIXES.controllerRevisions);
  readonly jobs = new RecordedTable<Job>(PREFIXES.jobs);
  readonly cronJobs = new RecordedTable<CronJob>(PREFIXES.cronJobs);
  readonly ingresses = new RecordedTable<Ingress>(PREFIXES.ingresses);
  readonly ingressClasses = new RecordedTable<IngressClass>(PREFIXES.ingressClasses);
  readonly gateways = new RecordedTable<Gateway>(PREFIXES.gateways);
  readonly httpRoutes = new RecordedTable<HttpRoute>(PREFIXES.httpRoutes);
  readonly grpcRoutes = new RecordedTable<GrpcRoute>(PREFIXES.grpcRoutes);
  readonly referenceGrants = new RecordedTable<ReferenceGrant>(PREFIXES.referenceGrants);
  readonly configMaps = new RecordedTable<ConfigMap>(PREFIXES.configMaps);
  readonly secrets = new RecordedTable<Secret>(PREFIXES.secrets);
  readonly namespaces = new RecordedTable<Namespace>(PREFIXES.namespaces);
  readonly networkPolicies = new RecordedTable<NetworkPolicy>(PREFIXES.networkPolicies);
  readonly persistentVolumeClaims = new RecordedTable<PersistentVolumeClaim>(PREFIXES.persistentVolumeClaims);
  readonly persistentVolumes = new RecordedTable<PersistentVolume>(PREFIXES.persistentVolumes);
  readonly horizontalPodAutoscalers = new RecordedTable<HorizontalPodAutoscaler>(
    PREFIXES.horizontalPodAutoscalers,
  );
  readonly podDisruptionBudgets = new RecordedTable<PodDisruptionBudget>(PREFIXES.podDisruptionBudgets);
  readonly gatewayClasses = new RecordedTable<GatewayClass>(PREFIXES.gatewayClasses);
  readonly serviceAccounts = new RecordedTable<ServiceAccount>(PREFIXES.serviceAccounts);
  readonly storageClasses = new RecordedTable<StorageClass>(PREFIXES.storageClasses);
  readonly resourceQuotas = new RecordedTable<ResourceQuota>(PREFIXES.resourceQuotas);
  readonly limitRanges = new RecordedTable<LimitRange>(PREFIXES.limitRanges);
  readonly sites = new RecordedTable<ApiObject>(PREFIXES.sites);
  /** The reasons that the objects have only as text. */
  readonly failures: FailureLog;
  readonly #tables: readonly Pick<RecordedTable<never>, "owns" | "put" | "delete" | "clear" | "version">[];
  readonly #network: Network;
  #store: EtcdView | undefined;
  /** The host of the member in `#store`. */
  #host: Host | undefined;
  /** The member that last ran on each master. */
  readonly #members = new WeakMap<Host, EtcdView>();
  #resetCount = 0;
  #revision = -1;
  /** The ready endpoints of each Service, computed on demand. */
  #endpoints: ReadonlyMap<string, readonly string[]> | undefined;

  constructor(network: Network) {
    this.#network = network;
    this.failures = failureLogOf(network);
    this.#tables = Object.values(this).filter((v) => v instanceof RecordedTable);
  }

  /** Revision of the newest state known. */
  get revision(): number {
    return this.#revision;
  }

  /** Grows with each change, except of the kinds that change while the cluster is at rest. */
  get version(): number {
    const all = this.#tables.reduce((sum, { version }) => sum + version, 0);
    return all - this.leases.version - this.nodes.version - this.events.version;
  }

  /** The number of full reloads caused by the known data being lost or replaced. */
  get resetCount(): number {
    return this.#resetCount;
  }

  /**
   * Updates the tables. A dead member's applied state stays visible as long as its data exists.
   * @param changed the only host whose member has changed, if known
   */
  refresh(changed?: Host): void {
    let gone = this.#isDataGone();
    for (const host of changed && !gone ? [changed] : this.#network.hosts.values()) {
      const store = host.kind === "master" ? memberOf(host) : undefined;
      if (store === undefined) continue;
      this.#members.set(host, store);
      if (this.#store !== undefined && !gone && store.revision < this.#store.revision) continue;
      this.#store = store;
      this.#host = host;
      if (!gone) continue;
      gone = false;
      this.#resetCount++;
      this.#revision = -1;
    }
    const store = this.#store;
    if (store === undefined || store.revision === this.#revision) return;
    this.#catchUp(store);
    this.#revision = store.revision;
    this.#endpoints = undefined;
  }

  /** The data of a master's member, also while the member is stopped. */
  dataOf(host: Host): EtcdView | undefined {
    const member = this.#members.get(host);
    return member?.lost ? undefined : member;
  }

  /** True if the tracked member's data was deleted or replaced. */
  #isDataGone(): boolean {
    const known = this.#store;
    if (known === undefined || this.#host === undefined) return false;
    const now = memberOf(this.#host);
    return now === undefined ? known.lost : !now.sharesData(known);
  }

  /** Applies the changes since the last refresh, or reloads everything if they were compacted. */
  #catchUp(store: EtcdView): void {
    const changes = this.#revision < 0 ? undefined : store.changesSince(this.#revision + 1);
    if (changes !== undefined) {
      for (const e of changes) {
        const table = this.#tables.find((t) => t.owns(e.kv.key));
        if (e.type === "put") table?.put(e.kv);
        else table?.delete(e.kv.key);
      }
      return;
    }
    for (const t of this.#tables) t.clear();
    for (const kv of store.list(ALL)) this.#tables.find((t) => t.owns(kv.key))?.put(kv);
  }

  /** The key-value pairs below a prefix; by default those of every kind. */
  entries(prefix = ALL): readonly KeyValue[] {
    return this.#store?.list(prefix) ?? [];
  }

  podByUid(uid: string): Pod | undefined {
    for (const p of this.pods.values()) if (p.metadata.uid === uid) return p;
    return undefined;
  }

  /** Counts a Service's ready endpoints over all its slices. */
  readyEndpoints(namespace: string, service: string): number {
    return this.readyTargets(namespace, service).length;
  }

  /** The pod UIDs of a Service's ready endpoints; "" for an endpoint that is not a pod. */
  readyTargets(namespace: string, service: string): readonly string[] {
    this.#endpoints ??= this.#countEndpoints();
    return this.#endpoints.get(`${namespace}/${service}`) ?? [];
  }

  /** Counts the Ready nodes. */
  nodesReady(): number {
    this.refresh();
    let n = 0;
    for (const node of this.nodes.values()) {
      if (node.status.conditions?.some((c) => c.type === "Ready" && c.status === "True")) n++;
    }
    return n;
  }

  /** True if there are Deployments, and each has exactly its desired replicas, all updated and ready. */
  workloadsReady(): boolean {
    this.refresh();
    if (this.deployments.size === 0) return false;
    for (const d of this.deployments.values()) {
      const want = d.spec.replicas ?? 1;
      const s = d.status;
      if ((s.observedGeneration ?? 0) < (d.metadata.generation ?? 0)) return false;
      if ((s.readyReplicas ?? 0) !== want || (s.updatedReplicas ?? 0) !== want || (s.replicas ?? 0) !== want)
        return false;
    }
    return true;
  }

  /** True if every LoadBalancer Service has an address. */
  addressesReady(): boolean {
    this.refresh();
    for (const s of this.services.values()) {
      if (s.spec.type === "LoadBalancer" && !s.status.loadBalancer?.ingress?.length) return false;
    }
    return true;
  }

  /** Counts the Ready pods, excluding mirror pods. */
  podsReady(): number {
    this.refresh();
    let n = 0;
    for (const p of this.pods.values()) {
      if (p.metadata.annotations?.["kubernetes.io/config.mirror"] === undefined && isPodReady(p)) n++;
    }
    return n;
  }

  /**
   * An 8-digit hex hash of all stored data. Reads only running members, so it does not depend on when `refresh` was
   * called.
   */
  digest(): string {
    let h = FNV_START;
    for (const kv of this.#newestRunningMember()?.list(ALL) ?? []) {
      const value = kv.value instanceof StoredValue ? objectOf(kv) : kv.value;
      h = mixText(h, `${kv.key}@${kv.modRevision}=${JSON.stringify(value)}`);
    }
    return hex8(h);
  }

  /** Like `digest`, but only over user-visible state: pod names and placement, and node readiness. */
  visibleDigest(): string {
    const store = this.#newestRunningMember();
    let h = FNV_START;
    for (const { metadata, spec } of new RecordedTable<Pod>(PREFIXES.pods).read(store))
      h = mixText(h, `${metadata.namespace}/${metadata.name}@${spec.nodeName ?? ""}`);
    for (const { metadata, status } of new RecordedTable<Node>(PREFIXES.nodes).read(store))
      h = mixText(h, `${metadata.name}=${conditionStatus(status.conditions, "Ready")}`);
    return hex8(h);
  }

  #newestRunningMember(): EtcdView | undefined {
    let store: EtcdView | undefined;
    for (const host of this.#network.hosts.values()) {
      const member = memberOf(host);
      if (member !== undefined && member.revision > (store?.revision ?? -1)) store = member;
    }
    return store;
  }

  #countEndpoints(): ReadonlyMap<string, readonly string[]> {
    const endpoints = new Map<string, readonly string[]>();
    for (const slice of this.endpointSlices.values()) {
      const key = serviceOfSlice(slice);
      if (key === undefined) continue;
      const ready = (slice.endpoints ?? []).filter((e) => e.conditions?.ready !== false);
      const targets = ready.map(({ targetRef }) => targetRef?.uid ?? "");
      endpoints.set(key, endpoints.get(key)?.concat(targets) ?? targets);
    }
    return endpoints;
  }
}

/** Decodes a stored object, and sets its resourceVersion. */
function objectOf(kv: KeyValue): ApiObject {
  return decode(kv.value, kv.modRevision);
}
