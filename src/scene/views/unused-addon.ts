import type { Recorded } from "../../cluster/recorded";

/** True for a system workload whose outage affects no other workload: metrics-server without any autoscaler. */
export const isUnusedAddon = ({ horizontalPodAutoscalers }: Recorded, name: string): boolean =>
  name === "metrics-server" && horizontalPodAutoscalers.size === 0;
