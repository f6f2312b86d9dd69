/** Derives a twin's address ranges from its dump, where the simulation can use them. */
import { ipNumber, ipText } from "../../../shared/ipv4";
import type { Node, Service } from "../../api/types";
import { usualNetwork, type ClusterNetwork } from "../topology";

/** Address prefixes of the simulated machines and external hosts. */
const OURS = /^10\.(?:0|255)\./;
const SMALLEST_SERVICES = 24;
const PODS = 16;

/** The smallest CIDR that contains all addresses and has a prefix length of at most `prefix`. */
function around(
  addresses: readonly number[],
  prefix: number,
): { readonly from: number; readonly cidr: string } {
  const [least, most] = [Math.min(...addresses), Math.max(...addresses)];
  let length = 32;
  let size = 1;
  const isIn = (): boolean => length <= prefix && Math.floor(least / size) === Math.floor(most / size);
  for (; !isIn(); length--) size *= 2;
  const from = Math.floor(least / size) * size;
  return { from, cidr: `${ipText(from)}/${length}` };
}

/** Pod CIDRs by node: those of the dump if all are distinct and usable, otherwise the defaults. */
export function podBlocks(nodes: readonly Node[], usual: ClusterNetwork): ReadonlyMap<string, string> {
  const theirs = nodes.map(({ spec }) => spec.podCIDR ?? "");
  const isWhole =
    new Set(theirs).size === nodes.length &&
    theirs.every((block) => /^10\.[\d.]+\.0\/24$/.test(block) && !OURS.test(block));
  const [first = ""] = usual.pods.split("/");
  const blockOf = (i: number): string => `${ipText(ipNumber(first) + i * 256)}/24`;
  return new Map(nodes.map(({ metadata }, i) => [metadata.name, isWhole ? theirs[i]! : blockOf(i)]));
}

export function networkOf(
  services: readonly Service[],
  dns: Service | undefined,
  blocks: Iterable<string>,
  workers: number,
): ClusterNetwork {
  const usual = usualNetwork(workers);
  const pods = [...blocks].map((block) => ipNumber(block.slice(0, -3)));
  const range = pods.length === 0 ? usual.pods : around(pods, workers > 200 ? 10 : PODS).cidr;
  const taken = services
    .map(({ spec }) => spec.clusterIP ?? "")
    .filter((ip) => /^\d+\.\d+\.\d+\.\d+$/.test(ip));
  if (taken.length === 0) return { ...usual, pods: range };
  const { from, cidr } = around(taken.map(ipNumber), SMALLEST_SERVICES);
  return {
    services: cidr,
    api: ipText(from + 1),
    dns: dns?.spec.clusterIP ?? ipText(from + 10),
    pods: range,
  };
}
