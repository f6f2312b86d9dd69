/** English messages for pods on the map and in other pictures. */
import type { PodWord } from "../../../scene/model/pods";
import { plural } from "./plural";

export const mapPods = {
  pod: {
    words: {
      ready: "Ready",
      "not-ready": "Not ready",
      creating: "Creating",
      pending: "Pending",
      crash: "Crashed",
      terminating: "Terminating",
      succeeded: "Completed",
      unknown: "Unknown",
      believed: "not running",
      orphan: "orphan",
      "no-image": "No image",
      "cannot-start": "Cannot start",
      exited: "Exited",
      failed: "Failed",
    } satisfies Record<PodWord, string>,
    /** On a slide, a pod of the step before. */
    deleted: "Deleted",
    /** The pod works, although its node is reported as not ready. */
    stillRuns: "still running",
    reportedAs: (status: string) => `reported as ${status}`,
    unresponsive: "no answer",
    restarts: (count: number) => plural(count, "restart"),
    restartCount: "Restarts:",
    readyContainers: (ready: number, total: number) => `${ready} of ${total} containers ready`,
    backoff: "In back-off until the next attempt",
    restartIn: "restart in",
    pullIn: "next pull in",
    notSimulated: "Not simulated:",
    standsIn: "This program is not simulated. A generic stand-in runs instead.",
    standInNote: "Programs in pods are stand-ins.",
    orphaned: "The Pod object is deleted, but its containers are still running.",
  },
};
