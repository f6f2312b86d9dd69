/** Rebuilds the session after its worker crashed or hung. */
import type { HistoryEntry } from "../../../worker/protocol/protocol";
import { useCluster } from "../scene/cluster-store";
import { branchRecords, knownHistory } from "./session-history";
import { restartWorker, sessionSource } from "./session-startup";

/**
 * Replays the history in a fresh worker, and leaves the cluster paused.
 * @param withoutLast omits the last action, which may have been the cause
 * @param entries the part of the current branch to replay
 */
export async function recoverSession(
  withoutLast: boolean,
  entries: readonly HistoryEntry[] = knownHistory(),
): Promise<void> {
  const records = branchRecords(useCluster.getState().branches, entries);
  await restartWorker({ t: "recover", ...sessionSource(), ...records, withoutLast });
}
