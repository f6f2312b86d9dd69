/** English names of the timers that automatic speed skips. The time left follows each. */
import type { WaitReason } from "../../../scene/model/timers";

export const waits: Readonly<Record<WaitReason, string>> = {
  "not-ready": "node is NotReady in",
  eviction: "eviction in",
  lease: "leader's Lease expires in",
  restart: "restart in",
  pull: "next pull in",
  "grace-period": "grace period ends in",
  "pre-stop": "preStop hook ends in",
  probe: "first probe in",
  "min-ready": "pod counts as available in",
  "progress-deadline": "rollout's deadline in",
  "job-back-off": "Job retries in",
  cron: "CronJob runs in",
  drain: "drain retries in",
  autoscaler: "autoscaler decides within",
  "scale-up": "autoscaler may scale up in",
  "scale-down": "autoscaler may scale down in",
  memory: "memory is full in",
  kubelet: "kubelet reacts within",
};
