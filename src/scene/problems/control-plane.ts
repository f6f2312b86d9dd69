/** Problems of etcd, the API and leader election. */
import { memberOf } from "../../cluster/components/member-of";
import { SECOND } from "../../machine/kernel/time";
import type { ProcessView } from "../model/hosts";
import type { ProblemSubject } from "../model/problems";
import { renewedAt } from "../true-time";
import { isStarting } from "../why/components";
import type { ProblemCollector, ProblemInput } from "./input";

export const ELECTED_COMPONENTS = ["kube-controller-manager", "kube-scheduler", "cloud-controller-manager"];

export const instancesOf = ({ hosts, cluster }: ProblemInput, name: string): readonly ProcessView[] =>
  cluster.machines.masters.flatMap(
    (master) => hosts.get(master.name)?.processes.filter((process) => process.name === name) ?? [],
  );

/** Selects an instance of a control plane component, preferring one that does not run, then one with a fault. */
function instanceOf(input: ProblemInput, name: string): ProblemSubject {
  const instances = instancesOf(input, name);
  const isImpaired = ({ host }: ProcessView): boolean => {
    const { isCutOff, faults, diskSlowdown } = input.hosts.get(host) ?? {};
    return Boolean(isCutOff ?? faults ?? diskSlowdown);
  };
  const instance =
    instances.find(({ alive, frozen }) => !alive || frozen) ?? instances.find(isImpaired) ?? instances[0];
  return { kind: "process", id: instance?.id ?? "" };
}

export function addControlPlaneProblems(input: ProblemInput, found: ProblemCollector): void {
  const { writes, writeTime, etcdUp: up, etcdTotal: total } = input.health;
  const etcd = instanceOf(input, "etcd");
  const error = { values: {}, severity: "error" } as const;
  const warning = { severity: "warning", subject: etcd } as const;
  const noApi = { ...error, key: "no-api", subject: instanceOf(input, "kube-apiserver") } as const;
  const count = input.health.etcdClusters;
  if (count) found.actual.push({ ...error, key: "etcd-split", values: { count }, subject: etcd });
  if (writes === "no-quorum" || writes === "no-api") found.reported.push(noApi);
  const machines = [...input.hosts.values()].filter(({ kind }) => kind === "master" || kind === "worker");
  // The failure of the only machine is the whole problem.
  const isOnlyMachine = input.cluster.config.controlPlane === "shared" && machines.length === 1;
  if (isOnlyMachine && !machines[0]?.powered) return;
  if (writes === "no-quorum") {
    if (!addStarting(input, found, "etcd", Math.floor(total / 2) + 1 - up))
      found.actual.push({ ...error, key: "no-quorum", values: { up, total }, subject: etcd });
    return;
  }
  if (writes === "no-api" && !addStarting(input, found, "kube-apiserver", 1)) found.actual.push(noApi);
  // `found.actual` already contains the underlying fault.
  if (writes === "no-space") found.reported.push({ ...error, key: "no-space", subject: etcd });
  if (writes === "electing") found.actual.push({ ...warning, key: "electing", values: {} });
  if (up < total) found.actual.push({ ...warning, key: "etcd-members", values: { up, total } });
  if (writeTime) found.actual.push({ ...warning, key: "slow-writes", values: { micros: writeTime } });
  // While writes fail, every Lease expires.
  if (writes !== "ok") return;
  for (const name of ELECTED_COMPONENTS) {
    // With `--leader-elect=false`, an instance acts without a Lease.
    const count = instancesOf(input, name).filter(({ role }) => role === "leading").length;
    const subject = instanceOf(input, name);
    if (count > 1)
      found.actual.push({ ...warning, key: "several-leaders", values: { name, count }, subject });
    if (count === 0 && isLeaseExpired(input, name))
      found.add({ ...error, key: "no-leader", values: { name }, subject });
  }
}

/** Reports progress and returns true if the user has just started at least `needed` instances that do not serve yet. */
function addStarting(
  { cluster }: ProblemInput,
  found: ProblemCollector,
  name: string,
  needed: number,
): boolean {
  const starting = cluster.machines.masters.filter(
    (master) =>
      isStarting({ cluster, time: cluster.kernel.now }, master, name) &&
      !(name === "etcd" && memberOf(master)),
  );
  if (starting.length < needed) return false;
  // `machines.ts` reports an instance that has no process yet.
  for (const { name: host } of starting.filter(({ processes }) => processes.has(name))) {
    const subject: ProblemSubject = { kind: "process", id: `${host}/${name}` };
    found.actual.push({ key: "component-starting", values: { host, name }, severity: "progress", subject });
  }
  return true;
}

function isLeaseExpired({ cluster: { recorded, machines, kernel } }: ProblemInput, name: string): boolean {
  const lease = recorded.leases.get(`kube-system/${name}`);
  if (lease === undefined) return false;
  const { holderIdentity = "", leaseDurationSeconds = 0 } = lease.spec;
  const holder = machines.masters.find((master) => holderIdentity.startsWith(`${master.name}_`));
  // A Lease from a dump names a holder that is not simulated.
  if (holder === undefined) return holderIdentity === "";
  return kernel.now > renewedAt(lease, holder) + leaseDurationSeconds * SECOND;
}
