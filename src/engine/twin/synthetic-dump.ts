/** Generates cluster dumps of any size in kubectl's format, for tests and benchmarks. */

type Fields = Record<string, unknown>;

export interface SyntheticClusterSize {
  readonly masters: number;
  readonly workers: number;
  /** Deployment pods, four per Deployment. Each worker also has two DaemonSet pods, and one StatefulSet has three. */
  readonly pods: number;
}

interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
}

interface Template {
  readonly metadata: { readonly labels: Fields };
  readonly spec: { readonly containers: readonly Fields[] };
}

const TAKEN_AT = Date.UTC(2025, 4, 17, 9, 30);
const ago = (seconds: number): string =>
  new Date(TAKEN_AT - seconds * 1000).toISOString().replace(".000Z", "Z");

const conditions = (...types: string[]): Fields[] =>
  types.map((type) => ({ type, status: "True", lastTransitionTime: ago(3600) }));

function template(app: string, image: string): Template {
  const container = {
    name: app,
    image,
    env: [{ name: image.startsWith("postgres") ? "POSTGRES_PASSWORD" : "PASSWORD", value: "hunter2" }],
    resources: { requests: { cpu: "50m", memory: "64Mi" } },
  };
  return { metadata: { labels: { app } }, spec: { containers: [container] } };
}

class DumpBuilder {
  readonly items: Fields[] = [];
  readonly #workers: string[] = [];
  #count = 0;
  #placed = 0;

  /** Adds an object with server-set metadata. */
  add(apiVersion: string, kind: string, metadata: Fields & { name: string }, rest: Fields): Owner {
    const n = ++this.#count;
    const uid = `00000000-0000-4000-8000-${n.toString(16).padStart(12, "0")}`;
    const managedFields = [
      { manager: "kubelet", operation: "Update", fieldsV1: { "f:metadata": { "f:labels": {} } } },
    ];
    const stamps = { uid, resourceVersion: `${1000 + n}`, creationTimestamp: ago(86_400), managedFields };
    this.items.push({ apiVersion, kind, metadata: { ...metadata, ...stamps }, ...rest });
    return { apiVersion, kind, name: metadata.name, uid };
  }

  node(name: string, isMaster: boolean, zone: string): void {
    if (!isMaster) this.#workers.push(name);
    const size = { cpu: "8", memory: "32Gi", pods: "110" };
    const role = isMaster ? { "node-role.kubernetes.io/control-plane": "" } : {};
    const labels = { "kubernetes.io/hostname": name, "topology.kubernetes.io/zone": zone, ...role };
    const taints = [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }];
    const status = {
      capacity: size,
      allocatable: { ...size, cpu: "7800m" },
      conditions: conditions("Ready").map((one) => ({ ...one, lastHeartbeatTime: ago(0) })),
      addresses: [{ type: "InternalIP", address: "10.1.2.3" }],
      nodeInfo: { bootID: "b", kubeletVersion: "v1.33.1" },
    };
    this.add("v1", "Node", { name, labels }, { spec: isMaster ? { taints } : {}, status });
  }

  deployment(name: string, hash: string): void {
    const of = template(name, `registry.example.com/${name}:1`);
    const spec = { replicas: 4, selector: { matchLabels: { app: name } }, template: of };
    const status = { observedGeneration: 1, replicas: 4, readyReplicas: 4 };
    const owner = this.add("apps/v1", "Deployment", { name, namespace: "shop" }, { spec, status });
    const labels = { app: name, "pod-template-hash": hash };
    const own = { selector: { matchLabels: labels }, template: { ...of, metadata: { labels } } };
    const metadata = { name: `${name}-${hash}`, labels, ...this.#inShop(owner) };
    const set = this.add("apps/v1", "ReplicaSet", metadata, { spec: { ...spec, ...own }, status });
    for (let i = 0; i < 4; i++) this.#pod(`${set.name}-x${i}`, set, labels, of, this.#next());
  }

  daemonSet(name: string): void {
    const of = template(name, `registry.example.com/${name}:1`);
    const all = this.#workers.length;
    const spec = { selector: { matchLabels: { app: name } }, template: of };
    const status = { observedGeneration: 1, desiredNumberScheduled: all, numberReady: all };
    const set = this.add("apps/v1", "DaemonSet", { name, namespace: "shop" }, { spec, status });
    const labels = { app: name, "controller-revision-hash": "6c7d8e", "pod-template-generation": "1" };
    for (const [i, machine] of this.#workers.entries()) this.#pod(`${name}-${i}`, set, labels, of, machine);
  }

  statefulSet(name: string): void {
    const of = template(name, "postgres:17");
    const revision = `${name}-77f`;
    const spec = { replicas: 3, serviceName: name, selector: { matchLabels: { app: name } }, template: of };
    const revisions = { currentRevision: revision, updateRevision: revision };
    const status = { observedGeneration: 1, replicas: 3, readyReplicas: 3, ...revisions };
    const set = this.add("apps/v1", "StatefulSet", { name, namespace: "shop" }, { spec, status });
    const labels = { app: name, "controller-revision-hash": revision };
    for (let i = 0; i < 3; i++) this.#pod(`${name}-${i}`, set, labels, of, this.#next());
  }

  #next(): string {
    return this.#workers[this.#placed++ % this.#workers.length] ?? "";
  }

  #inShop(owner: Owner): Fields {
    return { namespace: "shop", ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }] };
  }

  #pod(name: string, owner: Owner, labels: Fields, { spec }: Template, nodeName: string): void {
    const containerStatuses = spec.containers.map(({ name: container, image }) => ({
      name: container,
      image,
      ready: true,
      restartCount: 0,
      state: { running: { startedAt: ago(3500) } },
    }));
    const status = {
      phase: "Running",
      podIP: "10.244.0.9",
      startTime: ago(3600),
      conditions: conditions("Ready", "ContainersReady", "PodScheduled", "Initialized"),
      containerStatuses,
    };
    this.add("v1", "Pod", { name, labels, ...this.#inShop(owner) }, { spec: { ...spec, nodeName }, status });
  }
}

/** The objects of a healthy cluster. */
export function syntheticClusterDump({ masters, workers, pods }: SyntheticClusterSize): Fields[] {
  const builder = new DumpBuilder();
  for (const name of ["default", "kube-system", "shop"])
    builder.add("v1", "Namespace", { name }, { status: {} });
  for (let i = 0; i < masters; i++) builder.node(`control-${i}`, true, `zone-${i % 3}`);
  for (let i = 0; i < workers; i++) builder.node(`node-${i}`, false, `zone-${i % 3}`);
  for (let i = 0; i < pods / 4; i++) builder.deployment(`app-${i}`, `5b${(i + 4096).toString(16)}`);
  for (const name of ["logs", "metrics"]) builder.daemonSet(name);
  builder.statefulSet("db");
  return builder.items;
}
