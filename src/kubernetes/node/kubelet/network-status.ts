/** Tracks the pod network status that the runtime reports. */
import type { Process } from "../../../machine/kernel/process";
import { CNI_FOLDER } from "../runtime/cri/network";
import type { RuntimeStatus } from "../runtime/cri/types";

/** Returns undefined if the network is ready. */
export const networkErrorOf = ({ network: { ready, reason, message } }: RuntimeStatus): string | undefined =>
  ready ? undefined : `NetworkReady=false reason:${reason} message:${message}`;

/** Upstream polls every 5 s. This checks only when the status may have changed. */
export function watchNetwork(process: Process, check: () => void): void {
  const settled = (): void => {
    if (!process.alive) return;
    watchNetwork(process, check);
    check();
  };
  process.host.disk.watch(CNI_FOLDER).wait().addWaiter({ settled });
}
