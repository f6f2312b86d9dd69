/** Decides when a pod is synced again after a failed sync (`pkg/kubelet/pod_workers.go` completeWork). */
import type { Process } from "../../../../machine/kernel/process";
import type { Micros } from "../../../../machine/kernel/time";
import { SYNC_BACKOFF, SYNC_FREQUENCY } from "../defaults";

export interface Backoff {
  readonly kind: "crash-loop back-off" | "image pull back-off";
  readonly start: Micros;
  readonly end: Micros;
}

/** Adds up to 50% jitter. */
export function withJitter({ kernel, host }: Process, delay: Micros): Micros {
  return delay + kernel.rng(`kubelet/${host.name}`).below(Math.ceil(delay / 2));
}

/**
 * Returns the sync times during a back-off. The last sync retries the start. Upstream picks each delay after the
 * previous sync; picking them in advance lets the UI show the retry time.
 */
export function scheduleSyncs(process: Process, { kind, end }: Backoff): Micros[] {
  const times: Micros[] = [];
  for (let at = process.now; at < end; times.push(at))
    at += withJitter(
      process,
      kind === "crash-loop back-off" ? Math.min(end - at, SYNC_FREQUENCY) : SYNC_BACKOFF,
    );
  return times;
}
