/** The text of etcd's records, and the widths of their columns. */
import type { LoopsView, RecordView } from "../../../../scene/loops/types";
import { loopsMessages } from "../../../i18n/loops";
import { MONO_WIDTH, widthOf } from "../shared/kit/text";

export type Part = "spec" | "status";

/** An EndpointSlice has neither spec nor status, so its endpoints span both columns. */
export const isSlice = ({ kind }: RecordView): boolean => kind === "EndpointSlice";

export const lacksExternalIp = ({ kind, health, status: { value } }: RecordView): boolean =>
  kind === "Service" && health !== "ok" && value.key === "text" && value.text === "";

function unsetText(record: RecordView, part: Part): string {
  const { kind } = record;
  const words = loopsMessages();
  if (part === "status") return lacksExternalIp(record) ? words.externalIpPending : "–";
  return kind === "Pod" ? words.noNode : kind === "DaemonSet" ? words.perNode : "–";
}

export function valueText(record: RecordView, part: Part): string {
  const words = loopsMessages();
  const { value } = record[part];
  if (value.key === "range") return words.range(value.min, value.max, value.cpu);
  if (value.key === "attached" && record.count === undefined) return words.attachedStatus(value.count > 0);
  if (value.key === "text" && record.kind === "PersistentVolume") return value.text.replace(",", ", ") || "–";
  if (value.key === "text")
    return value.text === "ContainerCreating" ? "Creating" : value.text || unsetText(record, part);
  const count = words.values[value.key](value.count);
  return value.total === undefined ? count : count.replace(/^\d+/, `$&/${value.total}`);
}

/** These kinds are too long for their column. All but the last have kubectl's short name. */
const SHORT_KINDS: ReadonlyMap<string, string> = new Map([
  ["HorizontalPodAutoscaler", "HPA"],
  ["PersistentVolumeClaim", "PVC"],
  ["PersistentVolume", "PV"],
  ["VolumeAttachment", "Attachment"],
]);

/** A row's kind and name. */
export function keyOf({ kind, shortName, count }: RecordView): {
  readonly title: string;
  readonly name: string;
} {
  const title = SHORT_KINDS.get(kind) ?? kind;
  if (count === undefined) return { title, name: shortName };
  return { title: `${title}s`, name: kind === "Pod" || SHORT_KINDS.has(kind) ? `+${count}` : "" };
}

/** The record as a sentence, for screen readers and the tooltip. */
export function recordLabel(record: RecordView): string {
  const words = loopsMessages();
  const { title, name } = keyOf(record);
  const subject = `${record.count === undefined ? record.kind : title} ${name}`.trim();
  const { finalizers = [], imageVersion } = record;
  const spec = [valueText(record, "spec"), ...(imageVersion ? [words.image(imageVersion)] : [])];
  const status = [
    valueText(record, "status"),
    ...(finalizers.length > 0 ? [words.finalizers(finalizers)] : []),
  ];
  return isSlice(record)
    ? words.slice(subject, status.join(", "))
    : words.record(subject, spec.join(", "), status.join(", "));
}

/** The version of the image that the workload's spec names. */
export const currentVersionOf = ({ records, workload }: LoopsView): string | undefined =>
  records.find(({ id }) => id === workload)?.imageVersion;

interface Columns {
  /** `inline`: the names follow their kinds directly. `brief` also leaves out the spec. `tall`: they are below them. */
  readonly mode: "aligned" | "inline" | "brief" | "tall";
  readonly key: number;
  readonly spec: number;
  /** The key ends with the version of the image, if no name is cut for it. */
  readonly hasVersions: boolean;
}

// Widths are in em.

/** The padding of the card and the row, and the gaps between the columns. */
const SPACING = 2.3;
const KIND = { aligned: 6.45, gap: 0.5 };
const SPEC = { min: 4.7, max: 8 };
/** These fit "3 ready", "Terminating" and "CrashLoopBackOff". A longer status takes room from its row's name. */
const STATUS = { min: 3.9, aligned: 5.8, max: 9 };
const VERSION_PADDING = 0.9;
const MIN_INLINE_WIDTH = 18.5;
/** The height of a row with two lines, the size of its values as in `board.css`, and the gap between its columns. */
const TALL = { height: 2.2, scale: 1.15, gap: 1 };

/**
 * The names get their width first. The result does not depend on a status, so that no column moves during a story.
 * @param rowHeight high rows take two lines if their names would not form a column
 */
export function columnsOf(records: readonly RecordView[], width: number, rowHeight = 0): Columns {
  const room = width - SPACING;
  const rows = records.filter((record) => !isSlice(record));
  const widest = (measure: (key: ReturnType<typeof keyOf>) => number): number =>
    Math.max(KIND.aligned + 5 * MONO_WIDTH, ...rows.map(keyOf).map(measure));
  const names = widest(({ title, name }) => widthOf(title) + KIND.gap + name.length * MONO_WIDTH);
  const version = Math.max(0, ...rows.map(({ imageVersion = "" }) => widthOf(imageVersion)));
  const hasVersions = version > 0 && names + version + VERSION_PADDING + SPEC.min + STATUS.min <= room;
  const extra = hasVersions ? version + VERSION_PADDING : 0;
  const aligned = widest(({ name }) => KIND.aligned + name.length * MONO_WIDTH) + extra;
  const inline = names + extra;
  if (width < MIN_INLINE_WIDTH) return { mode: "brief", key: room - STATUS.min, spec: 0, hasVersions };
  const texts = rows.filter(({ spec: { value }, kind }) => kind !== "Pod" && !("count" in value));
  const longestSpec = Math.min(
    SPEC.max,
    Math.max(SPEC.min, ...texts.map((row) => widthOf(valueText(row, "spec")))),
  );
  const mode = aligned + longestSpec + STATUS.aligned <= room ? "aligned" : "inline";
  const tallKey = Math.max(KIND.aligned, aligned - extra - KIND.aligned) + extra + TALL.gap;
  const tallWidth = tallKey + TALL.scale * (longestSpec + TALL.gap + STATUS.min);
  if (mode === "inline" && rowHeight >= TALL.height && tallWidth <= room)
    return { mode: "tall", key: tallKey, spec: longestSpec + TALL.gap, hasVersions };
  const key = Math.min(mode === "aligned" ? aligned : inline, room - SPEC.min - STATUS.min);
  const spec = Math.min(longestSpec, room - key - STATUS.min);
  // Space between the columns comes before room for the longest status.
  const free = room - key - spec;
  const gap = Math.min(1, (free - STATUS.aligned) / 2);
  const spare = Math.max(0, gap, (free - STATUS.max) / 3);
  return { mode, key: key + spare, spec: spec + spare, hasVersions };
}
