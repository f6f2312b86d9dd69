import type { FaultName } from "../../shared/contracts/faults";
import { firstPart } from "../../shared/text/path";
import { SECOND } from "../../machine/kernel/time";
import type { Source } from "../source";
import { because, type Reason } from "./reasons";

/** Reasons for the listed faults that are active, optionally filtered by target. */
export function faultReasons(
  { cluster, standing }: Source,
  faults: readonly FaultName[],
  matchesTarget: (target: string) => boolean = () => true,
): Reason[] {
  return (standing?.faults ?? [])
    .filter(({ fault, target }) => faults.includes(fault) && matchesTarget(target))
    .map(({ fault, target }) => {
      const host = firstPart(target);
      const seconds = Math.round((cluster.kernel.network.hosts.get(host)?.clockOffset ?? 0) / SECOND);
      return because("fault", { fault, target, host, seconds });
    });
}

export function slowDisk({ cluster, standing }: Source, host: string): Reason[] {
  const times = (standing && cluster.kernel.network.hosts.get(host)?.disk.slowdown) ?? 1;
  return times > 1 ? [because("slow-disk", { host, times })] : [];
}

/** Reports delay or loss on the host's link to the API load balancer. */
export function badLink({ cluster, standing }: Source, host: string): Reason[] {
  const { network } = cluster.kernel;
  const [from, to] = [network.hosts.get(host), network.hosts.get("load-balancer")];
  const { delay = 0, lossPpm = 0 } = (standing && from && to && network.fault(from, to)) ?? {};
  return delay + lossPpm > 0
    ? [because("bad-link", { host, ms: delay / 1000, percent: lossPpm / 10_000 })]
    : [];
}

/** Faults on a machine that do not make it unready. */
export const minorFaults = (source: Source, host: string): Reason[] => [
  ...faultReasons(
    source,
    ["process-frozen", "disk-full", "clock-skew", "certificate-expired"],
    (target) => firstPart(target) === host && !isNodeAgent(host, target),
  ),
  ...slowDisk(source, host),
  ...badLink(source, host),
];

export const isNodeAgent = (host: string, target: string): boolean =>
  target === `${host}/kubelet` || target === `${host}/containerd`;
