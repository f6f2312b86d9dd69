/** The steps that use etcdctl on a master. */
import { ok } from "../../shared/result";
import type { Host } from "../../machine/kernel/host";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import { ETCD_PKI } from "../bootstrap/manifests";
import { sshLine, withRetries, type LineResult, type StepRunner } from "./step-runner";

/** The timeout of a health probe, slightly longer than etcdctl's own timeout. */
export const PROBE_TIMEOUT = 6 * SECOND;
const CLIENT = `${ETCD_PKI}/healthcheck-client`;

const etcdctl = (host: Host, command: string): string =>
  sshLine(host, `etcdctl ${command} --cacert ${ETCD_PKI}/ca.crt --cert ${CLIENT}.crt --key ${CLIENT}.key`);

/** True if the master is reachable, and its etcd member is part of a quorum. */
function* isHealthy(runner: StepRunner, host: Host): Task<boolean> {
  return host.powered && (yield* runner.shell(etcdctl(host, "endpoint health"), PROBE_TIMEOUT)).ok;
}

export function* isReachable(runner: StepRunner, host: Host): Task<boolean> {
  return host.powered && (yield* runner.shell(sshLine(host, "true"), PROBE_TIMEOUT)).ok;
}

/** Chooses where to run commands: the first healthy candidate, or else the first that is reachable. */
export function* chooseMaster(runner: StepRunner, candidates: readonly Host[]): Task<Host | undefined> {
  for (const host of candidates) if (yield* isHealthy(runner, host)) return host;
  for (const host of candidates) if (yield* isReachable(runner, host)) return host;
  return candidates[0];
}

/** Finds a host's member ID by peer URL, because an unstarted member has no name. */
const memberId = (list: string, { ip }: Host): string | undefined =>
  list
    .split("\n")
    .map((row) => row.split(", "))
    .find((columns) => columns.includes(`https://${ip}:2380`))?.[0];

/** Removes a master's etcd member, if it has one. Returns true if etcd confirms that the member is gone. */
export function* removeMember(runner: StepRunner, survivor: Host, target: Host): Task<boolean> {
  const listLine = etcdctl(survivor, "member list");
  const before = yield* runner.step("list-members", listLine);
  if (!before.ok) return false;
  const id = memberId(before.value, target);
  if (id === undefined) return true;
  const line = etcdctl(survivor, `member remove ${id}`);
  function* attempt(): Task<LineResult> {
    const removed = yield* runner.shell(line);
    if (removed.ok) return removed;
    // A request that timed out may still have been committed.
    const after = yield* runner.shell(listLine);
    return after.ok && memberId(after.value, target) === undefined ? ok("") : removed;
  }
  return (yield* runner.step("remove-member", line, withRetries(attempt))).ok;
}
