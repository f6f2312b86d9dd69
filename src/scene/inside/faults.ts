/** Determines which faults affect a component. */
import type { FaultName } from "../../shared/contracts/faults";
import { baseName, firstPart } from "../../shared/text/path";
import type { Cluster } from "../../cluster/cluster";
import { memberOf } from "../../cluster/components/member-of";
import type { Host } from "../../machine/kernel/host";
import type { Message } from "../../machine/kernel/message";
import { messageView } from "../views/message-view";
import type { Backlog, ComponentFault } from "./fault-types";

/** The process on the same machine that each component depends on. */
const LOCAL_DEPENDENCIES: Readonly<Record<string, string>> = {
  kubelet: "containerd",
  containerd: "kubelet",
  "kube-apiserver": "etcd",
};
const MAX_LISTED = 3;

/** A message's label without its specifics: `MODIFIED pods`, `PUT leases`, `append`. */
function kindOf(message: Message): string {
  const { label = "", shape } = messageView(message) ?? {};
  if (shape === "call") return `${message.kind} · ${baseName(message.from.name)}`;
  return firstPart(label.split(" · ")[0] ?? "").trim();
}

/** The backlog of the component if it is frozen, otherwise of its frozen dependency. */
export function backlogOf({ recorded }: Cluster, host: Host, component: string): Backlog | undefined {
  const process = [component, LOCAL_DEPENDENCIES[component] ?? ""]
    .map((name) => host.processes.get(name))
    .find((one) => one?.frozen);
  if (!process?.freezer) return undefined;
  const unread = process.freezer.unread.filter(({ kind }) => kind !== "cancel" && kind !== "end");
  const counts = new Map<string, number>();
  // List messages caused by users before heartbeats.
  for (const kind of unread.toSorted((a, b) => Number(a.quiet) - Number(b.quiet)).map(kindOf))
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const all = [...counts].map(([label, count]) => ({ label, count }));
  const mostFrequent = all
    .slice(MAX_LISTED)
    .toSorted((a, b) => b.count - a.count)
    .slice(0, 1);
  const member = process.name === "etcd" ? memberOf(host) : undefined;
  return {
    process: process.name,
    isMachine: host.frozen,
    since: process.freezer.since,
    unread: unread.length,
    kinds: [...all.slice(0, MAX_LISTED), ...mostFrequent],
    revisionsBehind: member ? recorded.revision - member.revision : 0,
  };
}

/** @param name the name of the process whose rounds are shown */
export function faultsAffecting(host: Host, name: string): ComponentFault[] {
  const { faults, network } = host.kernel;
  const here = (fault: FaultName): boolean =>
    faults.active.some((one) => one.fault === fault && one.target === host.name);
  const anywhere = (fault: FaultName): boolean => faults.active.some((one) => one.fault === fault);
  const links = [...network.hosts.values()].filter((to) => to !== host).map((to) => network.fault(host, to));
  // A single degraded link is attributed to the machine at its other end.
  const mostly = (what: "delay" | "lossPpm"): boolean =>
    2 * links.filter((link) => link?.[what]).length > links.length;
  const isKubelet = name === "kubelet";
  const stores = name === "etcd" || name === "kube-apiserver";
  const affecting: readonly (ComponentFault | false)[] = [
    isKubelet && here("shutdown") && "shutdown",
    isKubelet && here("disk-full") && "disk-full",
    isKubelet && anywhere("registry-outage") && "registry-outage",
    stores && anywhere("etcd-full") && "etcd-full",
    stores && host.disk.slowdown > 1 && "slow-disk",
    name === "kube-apiserver" && here("certificate-expired") && "certificate-expired",
    here("clock-skew") && "clock-skew",
    mostly("delay") && "slow-link",
    mostly("lossPpm") && "lossy-link",
  ];
  return affecting.filter((one) => one !== false);
}
