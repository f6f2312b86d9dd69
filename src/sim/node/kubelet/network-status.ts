/** What a kubelet learns of the network for pods from its runtime, and when. */
import type { Process } from "../../kernel/process";
import { CNI_FOLDER } from "../runtime/cri/network";
import type { RuntimeStatus } from "../runtime/cri/types";

/** undefined: it is ready. */
export const networkErrorOf = ({ network: { ready, reason, message } }: RuntimeStatus): string | undefined =>
  ready ? undefined : `NetworkReady=false reason:${reason} message:${message}`;

/** A real kubelet asks every five seconds; this one only when the answer may be another. */
export function watchNetwork(process: Process, ask: () => void): void {
  const settled = (): void => {
    if (!process.alive) return;
    watchNetwork(process, ask);
    ask();
  };
  process.host.disk.watch(CNI_FOLDER).wait().addWaiter({ settled });
}
