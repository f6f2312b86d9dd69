import { compareText } from "../../../shared/text/compare";
import type { Host } from "../../../machine/kernel/host";
import { CNI_FOLDER } from "./cri/network";
import { traitOf } from "../../../machine/world";

/** The file that stores the node's pod IP prefix, e.g. `10.244.3.`. */
export const CNI_CONFIG = "cni/net.d/10-containerd-net.conflist";
const BRIDGE = `${CNI_FOLDER}10-bridge.conflist`;
const IS_CONFIGURATION = /^[^/]+\.(?:conf|conflist|json)$/;
const LAST = "cni/networks/last_reserved_ip";

/** Allocates pod IPs from the node's /24, like the host-local IPAM plugin. */
export class Cni {
  readonly #host: Host;
  readonly #announces: boolean;
  readonly #needsFile: boolean;
  readonly #taken = new Set<string>();

  /**
   * @param announces advertise the node's pod CIDR to routers (BGP), for clusters without cloud routes
   * @param needsFile require a configuration file in `CNI_FOLDER`
   */
  constructor(host: Host, announces: boolean, needsFile: boolean) {
    this.#needsFile = needsFile;
    this.#host = host;
    this.#announces = announces;
  }

  /** The pod IP prefix, e.g. `10.244.3.`; undefined until configured. */
  get prefix(): string | undefined {
    return this.#host.disk.read(CNI_CONFIG) as string | undefined;
  }

  /** True if pod addresses can be allocated. */
  get isReady(): boolean {
    return this.prefix !== undefined && (!this.#needsFile || this.#file !== undefined);
  }

  /** The active config file: the first by name, with a fast path for the default one. */
  get #file(): string | undefined {
    const { disk } = this.#host;
    if (disk.read(BRIDGE) !== undefined) return BRIDGE;
    return disk
      .list(CNI_FOLDER)
      .sort(compareText)
      .find((path) => IS_CONFIGURATION.test(path.slice(CNI_FOLDER.length)));
  }

  /** The error that currently prevents address allocation, if any. */
  get obstacle(): string | undefined {
    if (!this.isReady) return "cni plugin not initialized";
    const daemon = traitOf("cniDaemons", this.#file?.slice(CNI_FOLDER.length));
    return daemon === undefined || this.#host.processes.has(daemon.process) ? undefined : daemon.error;
  }

  /** Writes the configuration. Running pods keep their IPs. */
  configure(podCidr: string): void {
    const address = podCidr.split("/")[0] as string;
    const prefix = address.slice(0, address.lastIndexOf(".") + 1);
    if (prefix !== this.prefix) this.#host.disk.write(CNI_CONFIG, prefix);
    if (this.#announces) this.#host.kernel.network.setRoute(prefix, this.#host);
  }

  /** Reserves an IP that was allocated before a restart. */
  keep(ip: string): void {
    this.#taken.add(ip);
  }

  /** Allocates the next free address after the last one, or returns undefined if none is left. .1 is the bridge. */
  add(pod: string): string | undefined {
    const { prefix } = this;
    if (prefix === undefined) return undefined;
    const last = (this.#host.disk.read(LAST) as number | undefined) ?? 1;
    for (let i = 1; i <= 253; i++) {
      const n = ((last - 2 + i) % 253) + 2;
      const ip = prefix + String(n);
      if (this.#taken.has(ip)) continue;
      this.#taken.add(ip);
      this.#host.disk.write(LAST, n);
      this.#host.addAddress(ip, pod);
      return ip;
    }
    return undefined;
  }

  release(ip: string): void {
    this.#taken.delete(ip);
    this.#host.removeAddress(ip);
  }
}
