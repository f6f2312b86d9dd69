/** Disk eviction thresholds (`pkg/kubelet/eviction/defaults_linux.go`, `helpers.go`). */
import { isRecord } from "../../../../shared/data/record";
import { parseGoDuration } from "../../../../shared/time/go-duration";
import { quantityProblem, value } from "../../../api/notation/quantity";
import type { Micros } from "../../../../machine/kernel/time";
import { DISK_BYTES } from "../../../../machine/kernel/disk-space";
import { textIn } from "../reserved";
import type { KubeletSettings } from "./control";

export interface Threshold {
  readonly bytes: number;
  /** Extra bytes to reclaim once the threshold is met. */
  readonly minimumReclaim: number;
  /** How long the threshold must be met before eviction; 0 for hard thresholds. */
  readonly gracePeriod: Micros;
}

/** nodefs and imagefs share one disk, so both signals have the same value. */
const DEFAULTS = { "nodefs.available": "10%", "imagefs.available": "15%" };

export const durationOr = (input: unknown, fallback: Micros): Micros =>
  (typeof input === "string" ? parseGoDuration(input) : undefined) || fallback;

function bytesOf(text: string): number {
  // As upstream, 100% disables a threshold.
  if (text === "" || text === "100%") return 0;
  if (text.endsWith("%")) return Math.floor((DISK_BYTES * Number.parseFloat(text)) / 100) || 0;
  return quantityProblem(text) === undefined ? value(text) : 0;
}

/** Returns hard thresholds first. Setting `evictionHard` replaces the defaults, unless merging is enabled. */
export function diskThresholds(settings: KubeletSettings): readonly Threshold[] {
  const { evictionHard, evictionSoft, evictionSoftGracePeriod, evictionMinimumReclaim } = settings;
  const kept = settings["mergeDefaultEvictionSettings"] === true && DEFAULTS;
  const listed = (list: unknown, gracePeriods?: unknown): Threshold[] =>
    Object.keys(DEFAULTS).map((signal) => ({
      bytes: bytesOf(textIn(list, signal)),
      minimumReclaim: bytesOf(textIn(evictionMinimumReclaim, signal)),
      gracePeriod: durationOr(textIn(gracePeriods, signal), 0),
    }));
  const hard = isRecord(evictionHard) ? { ...kept, ...evictionHard } : DEFAULTS;
  return [...listed(hard), ...listed(evictionSoft, evictionSoftGracePeriod)];
}
