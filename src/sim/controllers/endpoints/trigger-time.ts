/** Tracks the time of the change that triggered an endpoints update (endpointslice `util/trigger_time_tracker.go`). */
import { findCondition } from "../../api/objects/meta";
import type { Labels, Pod, Service } from "../../api/types";

const TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time";

/** Of one Service. */
export class TriggerTime {
  /** By pod: when it last became ready, or ceased to be. */
  readonly #seen = new Map<string, string>();
  #isNew = true;
  #time: string | undefined;

  /** Begins a sync. Its time is the earliest change of readiness since the last; at first the Service's creation. */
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

  /** Annotations with this sync's time, or with none if it has another cause. */
  annotate({ [TRIGGER_TIME]: _before, ...others }: Labels = {}): Record<string, string> {
    return this.#time === undefined ? others : { ...others, [TRIGGER_TIME]: this.#time };
  }
}
