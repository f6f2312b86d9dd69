/** Disk eviction thresholds (`pkg/kubelet/eviction/defaults_linux.go`, `helpers.go`). */
import { isRecord } from "../../../../shared/data/record";
import { parseGoDuration } from "../../../api/notation/go-duration";
import { quantityProblem, value } from "../../../api/notation/quantity";
import type { Micros } from "../../../kernel/time";
import { DISK_BYTES } from "../../../kernel/disk-space";
import { textIn } from "../reserved";
import type { KubeletSettings } from "./control";

export interface Threshold {
  readonly bytes: number;
  /** Once it is met, so much more has to become free. */
  readonly minimumReclaim: number;
  /** So long it has to be met before pods go; 0: it is a hard one. */
  readonly gracePeriod: Micros;
}

/** Images lie on the node's one disk, so both signals measure the same. */
const DEFAULTS = { "nodefs.available": "10%", "imagefs.available": "15%" };

export const durationOr = (given: unknown, usual: Micros): Micros =>
  (typeof given === "string" ? parseGoDuration(given) : undefined) || usual;

function bytesOf(text: string): number {
  // Upstream's way to switch a threshold off.
  if (text === "" || text === "100%") return 0;
  if (text.endsWith("%")) return Math.floor((DISK_BYTES * Number.parseFloat(text)) / 100) || 0;
  return quantityProblem(text) === undefined ? value(text) : 0;
}

/** The hard ones first. Who writes `evictionHard` loses the defaults, unless they are merged. */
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
