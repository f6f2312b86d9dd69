import { Cluster } from "../engine/lazy/whole";
import { reportFault } from "../app/worker/report-fault";
import { ok, type Result } from "../shared/result";
import { readSession } from "../cluster/history/read-session";
import { historyOf, isUncomparable } from "../cluster/history/saved-session";

/**
 * Replays a saved session, or the `{"history": …, "time": µs}` that `kubarium.history()` returns in the page.
 * Returns the final cluster, or the reason why the text is invalid.
 */
export function replaySession(text: string, warn?: (warning: string) => void): Result<Cluster, string> {
  const session = readSession(text);
  if (!session.ok) return session;
  const { lines, current } = session.value;
  const history = historyOf(session.value);
  const cluster = Cluster.replay(history, lines[current]?.time, { onFault: reportFault });
  const { differsFrom } = cluster;
  if (differsFrom !== undefined)
    warn?.(`the replay diverged from the saved run at ${(differsFrom / 1e6).toFixed(1)} s`);
  else if (isUncomparable(history)) warn?.("another version saved this run, so the replay may differ");
  return ok(cluster);
}
