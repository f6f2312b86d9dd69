/** Shrinks a failing run to fewer actions and a smaller cluster that violate the same invariant. */
import type { ClusterConfig, HistoryEntry } from "../../../cluster/commands";
import type { Micros } from "../../../machine/kernel/time";
import { executeRun, type SwarmRun } from "./swarm";

/** Bounds the time spent shrinking. */
const MAX_RUNS = 120;

interface Script {
  readonly config: ClusterConfig;
  readonly actions: readonly HistoryEntry[];
}

/** Replays the actions at their original times, up to `end`. Rejected actions are skipped. */
function again({ config, actions }: Script, end: Micros, until: string): SwarmRun {
  let done = 0;
  return executeRun(
    config,
    (cluster) => {
      const { now } = cluster.kernel;
      for (let action = actions[done]; action !== undefined && action.at <= now; action = actions[++done])
        cluster.apply(action.command);
      return now < end;
    },
    until,
  );
}

/**
 * @param onProgress called with the number of actions left
 * @returns the shortest run found that violates the first invariant that `failedRun` violated
 */
export function shrink(
  failedRun: SwarmRun,
  onProgress: (actionCount: number) => void = () => undefined,
): SwarmRun {
  const { end } = failedRun;
  const promise = failedRun.problems[0]?.promise ?? "";
  let best = failedRun;
  let script: Script = { config: failedRun.cluster.config, actions: failedRun.actions };
  let runs = 0;
  const holds = (shorter: Script): boolean => {
    if (runs++ >= MAX_RUNS) return false;
    const replayed = again(shorter, end, promise);
    if (!replayed.problems.some((problem) => problem.promise === promise)) return false;
    best = replayed;
    script = shorter;
    onProgress(script.actions.length);
    return true;
  };
  const fewer = (): void => {
    for (
      let size = Math.ceil(script.actions.length / 2);
      size > 0;
      size = size === 1 ? 0 : Math.ceil(size / 2)
    )
      for (let from = 0; from < script.actions.length;) {
        const actions = [...script.actions.slice(0, from), ...script.actions.slice(from + size)];
        if (!holds({ ...script, actions })) from += size;
      }
  };
  fewer();
  const smaller: readonly Partial<ClusterConfig>[] = [{ traffic: 0 }, { masters: 1 }, { workload: "none" }];
  for (const change of smaller) holds({ ...script, config: { ...script.config, ...change } });
  while (
    script.config.workers > 1 &&
    holds({ ...script, config: { ...script.config, workers: script.config.workers - 1 } })
  );
  fewer();
  return best;
}
