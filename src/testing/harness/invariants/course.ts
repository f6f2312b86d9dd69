import { conditionStatus, isPodTerminal } from "../../../kubernetes/api/objects/meta";
import { readIndexes } from "../../../kubernetes/api/objects/job-indexes";
import type {
  ApiObject,
  Job,
  Node,
  PersistentVolumeClaim,
  Pod,
  ReplicaSet,
  Service,
  StatefulSet,
} from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import type { Change, Report, Watcher } from "./watcher";

/** An invariant over one update of an object. `broken` returns evidence of a violation. */
interface Rule<T extends ApiObject> {
  readonly promise: string;
  readonly broken: (before: T, after: T) => string | undefined;
  /** The rule depends on node state, which an etcd restore does not roll back. */
  readonly needsMemory?: boolean;
}

const rule = <T extends ApiObject>(promise: string, broken: Rule<T>["broken"]): Rule<T> => ({
  promise,
  broken,
});

/** Requires that a field never changes once it is set. */
const lasts = <T extends ApiObject>(promise: string, of: (object: T) => string | undefined): Rule<T> =>
  rule(promise, (before, after) => {
    const [was, is] = [of(before) ?? "", of(after) ?? ""];
    return was !== "" && was !== is ? `${was} became ${is || "nothing"}` : undefined;
  });

/** Requires that a number never decreases. */
const grows = <T extends ApiObject>(promise: string, of: (object: T) => number | undefined): Rule<T> =>
  rule(promise, (before, after) => {
    const [was, is] = [of(before) ?? 0, of(after) ?? 0];
    return is < was ? `${was} became ${is}` : undefined;
  });

const ANY: readonly Rule<ApiObject>[] = [
  lasts("an object is the same until it is deleted", ({ metadata }) => metadata.uid),
  lasts("no deletion is taken back", ({ metadata }) => (metadata.deletionTimestamp ? "deleted" : "")),
  grows("generations only grow", ({ metadata }) => metadata.generation),
];

const PODS: readonly Rule<Pod>[] = [
  lasts("what has ended never runs again", (pod) => (isPodTerminal(pod) ? "ended" : "")),
  {
    promise: "no restart is forgotten",
    needsMemory: true,
    broken: (before, after) => {
      const isMirror = after.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined;
      for (const { name, restartCount, containerID } of before.status.containerStatuses ?? []) {
        const current = after.status.containerStatuses?.find((c) => c.name === name);
        // The count comes from the runtime. A static pod whose manifest is removed and restored starts with new
        // containers, and keeps its mirror pod if the kubelet could not delete it.
        if (isMirror && current?.containerID !== containerID && !current?.lastState?.terminated) continue;
        const now = current?.restartCount;
        if (now !== undefined && now < restartCount) return `${name}: ${restartCount} became ${now}`;
      }
      return undefined;
    },
  },
  rule("what may not restart does not", (_, { spec, status }) => {
    // As upstream, the count also grows without a second run: for a container that was created but never started,
    // and for one that the runtime no longer lists, as after an eviction. The latter has no id.
    const again = status.containerStatuses?.find(
      ({ restartCount, lastState, containerID }) =>
        restartCount > 0 && containerID !== undefined && lastState?.terminated !== undefined,
    );
    return spec.restartPolicy === "Never" && again !== undefined ? `${again.name} did` : undefined;
  }),
];

const ended = ({ status }: Job): string | undefined =>
  ["Complete", "Failed"].find((type) => conditionStatus(status.conditions, type) === "True");

const JOBS: readonly Rule<Job>[] = [
  lasts("a Job ends once", ended),
  grows("successes of a Job are not forgotten", ({ status }) => status.succeeded),
  grows("failures of a Job are not forgotten", ({ status }) => status.failed),
  rule("a Job completes exactly its completions", (_, job) => {
    const { completions, completionMode, successPolicy } = job.spec;
    if (ended(job) !== "Complete" || completions === undefined || successPolicy !== undefined)
      return undefined;
    const { succeeded = 0, completedIndexes } = job.status;
    const indexes = readIndexes(completedIndexes, completions).size;
    const done = completionMode === "Indexed" ? Math.min(succeeded, indexes) : succeeded;
    return done === completions ? undefined : `${done} of ${completions}`;
  }),
];

/** Rules by resource, which is the first segment of a fact's subject. */
const RULES: Readonly<Record<string, readonly Rule<never>[]>> = {
  pods: PODS,
  jobs: JOBS,
  nodes: [lasts<Node>("a node keeps its addresses for pods", ({ spec }) => spec.podCIDR)],
  persistentvolumeclaims: [
    lasts<PersistentVolumeClaim>("a claim keeps its volume", ({ spec }) => spec.volumeName),
  ],
  services: [
    lasts<Service>("a Service keeps its address", ({ spec }) =>
      spec.type === "ExternalName" ? "" : spec.clusterIP,
    ),
  ],
  replicasets: [lasts<ReplicaSet>("a set keeps its selector", ({ spec }) => JSON.stringify(spec.selector))],
  statefulsets: [lasts<StatefulSet>("a set keeps its selector", ({ spec }) => JSON.stringify(spec.selector))],
};

/** Checks invariants between consecutive versions of an object. */
export class Course implements Watcher {
  readonly #report: Report;
  #isRestored = false;

  constructor(_cluster: Cluster, report: Report) {
    this.#report = report;
  }

  restored(): void {
    this.#isRestored = true;
  }

  changed({ resource, subject, prev, next, user }: Change): void {
    if (prev === undefined || next === undefined) return;
    for (const { promise, broken, needsMemory } of [...ANY, ...(RULES[resource] ?? [])]) {
      if (needsMemory === true && this.#isRestored) continue;
      // `RULES` is keyed by resource, so the objects have the type that the rule expects.
      const evidence = broken(prev as never, next as never);
      if (evidence !== undefined) this.#report(promise, `${subject}: ${evidence}, written by ${user}`);
    }
  }
}
