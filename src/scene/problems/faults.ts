/** Active faults. The API reports none of them, only their effects. */
import { FAULT_TARGETS } from "../../shared/contracts/faults";
import { compareText } from "../../shared/text/compare";
import { afterFirst, firstPart } from "../../shared/text/path";
import type { ActiveFault, ProblemSubject, Severity } from "../model/problems";
import type { ProblemCollector, ProblemInput } from "./input";

/** An error stops machines or writes at once; the effects of a warning depend on the cluster. */
const SEVERITIES: Readonly<Record<ActiveFault, Severity>> = {
  "machine-frozen": "error",
  shutdown: "error",
  "etcd-full": "error",
  "certificate-expired": "error",
  "zone-outage": "error",
  "disk-full": "warning",
  "clock-skew": "warning",
  "registry-outage": "warning",
  "cloud-outage": "warning",
  "slow-disk": "warning",
  "slow-link": "warning",
  "lossy-link": "warning",
};

export function addFaultProblems(input: ProblemInput, { actual }: ProblemCollector): void {
  const { hosts, health, cloud } = input;
  const add = (fault: ActiveFault, target: string, id = target): void => {
    const subject: ProblemSubject = { kind: "host", id };
    actual.push({ key: "fault", values: { fault, target }, severity: SEVERITIES[fault], subject });
  };
  for (const { fault, target } of health.faults ?? []) {
    if (fault === "process-frozen") {
      const values = { host: firstPart(target), name: afterFirst(target) };
      const isDrawn = hosts.get(values.host)?.processes.some(({ id }) => id === target);
      // `machines.ts` reports the components.
      if (isDrawn) continue;
      const subject: ProblemSubject = { kind: "host", id: values.host };
      actual.push({ key: "component-frozen", values, severity: "warning", subject });
    } else if (FAULT_TARGETS[fault] === "zone")
      add(fault, target, [...hosts.values()].find(({ zone }) => zone === target)?.id);
    // The registry is not drawn, so its outage is attached to the cloud, or to the workstation if there is no cloud.
    else add(fault, target, target || (cloud.present ? "cloud" : "workstation"));
  }
  if (cloud.present && !cloud.up) add("cloud-outage", "", "cloud");
  for (const { id, faults, diskSlowdown } of hosts.values()) {
    if (diskSlowdown !== undefined) add("slow-disk", id);
    for (const fault of faults ?? []) if (fault === "slow-link" || fault === "lossy-link") add(fault, id);
  }
  addCuts(input, actual);
}

/** Attributes each cut link to the host with more cut links, so that an isolated machine is one problem. */
function addCuts({ links, hosts }: ProblemInput, actual: ProblemCollector["actual"]): void {
  // Sorted, because the order of the views depends on when each was first seen.
  const cuts = [...links.values()]
    .filter(({ cutAB, cutBA }) => cutAB || cutBA)
    .toSorted((x, y) => compareText(x.a, y.a) || compareText(x.b, y.b));
  const peers = new Map<string, string[]>();
  const peersOf = (host: string): string[] => peers.get(host) ?? peers.set(host, []).get(host) ?? [];
  for (const { a, b } of cuts) {
    peersOf(a).push(b);
    peersOf(b).push(a);
  }
  for (const host of new Set(cuts.map(({ a, b }) => (peersOf(a).length > peersOf(b).length ? a : b)))) {
    const machines = peersOf(host).filter((id) => ["master", "worker"].includes(hosts.get(id)?.kind ?? ""));
    const values = { host, other: machines[0] ?? peersOf(host)[0] ?? "", others: machines.length };
    actual.push({ key: "link-cut", values, severity: "error", subject: { kind: "host", id: host } });
  }
}
