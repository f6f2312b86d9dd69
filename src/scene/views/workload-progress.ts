/** The progress of each stored workload, computed once per revision of etcd. */
import {
  isRollingOut,
  workloadProgress,
  type Related,
  type Workload,
} from "../../cluster/diagnosis/progress";
import { orderedWaitOf } from "../../cluster/diagnosis/ordered-wait";
import type { Recorded } from "../../cluster/recorded";
import { controllerOf, objectKey } from "../../kubernetes/api/objects/meta";
import type { WorkloadView } from "../model/workloads";
import { eventsAbout } from "../../cluster/observation/event-index";

type Result = Pick<WorkloadView, "progress" | "rolling" | "orderedWait">;

const cache = new WeakMap<
  Recorded,
  { readonly version: string; readonly of: (workload: Workload) => Result }
>();

export function progressOf(recorded: Recorded, workload: Workload): Result {
  const version = `${recorded.resetCount}/${recorded.revision}`;
  let known = cache.get(recorded);
  if (known?.version !== version) cache.set(recorded, (known = { version, of: memoizedProgress(recorded) }));
  return known.of(workload);
}

function memoizedProgress(recorded: Recorded): (workload: Workload) => Result {
  const sets = Map.groupBy([...recorded.replicaSets.values()], (set) => controllerOf(set)?.uid);
  const pods = Map.groupBy(
    recorded.statefulSets.size > 0 ? [...recorded.pods.values()] : [],
    (pod) => controllerOf(pod)?.uid,
  );
  const results = new Map<Workload, Result>();
  return (workload) => {
    const known = results.get(workload);
    if (known) return known;
    const { uid } = workload.metadata;
    const related: Related = {
      replicaSets: sets.get(uid) ?? [],
      pods: pods.get(uid) ?? [],
      // Only a CronJob, or a workload that lacks pods, needs its Events.
      get events() {
        return eventsAbout(recorded, uid);
      },
    };
    const set = workload.kind === "StatefulSet" && recorded.statefulSets.get(objectKey(workload));
    const orderedWait = set && orderedWaitOf(set, related.pods ?? []);
    const result = {
      ...(orderedWait && { orderedWait }),
      progress: workloadProgress(workload, related),
      rolling: isRollingOut(workload, related),
    };
    results.set(workload, result);
    return result;
  };
}
