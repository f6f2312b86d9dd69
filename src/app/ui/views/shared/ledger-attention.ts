/** Decides how much of a workload the ledger shows. */
import type { WorkloadView } from "../../../worker/protocol/protocol";

type Counted = Pick<WorkloadView, "id" | "kind" | "want" | "believedReady" | "reallyReady" | "unused">;

/**
 * True if a system workload is highlighted, or is in use and has no ready pod.
 * `highlighted` holds narrated or selected ids. Zero pods is normal for a finished Job, a CronJob, or a
 * DaemonSet that matches no node.
 */
export const needsAttention = (
  { id, kind, want, believedReady, reallyReady, unused }: Counted,
  highlighted: readonly string[],
  truth: boolean,
): boolean =>
  highlighted.includes(id) ||
  (!unused && want > 0 && (believedReady === 0 || (truth && reallyReady === 0))) ||
  (want === 0 && kind !== "Job" && kind !== "CronJob" && kind !== "DaemonSet");
