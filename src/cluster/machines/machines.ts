import { MAX_WORKERS, type MachineSpec } from "../../shared/contracts/machine-spec";
import { addressBits, isWithin, parseCidr } from "../../kubernetes/api/notation/cidr";
import { Cloud } from "../../kubernetes/cloud/cloud";
import { cloudControllerManagerProgram } from "../../kubernetes/cloud/cloud-controller-manager";
import type { Host, PacketRules } from "../../machine/kernel/host";
import type { Kernel } from "../../machine/kernel/kernel";
import type { Process, Program } from "../../machine/kernel/process";
import { MS, SECOND } from "../../machine/kernel/time";
import { containerdProgram } from "../../kubernetes/node/runtime/containerd";
import { RESTART_DELAY } from "../../kubernetes/node/runtime/defaults";
import { containersOn } from "../../kubernetes/node/runtime/shims";
import { CONFIG_FILE, configurationOf } from "../../kubernetes/node/kubelet/configuration";
import { kubeletProgram } from "../../kubernetes/node/kubelet/program";
import { kubeProxyProgram } from "../../kubernetes/node/kube-proxy/kube-proxy";
import { policyAgentProgram } from "../../kubernetes/node/policy/policy-agent";
import type { KubeletOptions } from "../../kubernetes/node/kubelet/options";
import type { ClusterConfig } from "../commands";
import { settingsChecker, withSettingsCheck } from "../settings/startup";
import { componentPrograms } from "../components/components";
import { COMPONENT_IMAGES } from "../bootstrap/images";
import { loadBalancerProgram, type LoadBalancerConfig } from "./load-balancer";
import {
  KUBE_PROXY_MANIFEST,
  MANIFEST_DIRECTORY,
  STOPPED_MANIFEST_DIRECTORY,
} from "../../shared/contracts/start-stop";
import { masterManifests, type Manifests } from "../bootstrap/manifests";
import { kubeProxyManifest } from "../bootstrap/proxy-addon";
import type { Recorded } from "../recorded";
import {
  addMachine,
  addExternalHosts,
  ADDRESSES,
  DEFAULT_ZONE,
  defaultClusterNetwork,
  zoneOf,
  type ClusterNetwork,
} from "../topology";
import type { RestoredTwin } from "../twin/restored-twin";
import { twinRestorer } from "../twin/twin-restorer";
import { diskFiles } from "../../machine/userland/filesystem/disk-files";
import type { Folders } from "../../machine/userland/filesystem/files";
import { programs } from "../../machine/userland/programs";
import { sshdProgram } from "../../tools/terminal/sshd";
import { Terminals } from "../../tools/terminal/terminal";
import { Users } from "../traffic/users";
import { workstationAddress } from "../traffic/published-site";
import { Workstation } from "./workstation";
import { provisionNode } from "./node-disk";
import { provisionWorkstation, addHostsEntry } from "./workstation-disk";
import { world } from "../../machine/world";
import { sameItems } from "../../shared/data/deep-equal";
import type { ControlPlaneMode } from "../../shared/contracts/control-plane";
import type { Machine } from "../../tools/terminal/machine-system";

/** systemd's restart delay for the kubelet (kubelet.service: RestartSec=10). */
const KUBELET_RESTART = 10 * SECOND;
/** ssh.service sets no delay, so systemd's DefaultRestartSec applies. */
const SSHD_RESTART = 100 * MS;
const OTHER_RESTART = 3 * SECOND;

const MASTER_KUBELETS: Readonly<Record<ControlPlaneMode, Partial<KubeletOptions>>> = {
  dedicated: { taints: [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }] },
  managed: { standalone: true, offline: true },
  shared: {},
};

/** Creates a cluster's machines and external hosts, and installs their software. */
export class Machines {
  readonly kernel: Kernel;
  readonly config: ClusterConfig;
  readonly workstation: Workstation;
  /** The workstation's terminals and files. */
  readonly terminals: Terminals;
  readonly workstationFiles: Folders;
  readonly users: Users;
  /** The cloud provider; undefined for an on-premises cluster. */
  readonly cloud: Cloud | undefined;
  readonly #workstation: Host;
  /** All masters, including those that are still joining. The array is replaced when a master is created or deleted. */
  masters: readonly Host[];
  readonly loadBalancer: LoadBalancerConfig;
  /** The configured machines of each role, in order. */
  readonly #specs: Readonly<Record<MachineSpec["role"], readonly MachineSpec[]>>;
  readonly #founders: readonly Host[];
  readonly #zones = new Map<string, string>();
  /** The initial state, if the cluster is a twin. */
  readonly restored: RestoredTwin | undefined;
  readonly #network: ClusterNetwork;
  #lastWorker = 0;

  constructor(kernel: Kernel, config: ClusterConfig, recorded: Recorded) {
    this.kernel = kernel;
    this.config = config;
    this.restored = config.twin === undefined ? undefined : twinRestorer.get()(config, config.twin);
    this.#network = this.restored?.network ?? defaultClusterNetwork(config.workers);
    const outside = addExternalHosts(kernel);
    this.workstation = new Workstation({ ip: ADDRESSES.loadBalancer, port: ADDRESSES.apiPort });
    this.#workstation = outside.workstation;
    this.terminals = new Terminals({
      ...provisionWorkstation(outside.workstation, config),
      published: (name) => workstationAddress(recorded, name),
    });
    outside.workstation.disk.provision(KUBE_PROXY_MANIFEST, {
      asText: () => kubeProxyManifest(this.#network),
    });
    this.workstationFiles = diskFiles(outside.workstation.disk);
    this.users = new Users(recorded, kernel.network, config);
    this.cloud = config.cloud ? new Cloud(outside.cloud) : undefined;
    for (const disk of this.restored?.disks ?? []) this.cloud?.addDisk(disk);
    const of = (role: MachineSpec["role"]) => (config.machines ?? []).filter((entry) => entry.role === role);
    this.#specs = { master: of("master"), worker: of("worker") };
    this.masters = Array.from({ length: config.masters }, (_, i) =>
      addMachine(kernel, "master", i + 1, this.#specs.master[i]),
    );
    this.loadBalancer = { backends: this.masters };
    this.#founders = [...this.masters];
    const install = (host: Host, name: string, program: Parameters<Host["addUnit"]>[0]["program"]): void =>
      host.addUnit({ name, program, restartDelay: OTHER_RESTART });
    install(outside.loadBalancer, "haproxy", loadBalancerProgram(ADDRESSES.apiPort, this.loadBalancer));
    install(outside.workstation, "kubectl", this.workstation.program);
    install(outside.users, "users", this.users.program);
    if (this.cloud !== undefined) install(outside.cloud, "cloud", this.cloud.program);
    for (const h of Object.values(outside)) h.powerOn();
    outside.workstation.packetRules = this.#serviceRoute();
    for (const [i, host] of this.masters.entries()) this.installMaster(host, i + 1, this.#specs.master[i]);
    for (let i = 0; i < config.workers; i++) this.addWorker();
  }

  /** The node whose packet rules route the workstation's traffic to Service IPs: a master, unless they are managed. */
  get serviceGateway(): Host | undefined {
    const candidates =
      this.config.controlPlane === "managed"
        ? [...this.kernel.network.hosts.values()].filter(({ kind }) => kind === "worker")
        : this.masters;
    return candidates.find(({ packetRules }) => packetRules !== undefined);
  }

  #serviceRoute(): PacketRules {
    const services = parseCidr(this.#network.services);
    return (dst, _incoming, source) => {
      if (services === undefined || !isWithin(addressBits(dst.ip) ?? "", services)) return undefined;
      return this.serviceGateway?.packetRules?.(dst, false, source);
    };
  }

  canAddWorkers(count: number): boolean {
    return this.#lastWorker + count <= MAX_WORKERS;
  }

  addWorker(): void {
    const i = ++this.#lastWorker;
    const spec = this.#specs.worker[i - 1];
    const host = addMachine(this.kernel, "worker", i, spec);
    this.#writeManifests(host, new Map());
    if (this.config.empty === true) host.disabledUnits.add("containerd").add("kubelet");
    const apiServer = { ip: ADDRESSES.loadBalancer, port: ADDRESSES.apiPort };
    this.#installNode(host, i, { apiServer }, spec);
  }

  /** Returns a machine's zone, or "" for a host outside the cluster. */
  zoneOf(name: string): string {
    return this.#zones.get(name) ?? "";
  }

  /** Removes a worker permanently from the network and the cloud. */
  removeWorker(host: Host): void {
    this.kernel.fact("remove-worker", host.name, {});
    this.cloud?.removeMachine(host.name);
    this.kernel.network.removeHost(host);
    for (const { fault } of this.kernel.faults.active) this.kernel.faults.note(fault, host.name, false);
  }

  /** The running processes of a pod's containers, on any host. */
  containerProcesses(namespace: string, pod: string, container?: string): Process[] {
    const found: Process[] = [];
    for (const host of this.kernel.network.hosts.values()) {
      for (const c of containersOn(host)) {
        const { config } = c.sandbox;
        if (config.namespace !== namespace || config.name !== pod || !c.alive) continue;
        if (container !== undefined && c.config.name !== container) continue;
        if (c.process !== undefined) found.push(c.process);
      }
    }
    return found;
  }

  /** The static pods that kubeadm generates for a master. */
  manifestsOf(host: Host): Manifests {
    return masterManifests({
      name: host.name,
      ip: host.ip,
      cloud: this.config.cloud && this.restored === undefined,
      network: this.#network,
      masters: this.masters,
      isManaged: host.isManaged,
      joinsEtcd: !sameItems(this.masters, this.#founders),
    });
  }

  installMaster(host: Host, i: number, spec?: MachineSpec): void {
    const { cloud, controlPlane = "dedicated" } = this.config;
    host.isManaged = controlPlane === "managed";
    this.#writeManifests(host, this.manifestsOf(host));
    const apiServer = { ip: host.ip, port: ADDRESSES.apiPort };
    if (cloud && this.restored?.lacksCloudManager(host.name) === true)
      this.#installUnit(
        host,
        "cloud-controller-manager",
        cloudControllerManagerProgram({ ...apiServer, cloudIp: ADDRESSES.cloud }),
      );
    this.#installNode(host, i, { apiServer, ...MASTER_KUBELETS[controlPlane] }, spec);
  }

  #writeManifests(host: Host, manifests: Manifests): void {
    if (this.restored !== undefined) {
      this.restored.provisionDisk(host, manifests, this.masters);
      return;
    }
    const directory = this.config.empty === true ? STOPPED_MANIFEST_DIRECTORY : MANIFEST_DIRECTORY;
    for (const [file, pod] of manifests) host.disk.provision(`${directory}/${file}`, pod);
  }

  /** Installs a component as a systemd unit, so that a twin has no more pods than the original cluster. */
  #installUnit(host: Host, name: string, program: Program): void {
    host.addUnit({ name, program, restartDelay: OTHER_RESTART });
  }

  #installNode(host: Host, i: number, options: KubeletOptions, spec?: MachineSpec): void {
    const { cloud } = this.config;
    const named = new Set(this.#specs.worker.flatMap((entry) => entry.zone ?? []));
    // A twin's machine has no known zone unless the dump gives one.
    const defaultZone = this.restored === undefined ? zoneOf(i, [...named]) : "";
    this.#zones.set(host.name, spec?.zone ?? defaultZone);
    const zone = spec?.zone ?? (defaultZone || DEFAULT_ZONE);
    const { taints = [] } = options;
    const components = componentPrograms(this.#network, host, false);
    const restored = this.restored && componentPrograms(this.#network, host, true);
    host.addUnit({
      name: "containerd",
      program: containerdProgram({
        preloadedImages: [
          ...Object.values(COMPONENT_IMAGES),
          ...(this.restored?.stubs.imagesOn(host.name) ?? []),
        ],
        programs: withSettingsCheck(components, host, this.#network, restored),
        announcesRoutes: !cloud,
        needsNetworkFile: true,
        ...(this.restored !== undefined && { cast: this.restored.stubs }),
      }),
      restartDelay: RESTART_DELAY,
    });
    const kubelet: KubeletOptions = {
      ...options,
      taints: [...taints, ...(spec?.taints ?? [])],
      // With a cloud, the cloud-controller-manager sets the zone label.
      labels: { ...spec?.labels, ...(!cloud && { "topology.kubernetes.io/zone": zone }) },
      ...(spec?.pods !== undefined && { maxPods: spec.pods }),
      ...(spec?.resources !== undefined && { resources: spec.resources }),
      ...this.restored?.kubeletOptionsOf(host.name),
      externalCloudProvider: cloud,
      manifestDirectory: MANIFEST_DIRECTORY,
      configFile: CONFIG_FILE,
      isFlag: (name) => settingsChecker.get().isFlag("kubelet", name),
      readYaml: (text) => programs.get().yaml.read(text),
    };
    host.disk.provision(CONFIG_FILE, configurationOf(kubelet));
    host.addUnit({ name: "kubelet", program: kubeletProgram(kubelet), restartDelay: KUBELET_RESTART });
    const machine = provisionNode(host, this.masters, this.#network.api);
    addHostsEntry(this.#workstation, host);
    // A managed master is outside the user's cloud account, and runs nothing for pods or logins.
    if (!host.isManaged) {
      this.#installNodeServices(machine);
      this.cloud?.addMachine(host, zone);
    }
    if (this.restored?.isOff(host.name) !== true) host.powerOn();
  }

  #installNodeServices(machine: Machine): void {
    const { host } = machine;
    const apiServer = { ip: ADDRESSES.loadBalancer, port: ADDRESSES.apiPort };
    host.addUnit({
      name: "policy-agent",
      program: policyAgentProgram({ apiServer }),
      restartDelay: OTHER_RESTART,
    });
    if (this.restored?.lacksProxy(host.name) === true)
      this.#installUnit(host, "kube-proxy", kubeProxyProgram({ apiServer, clusterCidr: this.#network.pods }));
    host.addUnit({ name: "sshd", program: sshdProgram(machine), restartDelay: SSHD_RESTART });
    for (const { name, program, files } of world.units.get()) {
      host.addUnit({ name, program, restartDelay: OTHER_RESTART });
      host.disabledUnits.add(name);
      for (const [path, asText] of Object.entries(files)) host.disk.provision(path, { asText });
    }
  }
}
