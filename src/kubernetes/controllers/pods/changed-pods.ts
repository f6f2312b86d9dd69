import type { Engine } from "../framework/engine";
import type { ServiceMembers } from "../endpoints/service-members";

/** Tracks each Service's changed pods since its last sync, and enqueues the Service. */
export class ChangedPods {
  readonly #byService = new Map<string, Set<string> | "all">();

  constructor(members: ServiceMembers, engine: Engine) {
    members.listen((service, pod) => {
      this.add(service, pod);
      engine.queue.add(service);
    });
  }

  /** An undefined `pod` marks all of the Service's pods as changed. */
  add(service: string, pod: string | undefined): void {
    const known = this.#byService.get(service);
    if (known === "all") return;
    if (pod === undefined) this.#byService.set(service, "all");
    else if (known === undefined) this.#byService.set(service, new Set([pod]));
    else known.add(pod);
  }

  /** Returns and clears the pending changes, if any. */
  take(service: string): ReadonlySet<string> | "all" | undefined {
    const changed = this.#byService.get(service);
    this.#byService.delete(service);
    return changed;
  }
}
