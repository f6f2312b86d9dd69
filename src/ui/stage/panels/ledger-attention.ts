/** Decides when a system workload is expanded in the ledger. */
import type { WorkloadView } from "../../../worker/protocol/protocol";

type Counted = Pick<WorkloadView, "id" | "kind" | "want" | "believedReady" | "reallyReady">;

/**
 * `highlighted` holds narrated or selected ids. Zero pods is normal for a finished Job or a DaemonSet that matches
 * no node.
 */
export const needsAttention = (
  { id, kind, want, believedReady, reallyReady }: Counted,
  highlighted: readonly string[],
  truth: boolean,
): boolean =>
  highlighted.includes(id) ||
  believedReady !== want ||
  (truth && reallyReady !== want) ||
  (want === 0 && kind !== "Job" && kind !== "DaemonSet");
