import { MINUTE, type Micros } from "../../machine/kernel/time";
import type { Outlook } from "./outlook";
import type { CaptionView } from "../model/captions";

/** Delays until a kubelet reports an unhealthy PLEG, and the end of disk pressure. */
const PLEG_THRESHOLD = 3 * MINUTE;
const PRESSURE_TRANSITION_PERIOD = 5 * MINUTE;

/** Tracks the delayed effects of faults that began or ended. */
export class FaultEffectTracker {
  /** The last start or end time of each fault, by `key fault target`. */
  readonly #times = new Map<string, Micros>();
  /** The time of the kubelet's next expected report, by fault target. */
  readonly #deadlines = new Map<string, Micros>();
  readonly #shuttingDown = new Set<string>();
  /** The processes whose last beat says that they were stopped. */
  readonly #stopped = new Set<string | undefined>();

  /** Records a caption. @returns the caption, adjusted for earlier faults */
  annotate(caption: CaptionView): CaptionView {
    const { key, values, at } = caption;
    if (key === "fault-began" || key === "fault-ended") {
      const { fault, target } = values;
      const on = key === "fault-began";
      this.#times.set(`${key} ${fault} ${target}`, at);
      if (target.endsWith("/containerd")) this.#deadlines.set(target, on ? at + PLEG_THRESHOLD : -Infinity);
      if (fault === "disk-full")
        this.#deadlines.set(target, on ? -Infinity : at + PRESSURE_TRANSITION_PERIOD);
      if (fault === "shutdown") this.#shuttingDown[on ? "add" : "delete"](target);
    }
    const since = (what: string): Micros => at - (this.#times.get(`fault-ended ${what}`) ?? -Infinity);
    if (
      key === "power-lost" &&
      (this.#shuttingDown.has(values.host) || since(`shutdown ${values.host}`) === 0)
    )
      return { ...caption, values: { ...values, shutDown: true } };
    if ((key === "processes-died" || key === "container-died") && this.#shuttingDown.has(values.host))
      return { ...caption, weight: 0 };
    const [id] = caption.about;
    if (key === "processes-died" && values.code === 0 && caption.weight > 0) this.#stopped.add(id);
    if (key === "processes-run" && this.#stopped.delete(id))
      return { ...caption, values: { ...values, isAgain: true } };
    if (key !== "leases-lost") return caption;
    const awake = Math.min(since(`machine-frozen ${values.host}`), since(`process-frozen ${id}`));
    return awake < MINUTE / 3 ? { ...caption, key: "woke-late" } : caption;
  }

  /** Most effects appear within a minute. */
  outlook(now: Micros): Outlook {
    const waits = [...this.#deadlines.values()];
    return {
      until: waits.filter((at) => at > now).sort((a, b) => a - b)[0],
      reason: "kubelet",
      unsettled: [...waits, ...this.#times.values()].some((at) => now - at < MINUTE),
    };
  }
}
