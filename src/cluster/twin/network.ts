/** Derives a twin's address ranges from its dump, where the simulation can use them. */
import { ipNumber, ipText } from "../../shared/encoding/ipv4";
import type { Node, Service } from "../../kubernetes/api/types";
import { defaultClusterNetwork, type ClusterNetwork } from "../topology";

/** Address prefixes of the simulated machines and external hosts. */
const RESERVED_RANGES = /^10\.(?:0|255)\./;
const MAX_SERVICE_PREFIX = 24;
const POD_PREFIX = 16;

/** The smallest CIDR that contains all addresses and has a prefix length of at most `prefix`. */
function enclosingCidr(
  addresses: readonly number[],
  prefix: number,
): { readonly from: number; readonly cidr: string } {
  const [min, max] = [Math.min(...addresses), Math.max(...addresses)];
  let length = 32;
  let size = 1;
  const isIn = (): boolean => length <= prefix && Math.floor(min / size) === Math.floor(max / size);
  for (; !isIn(); length--) size *= 2;
  const from = Math.floor(min / size) * size;
  return { from, cidr: `${ipText(from)}/${length}` };
}

/** Pod CIDRs by node: those of the dump if all are distinct and usable, otherwise the defaults. */
export function podBlocks(nodes: readonly Node[], defaults: ClusterNetwork): ReadonlyMap<string, string> {
  const dumped = nodes.map(({ spec }) => spec.podCIDR ?? "");
  const allUsable =
    new Set(dumped).size === nodes.length &&
    dumped.every((block) => /^10\.[\d.]+\.0\/24$/.test(block) && !RESERVED_RANGES.test(block));
  const [first = ""] = defaults.pods.split("/");
  const blockOf = (i: number): string => `${ipText(ipNumber(first) + i * 256)}/24`;
  return new Map(nodes.map(({ metadata }, i) => [metadata.name, allUsable ? dumped[i]! : blockOf(i)]));
}

export function networkOf(
  services: readonly Service[],
  dns: Service | undefined,
  blocks: Iterable<string>,
  workers: number,
): ClusterNetwork {
  const defaults = defaultClusterNetwork(workers);
  const pods = [...blocks].map((block) => ipNumber(block.slice(0, -3)));
  const range = pods.length === 0 ? defaults.pods : enclosingCidr(pods, workers > 200 ? 10 : POD_PREFIX).cidr;
  const taken = services
    .map(({ spec }) => spec.clusterIP ?? "")
    .filter((ip) => /^\d+\.\d+\.\d+\.\d+$/.test(ip));
  if (taken.length === 0) return { ...defaults, pods: range };
  const { from, cidr } = enclosingCidr(taken.map(ipNumber), MAX_SERVICE_PREFIX);
  return {
    services: cidr,
    api: ipText(from + 1),
    dns: dns?.spec.clusterIP ?? ipText(from + 10),
    pods: range,
  };
}
