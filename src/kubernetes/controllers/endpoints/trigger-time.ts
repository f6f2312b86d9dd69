/** Tracks the time of the change that triggered an endpoints update (endpointslice `util/trigger_time_tracker.go`). */
import { findCondition } from "../../api/objects/meta";
import type { Labels, Pod, Service } from "../../api/types";

const TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time";

/** Tracks the trigger time of one Service. */
export class TriggerTime {
  /** The last readiness transition of each pod. */
  readonly #seen = new Map<string, string>();
  #isNew = true;
  #time: string | undefined;

  /** Computes the earliest readiness change since the last sync. The first sync uses the Service's creation time. */
  observe(
    service: Service,
    members: ReadonlyMap<string, Pod>,
    changed: ReadonlySet<string> | "all" | undefined,
  ): void {
    let earliest: string | undefined;
    for (const key of changed === "all" ? [...this.#seen.keys(), ...members.keys()] : (changed ?? [])) {
      const time = findCondition(members.get(key)?.status.conditions, "Ready")?.lastTransitionTime;
      if (time === undefined) this.#seen.delete(key);
      else if (time > (this.#seen.get(key) ?? "")) {
        this.#seen.set(key, time);
        if (earliest === undefined || time < earliest) earliest = time;
      }
    }
    this.#time = this.#isNew ? service.metadata.creationTimestamp : earliest;
    this.#isNew = false;
  }

  /** Sets the trigger time annotation, or removes it if this sync has no trigger time. */
  annotate({ [TRIGGER_TIME]: _before, ...others }: Labels = {}): Record<string, string> {
    return this.#time === undefined ? others : { ...others, [TRIGGER_TIME]: this.#time };
  }
}
