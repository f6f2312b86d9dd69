/** English messages for the inspector's Logs tab. */
import type { LogFailure } from "../../../scene/inspection/inspect-types";
import { plural } from "./plural";

export const logs = {
  container: "Container",
  roles: { init: "init", sidecar: "sidecar", ephemeral: "ephemeral" },
  previous: "Previous run",
  follow: "Follow new lines",
  label: (container: string) => `Log of container ${container}`,
  empty: "The container has written no output in this run.",
  noRecord: "There is no record of this pod at this time, so it has no logs.",
  waiting: (reason: string) => `Reason: ${reason}.`,
  tail: (count: number) => `Showing only the last ${plural(count, "line")}.`,
  omitted: (count: number) => `… ${plural(count, "more character")}`,
  past: "The log ends at the time that you are viewing.",
  failures: {
    "pod-gone": "The pod has been deleted. Kubernetes does not keep the logs of deleted pods.",
    unscheduled: "The pod has no node yet, so none of its containers has started.",
    "not-started": "The container has not started yet.",
    "no-previous": "The pod's status lists no previous run of this container. There is one after a restart.",
    removed: "The node no longer has the log of this run.",
    "removed-since": "The node has deleted these lines since then, and Kubarium keeps no copy.",
    "api-unavailable": "Logs are read through the API server, which is unavailable.",
    "node-unavailable":
      "Logs are stored on the pod's node, and the API server cannot get them from its kubelet.",
  } satisfies Record<LogFailure, string>,
};
