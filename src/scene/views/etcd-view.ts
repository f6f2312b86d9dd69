import { memberOf } from "../../cluster/components/member-of";
import type { Host } from "../../machine/kernel/host";
import type { EtcdView } from "../model/hosts";
import { newestWrite } from "./newest-write";

/** Entries that the mini-log shows. */
const LOG_SHOWN = 14;

/** The threshold of etcd's "took too long" warning, in microseconds. */
const SLOW_WRITE = 100_000;

/** Rounds to 100 ms, so that the view does not change with every write; 0 below the threshold. */
const slowWriteTime = (time: number): number =>
  time < SLOW_WRITE ? 0 : Math.round(time / SLOW_WRITE) * SLOW_WRITE;

/** The etcd member of a master; undefined while it does not run. */
export function etcdView(host: Host): EtcdView | undefined {
  const member = host.kind === "master" ? memberOf(host) : undefined;
  if (member === undefined) return undefined;
  const writeTime = slowWriteTime(member.writeTime);
  const newest = newestWrite(member);
  return {
    term: member.term,
    role: member.role,
    commit: member.commit,
    appended: member.appended,
    applied: member.applied,
    revision: member.revision,
    ...(writeTime > 0 && { writeTime }),
    ...(newest && { newest }),
    log: member.log(LOG_SHOWN).map(({ index, committed }) => ({ index, committed })),
  };
}
