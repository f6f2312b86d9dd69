/** Chooses the local address on which to serve a class. */
import { networkInterfaces, type NetworkInterfaceInfo } from "node:os";

export interface Network {
  readonly address: string;
  /** The interface name. */
  readonly name: string;
}

/** Private addresses (RFC 1918) and carrier-grade NAT (RFC 6598). */
const LOCAL = /^(?:10\.|192\.168\.|172\.(?:1[6-9]|2\d|3[01])\.|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.)/;
/** Interfaces of virtual machines, containers and VPN tunnels. */
const VIRTUAL =
  /^(?:docker|br-|veth|virbr|vmnet|vboxnet|vEthernet|cni|flannel|cali|lxc|tun|tap|utun|wg|tailscale|zt)/;
/** The same, under the names that only Windows and macOS use. */
const VIRTUAL_ON_DESKTOP = /^(?:VMware|VirtualBox|Tailscale|ZeroTier|OpenVPN|bridge1\d\d)/;

/** Candidate private networks for a class, most likely first. */
export function localNetworks(
  found: NodeJS.Dict<Pick<NetworkInterfaceInfo, "address" | "family" | "internal">[]> = networkInterfaces(),
): readonly Network[] {
  const networks = Object.entries(found).flatMap(([name, addresses = []]) =>
    addresses
      .filter(({ address, family, internal }) => !internal && family === "IPv4" && LOCAL.test(address))
      .map(({ address }) => ({ address, name })),
  );
  const isVirtual = ({ name }: Network): boolean => VIRTUAL.test(name) || VIRTUAL_ON_DESKTOP.test(name);
  return [...networks.filter((network) => !isVirtual(network)), ...networks.filter(isVirtual)];
}

/** Reachable only from this machine or through a tunnel. */
const LOOPBACK = "127.0.0.1";

const WITHOUT_NETWORK = `This machine is not on a local network, so other devices cannot open this URL.
Connect to a network and restart, or use --host ADDRESS to set an address that students can reach.`;

/** Returns the address to listen on, with any advice for the teacher. */
export function chooseListenHost(
  { host, address }: { readonly host: string | undefined; readonly address: string | undefined },
  networks: readonly Network[],
): { readonly host: string; readonly advice?: string } {
  if (host !== undefined || address !== undefined) return { host: host ?? LOOPBACK };
  const [chosen, ...others] = networks;
  if (chosen === undefined) return { host: LOOPBACK, advice: WITHOUT_NETWORK };
  if (others.length === 0) return { host: chosen.address };
  const all = others.map((other) => `${other.address} (${other.name})`).join(", ");
  const advice = `This URL is on the network ${chosen.name}. This machine is also on: ${all}.
If your students use one of those networks, restart with --host ADDRESS.`;
  return { host: chosen.address, advice };
}
