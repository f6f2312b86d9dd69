/** Texts for the facts that decide where a pod runs: requests, taints, labels and the scheduler's reasons. */
import type { NodeChip, NodeView } from "../../scene/model/hosts";
import type { PodView } from "../../scene/model/pods";
import type { Verdict } from "../../scene/why/reasons";
import { text } from "./text";
import { decimalText, quantityText } from "./units";

export const RESOURCES = ["cpu", "memory"] as const;
export type Resource = (typeof RESOURCES)[number];

const [MIB, GIB] = [2 ** 20, 2 ** 30];

export const bytesText = (bytes: number): string => quantityText(bytes, text.placement.bytes);

/** Like `bytesText`, but not in Gi, for amounts that are compared to the mebibyte. */
export const mebibytesText = (bytes: number): string =>
  bytes < MIB ? bytesText(bytes) : `${Math.round(bytes / MIB)}Mi`;

/** A node's requested and allocatable amounts, in millicores or bytes. */
export const amountsOf = (node: NodeView, resource: Resource): readonly [number, number] =>
  resource === "cpu"
    ? [node.cpuRequestedMilli, node.cpuAllocatableMilli]
    : [node.memoryRequestedBytes, node.memoryAllocatableBytes];

/** "3.15 of 4", or "3.2/4" if `isShort`. Rounds up, so that a small request does not read as 0. */
export function capacityText(node: NodeView, resource: Resource, isShort = false): string {
  const steps = resource === "cpu" && !isShort ? 100 : 10;
  const unit = resource === "cpu" ? 1000 : GIB;
  const [requested = "", total = ""] = amountsOf(node, resource).map((amount) =>
    decimalText(Math.ceil((amount * steps) / unit) / steps),
  );
  const suffix = resource === "cpu" ? "" : "Gi";
  return isShort
    ? `${requested}/${total}${suffix}`
    : `${text.placement.of(requested, total)} ${suffix}`.trim();
}

/** "3 CPU, 512Mi"; empty for a pod without requests. */
export function requestsText({ cpuMilli, memoryBytes }: PodView): string {
  const mebibytes = Math.ceil(memoryBytes / MIB);
  const memory =
    mebibytes % 512 === 0 && mebibytes > 512
      ? `${decimalText(mebibytes / 1024)}Gi`
      : mebibytesText(memoryBytes < MIB ? memoryBytes : mebibytes * MIB);
  return [cpuMilli > 0 ? `${decimalText(cpuMilli / 1000)} CPU` : [], memoryBytes > 0 ? memory : []]
    .flat()
    .join(" · ");
}

/** "Taint gpu=true:NoSchedule" or "Label disk=ssd". */
export const chipText = ({ key, value, effect }: NodeChip): string =>
  `${effect ? "Taint" : "Label"} ${key}${value && `=${value}`}${effect ? `:${effect}` : ""}`;

/** The scheduler's reason, shortened for the filters whose own message is too long for a card. */
export function verdictText({ plugin = "", reason, taint, labels, volume }: Verdict): string {
  if (labels) return text.diagnosis.needsLabel(labels);
  if (volume) return text.diagnosis.volumeLocation(volume);
  const short: Readonly<Record<string, string>> = text.placement.rejectedBy;
  return taint === undefined ? (short[plugin] ?? reason) : text.placement.untolerated(taint);
}
