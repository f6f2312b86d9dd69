import { Cluster } from "../late/whole";
import { reportFault } from "../worker/report-fault";
import { ok, type Result } from "../shared/result";
import { readSession } from "../sim/cluster/read-session";
import { historyOf, isUncomparable } from "../sim/cluster/saved";

/**
 * The cluster at the end of a session: of a saved one, or of `{"history": …, "time": µs}`, which `kubarium.history()`
 * gives in the page. In `Err` stands why it is none.
 */
export function replayed(text: string, warn?: (doubt: string) => void): Result<Cluster, string> {
  const session = readSession(text);
  if (!session.ok) return session;
  const { lines, current } = session.value;
  const history = historyOf(session.value);
  const cluster = Cluster.replay(history, lines[current]?.time, { onFault: reportFault });
  const { differsFrom } = cluster;
  if (differsFrom !== undefined)
    warn?.(`the saved run went differently from ${(differsFrom / 1e6).toFixed(1)} s on`);
  else if (isUncomparable(history))
    warn?.("another version saved this run: it may have gone differently there");
  return ok(cluster);
}
