/** Formats the findings of a twin's self-check. */
import type { TwinFault } from "../../scene/twin-faults";
import { twinMessages } from "./twin";
import { reasonText } from "./why";

/** Describes one problem and its reasons. */
export const faultText = ({ key, id, pods, reasons }: TwinFault): string =>
  [twinMessages().faults[key](id.replace("/", " "), pods.length), ...new Set(reasons.map(reasonText))].join(
    " ",
  );

/** Summarizes all problems in one phrase. */
export function faultSummary(faults: readonly TwinFault[]): string {
  const words = twinMessages();
  if (faults.some(({ key }) => key === "no-leader")) return words.planeDown;
  return words.podsDown(faults.reduce((sum, { pods }) => sum + pods.length, 0));
}
