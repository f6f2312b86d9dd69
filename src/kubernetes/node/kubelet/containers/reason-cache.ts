import type { Micros } from "../../../../machine/kernel/time";
import type { Backoff } from "../pods/sync-schedule";
import type { WaitingReason } from "../status/container-statuses";

export interface StartError extends WaitingReason {
  readonly backoff?: Backoff;
  /** The times of the pod's syncs during the back-off. */
  readonly syncs?: readonly Micros[];
}

/** Each container's last start error, which the next sync reports (`pkg/kubelet/reason_cache.go`). */
export class ReasonCache {
  readonly #reasons = new Map<string, Map<string, StartError>>();

  get(uid: string, container: string): StartError | undefined {
    return this.#reasons.get(uid)?.get(container);
  }

  set(uid: string, container: string, reason: StartError): void {
    let ofPod = this.#reasons.get(uid);
    if (ofPod === undefined) this.#reasons.set(uid, (ofPod = new Map()));
    ofPod.set(container, reason);
  }

  clear(uid: string, container: string): void {
    this.#reasons.get(uid)?.delete(container);
  }

  forget(uid: string): void {
    this.#reasons.delete(uid);
  }
}
