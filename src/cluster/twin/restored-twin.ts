/** The initial state of a cluster restored from a dump: its machines' disk contents and programs. */
import { assertDefined } from "../../shared/assert";
import { longHash } from "../../shared/encoding/hash";
import { isRecord } from "../../shared/data/record";
import type { Twin, TwinMachine } from "../../shared/contracts/twin";
import { value } from "../../kubernetes/api/notation/quantity";
import { controllerOf, isPodReady, isPodTerminal, objectKey } from "../../kubernetes/api/objects/meta";
import type { ApiObject, Node, PersistentVolume, Pod, Service } from "../../kubernetes/api/types";
import { REGION } from "../../kubernetes/cloud/cloud-api";
import { DISK_DRIVER } from "../../kubernetes/api/kinds/storage-class";
import type { CloudDiskSpec } from "../../kubernetes/cloud/disks";
import { parseInitialCluster } from "../../kubernetes/etcd/client/initial-cluster";
import { provisionDataDir } from "../../kubernetes/etcd/restore";
import type { StateImage } from "../../kubernetes/etcd/state-machine";
import type { Host } from "../../machine/kernel/host";
import type { KubeletOptions } from "../../kubernetes/node/kubelet/options";
import { isMirror } from "../../kubernetes/node/kubelet/pods/pod-kind";
import { CNI_CONFIG } from "../../kubernetes/node/runtime/cni";
import { originOf, parseImageReference } from "../../shared/kubernetes/image-reference";
import { policyAgentAccess, workloadRequests } from "../bootstrap/addons";
import type { ClusterConfig } from "../commands";
import { MANIFEST_DIRECTORY } from "../../shared/contracts/start-stop";
import { DATA_DIRECTORY, initialCluster, type Manifests } from "../bootstrap/manifests";
import type { Recorded } from "../recorded";
import { masterIp, DEFAULT_ZONE, defaultClusterNetwork, workerIp, type ClusterNetwork } from "../topology";
import { TwinStubRegistry } from "./stub-registry";
import { asStored, etcdData } from "./etcd-data";
import { networkOf, podBlocks } from "./network";
import { isBuiltInComponent, manifestsOf } from "./static-pods";
import { dnsService, systemProgramFor } from "./system-programs";
import { twinByHash } from "./twins";

const GIB = 1024 * 1024 * 1024;
const CLOUD_MANAGER = "registry.k8s.io/cloud-controller-manager";
/** Pod conditions that kubelets recompute. */
const RECOMPUTED_CONDITIONS: ReadonlySet<string> = new Set(["Ready", "ContainersReady"]);

export class RestoredTwin {
  readonly network: ClusterNetwork;
  readonly stubs: TwinStubRegistry;
  /** The pods that were ready in the dump and not about to terminate. */
  readonly serving: readonly Pod[];
  readonly #machines: ReadonlyMap<string, TwinMachine>;
  readonly #blocks: ReadonlyMap<string, string>;
  readonly #nodes: ReadonlyMap<string, Node>;
  /** Mirror pods of the dump's static pods. */
  readonly #mirrors: readonly Pod[];
  readonly #pods: readonly Pod[];
  readonly #volumes: readonly PersistentVolume[];
  readonly #data: StateImage;

  constructor(config: ClusterConfig, hash: string) {
    const twin = twinByHash(hash);
    if (twin === undefined) throw new Error("the twin is not loaded: open the file that contains it");
    this.#machines = new Map(twin.machines.map((machine) => [machine.name, machine]));
    const nodes = objectsOfKind(twin, "Node");
    this.#nodes = new Map(nodes.map((node) => [node.metadata.name, node]));
    this.#blocks = podBlocks(nodes, defaultClusterNetwork(config.workers));
    const services = objectsOfKind(twin, "Service");
    const dns = dnsService(services);
    this.network = networkOf(services, dns, this.#blocks.values(), config.workers);
    const pods = objectsOfKind(twin, "Pod");
    this.#mirrors = pods.filter(isMirror);
    this.#pods = pods.filter((pod) => !isMirror(pod));
    this.serving = this.#pods.filter(
      (pod) => isPodReady(pod) && !this.isOff(pod.spec.nodeName) && !isEnding(pod),
    );
    const others = pods.filter((pod) => !isBuiltInComponent(pod));
    const stubbed = new Set(others.map((pod) => objectKey(pod)));
    this.stubs = new TwinStubRegistry(
      twin.deeds.filter(({ namespace, pod }) => pod === undefined || stubbed.has(`${namespace}/${pod}`)),
      others,
      (pod, container) => systemProgramFor(pod, container, dns, this.network),
    );
    this.#volumes = objectsOfKind(twin, "PersistentVolume");
    this.#data = etcdData(this.#objects(twin, config));
  }

  isOff(machine = ""): boolean {
    return this.#machines.get(machine)?.off === true;
  }

  /** Restores a machine's disk contents. `builtIn`: the manifests of the simulated components. */
  provisionDisk({ name, disk }: Host, builtIn: Manifests, masters: readonly Host[]): void {
    const block = this.#blocks.get(name);
    if (block !== undefined) disk.provision(CNI_CONFIG, block.slice(0, block.lastIndexOf(".") + 1));
    const mirrors = this.#mirrors.filter(({ spec }) => spec.nodeName === name);
    for (const [file, pod] of manifestsOf(builtIn, mirrors, name))
      disk.provision(`${MANIFEST_DIRECTORY}/${file}`, pod);
    if (!masters.some((master) => master.name === name)) return;
    const founded = parseInitialCluster(initialCluster(masters));
    if (!founded.ok) throw new Error(founded.error);
    const { id: cluster, members } = founded.value;
    const member = assertDefined(members.find((one) => one.name === name)).id;
    const owner = { member, cluster };
    provisionDataDir(disk, this.#data, { dataDir: DATA_DIRECTORY, owner, members, bump: 0 });
  }

  /** The cloud disks that back the dump's PersistentVolumes. */
  get disks(): readonly CloudDiskSpec[] {
    return this.#volumes.flatMap(({ spec }) => {
      if (spec.csi?.driver !== DISK_DRIVER) return [];
      const terms = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
      const zones = terms.flatMap((term) => term.matchExpressions ?? []).flatMap(({ values = [] }) => values);
      const gib = Math.ceil(value(spec.capacity?.["storage"] ?? "1Gi") / GIB);
      return [
        { name: spec.csi.volumeHandle, gib: Math.max(1, gib), zone: zones.length === 1 ? zones[0]! : REGION },
      ];
    });
  }

  /** True if no kube-proxy pod runs on the machine. */
  lacksProxy(machine: string): boolean {
    // DaemonSets have no pods on managed masters, which are not Nodes.
    const isNode = this.#machines.get(machine)?.managed !== true;
    const proxies = [...this.#pods, ...this.#mirrors].filter(({ spec }) =>
      spec.containers.some(({ name }) => name === "kube-proxy"),
    );
    return !proxies.some(
      ({ metadata, spec }) =>
        spec.nodeName === machine ||
        (isNode && metadata.ownerReferences?.some(({ kind }) => kind === "DaemonSet")),
    );
  }

  /** True if no pod on the machine runs the simulated cloud-controller-manager. */
  lacksCloudManager(machine: string): boolean {
    const runsIt = ({ metadata, spec }: Pod): boolean =>
      spec.nodeName === machine &&
      spec.containers.some(
        (container) =>
          originOf(parseImageReference(container.image ?? "")?.repository ?? "") === CLOUD_MANAGER &&
          this.stubs.stubOf(metadata, container) === undefined,
      );
    return !this.#mirrors.some(runsIt) && !this.#pods.some(runsIt);
  }

  kubeletOptionsOf(machine: string): Partial<KubeletOptions> {
    const node = this.#nodes.get(machine);
    const { capacity, allocatable } = node?.status ?? {};
    const { managed, bare } = this.#machines.get(machine) ?? {};
    return {
      clusterDns: this.network.dns,
      cast: this.stubs,
      ...(node !== undefined && { labels: kubeletLabels(node) }),
      ...(capacity !== undefined && allocatable !== undefined && { size: { capacity, allocatable } }),
      ...(managed === true && { standalone: true }),
      ...(bare === true && { isBare: true }),
    };
  }

  /** True once all pods that were ready in the dump are ready again. */
  isSettled(recorded: Recorded): boolean {
    recorded.refresh();
    if (recorded.revision < this.#data.store.revision) return false;
    return this.serving.every((was) => {
      const pod = recorded.pods.get(objectKey(was));
      return pod === undefined || isPodReady(pod);
    });
  }

  /** The objects for etcd: those of the dump, plus RBAC for the simulated components. */
  #objects(twin: Twin, config: ClusterConfig): readonly ApiObject[] {
    const access = [...policyAgentAccess(), ...workloadRequests(config)]
      .map(({ body }) => body)
      .filter(isAccess)
      .map((object) => asStored(object, longHash(`${object.kind}/${object.metadata.name}`, 4)));
    const isReplaced = ({ kind, metadata }: ApiObject): boolean =>
      access.some((builtIn) => builtIn.kind === kind && builtIn.metadata.name === metadata.name);
    const addresses = addressesOf(config);
    const others = twin.objects.filter(({ kind }) => kind !== "Node" && kind !== "Pod");
    return [
      ...access,
      ...others.filter((object) => !isReplaced(object)),
      ...[...this.#nodes.values()].map((node) => this.#restoredNode(node, addresses, config.cloud)),
      ...this.#pods.map(restoredPod),
    ];
  }

  #restoredNode(node: Node, addresses: ReadonlyMap<string, string>, cloud: boolean): Node {
    const { name } = node.metadata;
    const { volumesAttached: _, volumesInUse: _used, ...status } = node.status;
    const block = this.#blocks.get(name);
    const zone = this.#machines.get(name)?.zone ?? DEFAULT_ZONE;
    return {
      ...node,
      spec: {
        ...node.spec,
        ...(block !== undefined && { podCIDR: block, podCIDRs: [block] }),
        ...(cloud && { providerID: `kubarium://${zone}/${name}` }),
      },
      status: {
        ...status,
        addresses: [
          { type: "InternalIP", address: addresses.get(name) ?? "" },
          { type: "Hostname", address: name },
        ],
      },
    };
  }
}

const isEnding = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp !== undefined || isPodTerminal(pod) || controllerOf(pod)?.kind === "Job";

const KUBELET_LABEL = /^(?:beta\.)?kubernetes\.io\/(?:arch|os|hostname)$/;

/** The node labels that the kubelet sets. It would otherwise overwrite them with the simulated machine's values. */
const kubeletLabels = ({ metadata }: Node): Record<string, string> =>
  Object.fromEntries(Object.entries(metadata.labels ?? {}).filter(([key]) => KUBELET_LABEL.test(key)));

interface Kinds {
  readonly Node: Node;
  readonly Service: Service;
  readonly Pod: Pod;
  readonly PersistentVolume: PersistentVolume;
}

/** The dump reader has already decoded each object by its kind. */
const objectsOfKind = <K extends keyof Kinds>({ objects }: Twin, kind: K): readonly Kinds[K][] =>
  objects.filter((object): object is typeof object & Kinds[K] => object.kind === kind);

const isAccess = (body: unknown): body is ApiObject =>
  isRecord(body) && String(body["kind"]).startsWith("ClusterRole");

function restoredPod(pod: Pod): Pod {
  const { conditions = [], ...status } = pod.status;
  return {
    ...pod,
    status: { ...status, conditions: conditions.filter(({ type }) => !RECOMPUTED_CONDITIONS.has(type)) },
  };
}

/** Machine IPs by name. */
function addressesOf({ machines = [] }: ClusterConfig): ReadonlyMap<string, string> {
  const of = (role: string, ip: (i: number) => string): [string, string][] =>
    machines.filter((one) => one.role === role).map(({ name }, i) => [name, ip(i + 1)]);
  return new Map([...of("master", masterIp), ...of("worker", workerIp)]);
}
