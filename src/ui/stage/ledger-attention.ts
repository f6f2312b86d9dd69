/** When one of the system's workloads opens in the ledger. */
import type { WorkloadView } from "../../worker/protocol/protocol";

type Counted = Pick<WorkloadView, "id" | "kind" | "want" | "believedReady" | "reallyReady">;

/** `told`: what is told of or selected. A Job that has ended and a DaemonSet that fits no node rightly have no pod. */
export const needsAttention = (
  { id, kind, want, believedReady, reallyReady }: Counted,
  told: readonly string[],
  truth: boolean,
): boolean =>
  told.includes(id) ||
  believedReady !== want ||
  (truth && reallyReady !== want) ||
  (want === 0 && kind !== "Job" && kind !== "DaemonSet");
