import type { StartStopCommand } from "../../../shared/contracts/start-stop";
import { Lazy } from "../../../shared/lazy";
import type { Cluster } from "../cluster";
import type { Plan } from "../plan";

declare module "../../kernel/trace" {
  interface FactData {
    /** The result of applying or deleting kube-proxy's DaemonSet. `status` is 0 if no API server responded. */
    readonly "kube-proxy-changed": {
      readonly starts: boolean;
      readonly ok: boolean;
      readonly status: number;
    };
    /** The roles, add-ons and workload of an empty cluster were applied. */
    readonly "addons-installed": object;
  }
}

export const startStopPlanner = new Lazy<(cluster: Cluster, command: StartStopCommand) => Plan>(
  "Start and Stop of components",
);
