/** Assigns etcd's records to its rows. */
import type { RecordView } from "../../../../scene/loops/types";
import type { Rect } from "../shared/kit/geometry";

export interface RecordRow {
  readonly record: RecordView;
  readonly box: Rect;
}

/** Without a row for each record, the last of these kinds is left out first. */
const OPTIONAL = ["Pod", "EndpointSlice", "Service", "Node"];
const OPTIONAL_IF_REDUCED = ["ReplicaSet", "Pod"];
const isAtBottom = ({ kind }: RecordView): boolean => kind !== "Pod" && OPTIONAL.includes(kind);

/**
 * The Service, its slices and the Nodes take the last rows, so that a new pod does not move them.
 * @param kept the ids of records that must be shown
 * @param isReduced the last rows were chosen as the diagram's subject, so the pods give way to them
 */
export function recordRows(
  records: readonly RecordView[],
  slots: readonly Rect[],
  kept: readonly string[],
  isReduced = false,
): RecordRow[] {
  const optional = isReduced ? OPTIONAL_IF_REDUCED : OPTIONAL;
  const rank = ({ id, kind, count }: RecordView): number => {
    if (kept.includes(id)) return -2;
    // The folded claims say enough about their volumes and attachments.
    const isRedundant = count !== undefined && (kind === "PersistentVolume" || kind === "VolumeAttachment");
    return isRedundant ? optional.length : optional.indexOf(kind);
  };
  // Among equals the newer ones stay, but never at the expense of the workload, which comes first.
  const byPriority = [...records.slice(0, 1), ...records.slice(1).toReversed()].toSorted(
    (a, b) => rank(a) - rank(b),
  );
  const fitting = new Set(byPriority.slice(0, slots.length));
  const shown = records.filter((record) => fitting.has(record));
  const free = shown.every(isAtBottom) ? 0 : slots.length - shown.length;
  return shown.flatMap((record, at) => {
    const box = slots[at + (isAtBottom(record) ? free : 0)];
    return box ? { record, box } : [];
  });
}
