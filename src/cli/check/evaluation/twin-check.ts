/** A twin's self-check, for the terminal. */
import { setImmediate } from "node:timers/promises";
import { Cluster } from "../../../engine/lazy/whole";
import { twinFaultsOf } from "../../../scene/twin-check";
import type { TwinFault } from "../../../scene/twin-faults";
import type { Twin } from "../../../shared/contracts/twin";
import { twinMessages } from "../../../app/i18n/twin";
import { faultText } from "../../../app/i18n/twin-faults";
import { reportFault } from "../../../app/worker/report-fault";
import { configOf } from "../environment/cluster-config";

/** Boots a twin and reports its failures. Yields between steps, so that a server stays responsive. */
export async function selfCheck(twin: Twin): Promise<readonly string[]> {
  const cluster = new Cluster(configOf(twin, [], 1), { onFault: reportFault });
  for (const _ of cluster.bootInSteps()) await setImmediate();
  const faults = twinFaultsOf(cluster);
  return faults.length === 0 ? [twinMessages().works] : faultLines(faults);
}

export const faultLines = (faults: readonly TwinFault[]): readonly string[] => [
  `${twinMessages().faultTitle}:`,
  ...faults.map((fault) => `  ${faultText(fault)}`),
];
