import { controllerOf, isPodReady } from "../../../kubernetes/api/objects/meta";
import type { Pod, StatefulSet } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import { SECOND } from "../../../machine/kernel/time";
import type { Ledger } from "./ledger";
import type { Change, Report, Watcher } from "./watcher";

/** Upper bound for the controller to observe a pod change, under any network and disk conditions. */
const PROPAGATION_TIMEOUT = 60 * SECOND;

/** Checks that a StatefulSet creates each pod only after its predecessors are ready. */
export class OrderedSets implements Watcher {
  readonly #report: Report;
  readonly #ledger: Ledger;
  /** The time of the last pod loss, by pod name prefix. */
  readonly #lost = new Map<string, number>();

  constructor(_cluster: Cluster, report: Report, ledger: Ledger) {
    this.#report = report;
    this.#ledger = ledger;
  }

  changed({ resource, prev, next, at }: Change): void {
    if (resource !== "pods") return;
    const [before, after] = [prev as Pod | undefined, next as Pod | undefined];
    if (before !== undefined && isPodReady(before) && (after === undefined || !isPodReady(after)))
      this.#lost.set(placeOf(before).of, at);
    if (before === undefined && after !== undefined && controllerOf(after)?.kind === "StatefulSet")
      this.#created(after, at);
  }

  #created(pod: Pod, at: number): void {
    const { of, ordinal } = placeOf(pod);
    const owner = controllerOf(pod)?.uid;
    const set = this.#ledger.all<StatefulSet>("statefulsets").find(({ metadata }) => metadata.uid === owner);
    if (
      set?.spec.podManagementPolicy !== "OrderedReady" ||
      at - (this.#lost.get(of) ?? -PROPAGATION_TIMEOUT) < PROPAGATION_TIMEOUT
    )
      return;
    const before = this.#ledger.all<Pod>("pods").filter((one) => placeOf(one).of === of && isPodReady(one));
    const first = set.spec.ordinals?.start ?? 0;
    const ready = new Set(before.map((one) => placeOf(one).ordinal));
    for (let i = first; i < ordinal; i++)
      if (!ready.has(i))
        this.#report(
          "a StatefulSet makes its pods in order",
          `${pod.metadata.name} before number ${i} is ready`,
        );
  }
}

/** Splits a pod's name into its StatefulSet's key and its ordinal. */
function placeOf({ metadata: { namespace, name } }: Pod): { readonly of: string; readonly ordinal: number } {
  const dash = name.lastIndexOf("-");
  return { of: `${namespace}/${name.slice(0, dash)}`, ordinal: Number(name.slice(dash + 1)) };
}
