/** Shifts a dump's timestamps, so that objects have the same age when the twin starts. */
import { isRecord } from "../../../shared/data/record";
import { nodes } from "../../../kubernetes/api/kinds/node";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { formatMicroTime, formatTime, parseTime } from "../../../shared/time/time";
import type { StoredObject } from "../../../kubernetes/api/types";
import type { TwinDraft, Repair } from "./twin-draft";

const TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/** The fields under which the server and controllers write timestamps. */
const TIMESTAMP_ROOTS: ReadonlySet<string> = new Set(["metadata", "status", "spec"]);
/** User-written fields, in which timestamps are left alone. */
const USER_FIELDS: ReadonlySet<string> = new Set([
  "labels",
  "annotations",
  "template",
  "containers",
  "volumes",
  "jobTemplate",
]);

type Change = (text: string) => string;

function mapTimestamps(value: unknown, change: Change): unknown {
  if (typeof value === "string") return TIME.test(value) ? change(value) : value;
  if (Array.isArray(value)) return value.map((item: unknown) => mapTimestamps(item, change));
  if (!isRecord(value)) return value;
  const result: Record<string, unknown> = {};
  for (const key in value)
    result[key] = USER_FIELDS.has(key) ? value[key] : mapTimestamps(value[key], change);
  return result;
}

function withTimes<T extends StoredObject>(object: T, change: Change): T {
  const parts = Object.entries(object).filter(([place]) => TIMESTAMP_ROOTS.has(place));
  return {
    ...object,
    ...Object.fromEntries(parts.map(([place, value]) => [place, mapTimestamps(value, change)])),
  };
}

/**
 * The time of the dump in virtual µs: the newest timestamp on a Node or pod, since other objects may come from
 * elsewhere. Undefined if there are no timestamps.
 */
export function newestTime(cluster: TwinDraft): number | undefined {
  let newest = -Infinity;
  const visit = (text: string): string => {
    newest = Math.max(newest, parseTime(text) || -Infinity);
    return text;
  };
  for (const object of [...cluster.of(nodes), ...cluster.of(pods)]) withTimes(object, visit);
  if (newest === -Infinity) for (const object of cluster.all) withTimes(object, visit);
  return newest === -Infinity ? undefined : newest;
}

/** Moves all times so that `newest` is the moment at which the twin begins. */
export const moveTimes =
  (newest: number): Repair =>
  (cluster) => {
    const move = (text: string): string => {
      const at = Math.min(0, parseTime(text) - newest);
      return text.includes(".") ? formatMicroTime(at) : formatTime(at);
    };
    return {
      put: cluster.all.map((object) => {
        const moved = withTimes(object, move);
        if (moved.metadata.creationTimestamp !== "") return moved;
        return { ...moved, metadata: { ...moved.metadata, creationTimestamp: formatTime(0) } };
      }),
    };
  };
