import { isStopped } from "../../cluster/start-stop/is-stopped";
import { SECOND } from "../../machine/kernel/time";
import { isComponent } from "../../shared/contracts/components";
import { hasQuorum } from "../narration/cluster-health";
import { obstacleTo } from "../narration/obstacles";
import { leaderOf } from "../narration/path";
import type { Source } from "../source";
import { missingDependency } from "../start-stop/component-state";
import { outages, processImpairments, withFailures, writeFailures } from "./failures";
import { faultReasons } from "./faults";
import { missingComponents, notRunningReasons } from "./component-reasons";
import { because, type Reason, type Why } from "./reasons";
import { hostProblems, controlPlaneProblems, membershipReasons } from "./cluster-health";
import { operationOn } from "../views/master-view";

/** Components that use leader election. */
const ELECTED = new Set(["kube-scheduler", "kube-controller-manager", "cloud-controller-manager"]);

export function whyProcess(source: Source, host: string, name: string): Why {
  const problems = controlPlaneProblems(source);
  return {
    time: source.time,
    really: withFailures(
      [...processDownReasons(source, host, name), ...processImpairments(source, host, name)],
      problems.length > 0 ? writeFailures(source) : [],
    ),
    reasons:
      problems.length > 0
        ? problems
        : [
            ...membershipReasons(source, host),
            ...dependencyReasons(source, host, name),
            ...roleOf(source, host, name),
          ],
    from: [`${host}/${name}`, host],
    verdicts: [],
  };
}

/** Other components that a started component is waiting for. */
function dependencyReasons(source: Source, host: string, name: string): readonly Reason[] {
  const machine = source.standing && source.cluster.kernel.network.hosts.get(host);
  if (machine?.powered !== true || isStopped(source.cluster, machine, name)) return [];
  if (name === "kube-proxy" && !machine.processes.has(name))
    return [
      ...missingComponents(source, "kube-controller-manager", "kube-scheduler"),
      ...hostProblems(source, host),
    ];
  const needs = missingDependency(machine, name);
  return needs ? notRunningReasons(source, machine, needs) : [];
}

export function processDownReasons(source: Source, host: string, process: string): readonly Reason[] {
  const machine = source.standing && source.cluster.kernel.network.hosts.get(host);
  const off = outages(source, host);
  if (off.length > 0 || machine === undefined) return off;
  if (!machine.processes.has(process) && operationOn(source.cluster, host)) return [];
  return machine.processes.get(process)?.alive === true
    ? faultReasons(source, ["process-frozen"], (target) => target === `${host}/${process}`)
    : notRunningReasons(source, machine, process);
}

export function roleOf(
  { cluster, standing, time }: Source,
  host: string,
  process: string,
): readonly Reason[] {
  const running = standing && cluster.kernel.network.hosts.get(host)?.processes.get(process);
  if (running === undefined || running.frozen) return [];
  const { role, leading } = (running.view ?? {}) as { readonly role?: string; readonly leading?: boolean };
  const leader = ELECTED.has(process) ? leaderOf(cluster, process) : undefined;
  const isAlone =
    [...cluster.kernel.network.hosts.values()].filter(({ kind }) => kind === "master").length < 2;
  if (
    standing &&
    (role === "leader" || (leader !== undefined && leading) || leader === `${host}/${process}`)
  ) {
    const lacksSuccessor =
      process === "etcd"
        ? !hasQuorum({ ...standing, together: standing.together - 1 })
        : isComponent(process) && !!obstacleTo(cluster, standing, { component: process, successorOf: host });
    return [because("leads", { process, isAlone, ...(lacksSuccessor && !isAlone && { lacksSuccessor }) })];
  }
  if (leader !== undefined) return [because("stands-by", { process, leader: leader.split("/", 1)[0] ?? "" })];
  return [because("runs", { process, seconds: Math.round((time - running.startedAt) / SECOND) })];
}
