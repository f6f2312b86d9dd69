/** The inside view of etcd: one log entry on all members, and one member's keys. */
import { memberOf } from "../../cluster/components/member-of";
import { LOOPBACK } from "../../kubernetes/apiserver/auth/user";
import { EntryRound } from "../../kubernetes/etcd/entry-round";
import type { Round } from "../../machine/kernel/round";
import { briefOf, valueOf } from "../masters/entry";
import { mastersOf } from "../masters/masters";
import { HOUSEKEEPING_KEYS } from "../views/newest-write";
import { keysView } from "./etcd-keys";
import type { EtcdPicture } from "./etcd-types";
import type { Reader, ReaderContext } from "./reader";

const MAX_LISTED = 64;

const matters = (round: Round): round is EntryRound =>
  round instanceof EntryRound && round.op !== undefined && !HOUSEKEEPING_KEYS.test(round.op.key);

function picture({ cluster, process, detail, time, round, rounds }: ReaderContext): EtcdPicture {
  const listed = rounds.filter(matters);
  const chosen = round instanceof EntryRound ? round : undefined;
  const open = process && memberOf(process.host);
  const running = [...cluster.kernel.network.hosts.values()].filter(
    (host) => memberOf(host) && !host.processes.get("etcd")?.frozen,
  );
  return {
    kind: "etcd",
    masters: mastersOf(cluster, time, chosen ?? listed.at(-1)),
    leader: running.find((host) => memberOf(host)?.role === "leader")?.name,
    running: running.map(({ name }) => name),
    rounds: listed
      .filter((entry, place) => entry === round || place >= listed.length - MAX_LISTED)
      .map((entry) => briefOf(entry, time)),
    keys: open && keysView(open, detail || (chosen?.op?.key ?? "/registry/")),
  };
}

export const etcdReader: Reader<EtcdPicture> = {
  matters,
  // The API server's own incidental writes, such as quota charges.
  isAside: (round) => round instanceof EntryRound && valueOf(round)?.write.user === LOOPBACK.name,
  isShared: true,
  picture,
};
