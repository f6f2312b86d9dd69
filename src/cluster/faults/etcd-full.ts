import { err, ok } from "../../shared/result";
import { noteSpace, raiseAlarm } from "../../kubernetes/etcd/alarms";
import type { EtcdMember } from "../../kubernetes/etcd/member";
import { runningMembers } from "../../kubernetes/etcd/peers";
import type { KernelEvent } from "../../machine/kernel/event-queue";
import type { Host } from "../../machine/kernel/host";
import { SECOND } from "../../machine/kernel/time";
import type { MachineFaultPlanner } from "./planner";

const nextSteps = new WeakMap<Host, KernelEvent>();

function memberOn(host: Host): EtcdMember | undefined {
  const process = host.processes.get("etcd");
  return process && !process.frozen ? runningMembers.get(process) : undefined;
}

const isFull = ({ kernel, name }: Host): boolean =>
  kernel.faults.active.some(({ fault, target }) => fault === "etcd-full" && target === name);

/** Recovers as an operator would: compact, defragment, disarm. Retries while the member is down or has no leader. */
function free(host: Host): void {
  nextSteps.delete(host);
  const member = memberOn(host);
  if (!isFull(host) || member?.backend.outgrowsQuota || !host.kernel.network.hosts.has(host.name)) return;
  nextSteps.set(host, host.kernel.schedule(SECOND, free, host));
  if (member === undefined || member.raft.lead === 0) return;
  const { revision, compactRevision } = member.state.store;
  if (compactRevision < revision) {
    // Block writes during the recovery.
    raiseAlarm(member);
    member.propose({ method: "compact", revision });
  } else {
    member.backend.defragment();
    member.propose({ method: "alarm", action: "disarm" });
  }
}

function stopFreeing(host: Host): void {
  const step = nextSteps.get(host);
  if (step !== undefined) host.kernel.cancel(step);
  nextSteps.delete(host);
}

export const planEtcdFull: MachineFaultPlanner = (host, { on }) => {
  const member = memberOn(host);
  if (!on)
    return isFull(host) && member?.backend.outgrowsQuota
      ? err(`etcd on ${host.name} needs more than its quota: raise --quota-backend-bytes first`)
      : ok(() => {
          stopFreeing(host);
          free(host);
        });
  if (member === undefined) return err(`etcd is not running on ${host.name}`);
  if (member.backend.quota < 0) return err(`etcd on ${host.name} has no quota`);
  return ok(() => {
    stopFreeing(host);
    member.backend.fill();
    noteSpace(member);
    raiseAlarm(member);
  });
};
