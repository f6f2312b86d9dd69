import type { Scene } from "../../worker/protocol/protocol";

/** True if every pod is ready or has succeeded, no workload lacks one, and nothing is about to change by itself. */
export const isSettled = ({ pods, workloads, problems }: Scene): boolean =>
  Object.values(pods).every(({ look }) => look === "ready" || look === "succeeded") &&
  Object.values(workloads).every(
    ({ kind, want, believedReady, rolling }) =>
      kind === "Job" || kind === "Pod" || (believedReady >= want && !rolling),
  ) &&
  problems.every(({ severity, key }) => severity !== "progress" && key !== "no-address");
