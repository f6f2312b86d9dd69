import { controllerOf, resolveIntOrPercent } from "../../../kubernetes/api/objects/meta";
import type { Deployment, ReplicaSet } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import { SECOND } from "../../../machine/kernel/time";
import type { Ledger } from "./ledger";
import type { Change, Report, Watcher } from "./watcher";

/** The maximum staleness of a controller's cache when its write arrives, with degraded links and slow disks. */
const VIEW_AGE = 10 * SECOND;

/** Checks that the Deployment controller never exceeds `maxUnavailable` during a rolling update. */
export class Rollouts implements Watcher {
  readonly #report: Report;
  readonly #ledger: Ledger;
  /** The available replicas before each recent loss, by ReplicaSet UID. */
  readonly #lost = new Map<string, readonly { readonly at: number; readonly available: number }[]>();

  constructor(_cluster: Cluster, report: Report, ledger: Ledger) {
    this.#report = report;
    this.#ledger = ledger;
  }

  changed({ resource, prev, next, user, at }: Change): void {
    if (resource !== "replicasets" || !user.includes("controller")) return;
    const before = prev as ReplicaSet | undefined;
    const after = next as ReplicaSet | undefined;
    if (before === undefined || after === undefined) return;
    const [from, to] = [before.spec.replicas ?? 1, after.spec.replicas ?? 1];
    const available = before.status.availableReplicas ?? 0;
    if (available > (after.status.availableReplicas ?? 0))
      this.#lost.set(after.metadata.uid, [...this.#recent(after, at), { at, available }]);
    if (to >= from || to >= available) return;
    const d = this.#ownerOf(after);
    if (d === undefined || d.spec.strategy?.type === "Recreate") return;
    const want = d.spec.replicas ?? 1;
    const bound = want - unavailableOf(d, want);
    const sets = this.#ledger.all<ReplicaSet>("replicasets").filter((s) => this.#ownerOf(s) === d);
    const others = sets.filter((s) => s.metadata.uid !== after.metadata.uid);
    const more = others.reduce((n, s) => n + this.#seenAvailable(s, at), 0);
    // As upstream, pods being scaled down count until their ReplicaSet's status drops them.
    const left = available + more - (from - to);
    // Any active ReplicaSet sized for a larger Deployment causes proportional scaling, which ignores availability
    // (`isScalingEvent` and `scale` in `pkg/controller/deployment/sync.go`). This follows a user's scale-down, and
    // also a former leader creating a ReplicaSet from its stale cache: leader election does no fencing.
    const isScalingDown = [before, ...others].some((s) => isSizedForMore(s, want));
    if (left < bound && !isScalingDown && available + more >= bound) {
      const evidence = `${after.metadata.name} from ${from} to ${to}: ${left} available left, ${bound} promised`;
      this.#report("a rolling update keeps its availability", evidence);
    }
  }

  /** The highest number of available replicas that the controller's stale cache could have shown. */
  #seenAvailable(set: ReplicaSet, now: number): number {
    const before = this.#recent(set, now).map(({ available }) => available);
    return Math.max(set.status.availableReplicas ?? 0, ...before);
  }

  #recent(
    { metadata }: ReplicaSet,
    now: number,
  ): readonly { readonly at: number; readonly available: number }[] {
    return (this.#lost.get(metadata.uid) ?? []).filter(({ at }) => now - at <= VIEW_AGE);
  }

  #ownerOf(set: ReplicaSet): Deployment | undefined {
    const owner = controllerOf(set)?.uid;
    return this.#ledger.all<Deployment>("deployments").find(({ metadata }) => metadata.uid === owner);
  }
}

function isSizedForMore({ metadata, spec }: ReplicaSet, want: number): boolean {
  const desired = Number(metadata.annotations?.["deployment.kubernetes.io/desired-replicas"] ?? want);
  return (spec.replicas ?? 1) > 0 && desired > want;
}

function unavailableOf(d: Deployment, want: number): number {
  const r = d.spec.strategy?.rollingUpdate;
  const unavailable = resolveIntOrPercent(r?.maxUnavailable ?? "25%", want, "down") ?? 0;
  const surge = resolveIntOrPercent(r?.maxSurge ?? "25%", want, "up") ?? 0;
  return unavailable === 0 && surge === 0 ? 1 : unavailable;
}
