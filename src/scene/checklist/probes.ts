/** The checklist's probes. They send no message and draw no random number, so the run's hash is unaffected. */
import { ApiServerView } from "../../kubernetes/apiserver/view";
import type { Cluster } from "../../cluster/cluster";
import { SITE } from "../../cluster/traffic/published-site";
import { SECOND } from "../../machine/kernel/time";
import { RuleTable } from "../../kubernetes/node/kube-proxy/rule-table";
import type { Goal } from "../model/checklist";
import type { HealthView } from "../model/health";
import type { HostView } from "../model/hosts";
import type { PodView } from "../model/pods";
import { loadBalancerState } from "../start-stop/load-balancer-state";

/** The current frame's views. */
export interface ProbeInput {
  readonly cluster: Cluster;
  readonly health: HealthView;
  readonly masters: readonly HostView[];
  readonly workers: readonly HostView[];
  /** The pods of `web`. */
  readonly pods: readonly PodView[];
}

/** Users count as served for about this many requests after a success, so that partial failure does not flicker. */
const RECENT_REQUESTS = 10;

export const isRunning = ({ processes }: HostView, component: string): boolean =>
  processes.some(({ name, alive, frozen }) => name === component && alive && !frozen);

const hasLiveContainer = ({ containers }: PodView): boolean => containers.some(({ alive }) => alive);

/** A leader that has lost quorum does not count, even if it has not stepped down yet. */
const hasLeader = ({ health }: ProbeInput): boolean => health.quorum && health.writes !== "no-quorum";

/** Each API server uses the etcd member of its own machine. */
function isApiServerReady({ kernel }: Cluster, master: HostView): boolean {
  const view = kernel.network.host(master.id).processes.get("kube-apiserver")?.view;
  return (
    view instanceof ApiServerView &&
    view.started &&
    isRunning(master, "kube-apiserver") &&
    isRunning(master, "etcd") &&
    (master.etcd?.role === "leader" || master.etcd?.role === "follower") &&
    master.faults?.includes("certificate-expired") !== true
  );
}

function doRulesReachPod({ cluster, workers, pods }: ProbeInput): boolean {
  const addresses = new Set(pods.filter(hasLiveContainer).map(({ ip }) => ip));
  return workers.some(({ id }) =>
    RuleTable.of(cluster.kernel.network.host(id))
      ?.portsOf(SITE)
      .some((port) => port.cluster.some(({ ip }) => addresses.has(ip))),
  );
}

function areUsersServed({ cluster, pods }: ProbeInput): boolean {
  const { users } = cluster.machines;
  const rate = users.control.requestsPerSecond;
  if (rate <= 0 || users.service !== SITE) return false;
  if (!pods.some(hasLiveContainer) || loadBalancerState(cluster) === "pending") return false;
  return users.outcomes(Math.max(1, RECENT_REQUESTS / rate) * SECOND).ok > 0;
}

/** The probe for each goal, in checklist order. */
export const PROBES: readonly (readonly [Goal, (input: ProbeInput) => boolean])[] = [
  ["leader", hasLeader],
  ["api", (input) => hasLeader(input) && input.masters.some((one) => isApiServerReady(input.cluster, one))],
  ["pods", ({ pods }) => pods.some(({ recorded }) => recorded)],
  ["node", ({ workers }) => workers.some(({ node }) => node?.word === "Ready")],
  ["scheduled", ({ pods }) => pods.some(({ recorded, node }) => recorded && node !== "")],
  ["container", ({ pods }) => pods.some(hasLiveContainer)],
  ["rules", doRulesReachPod],
  ["users", areUsersServed],
];
