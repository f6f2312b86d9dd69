/** English messages for imported clusters. */
import type { TwinFault } from "../../../scene/twin-faults";
import type { Guess } from "../../../shared/contracts/twin";
import { plural } from "./plural";

export const twin = {
  own: "Your own cluster",
  how: "This command exports your cluster to a file. Drop the file here. No data leaves this tab.",
  copy: "Copy",
  reading: (name: string) => `Reading ${name}`,
  stop: "Stop",
  /** The file could be either a cluster dump or manifests. */
  doubt: (name: string) => `How should ${name} be opened?`,
  asCluster: "Open as a cluster",
  asManifests: "Apply as manifests",
  stays: "No data leaves this tab.",
  guessCount: (count: number) => plural(count, "assumption"),
  guessTitle: "Differences from your cluster",
  more: (count: number) => `and ${count} more`,
  works:
    "Self-check passed: the scheduler and controllers have leaders, and all previously ready pods started.",
  faultTitle: "Running in your cluster, but not in this twin",
  planeDown: "Control plane did not start",
  podsDown: (count: number) => `${plural(count, "pod", "pods")} did not start`,
  faults: {
    "no-leader": (name: string) => `${name} has no leader.`,
    "not-running": (name, count) => `${name}: ${plural(count, "pod is", "pods are")} not running.`,
    "not-listening": (name, count) =>
      `${name}: ${plural(count, "pod does", "pods do")} not listen on the declared ports.`,
    deleted: (name, count) =>
      `${name}: a controller deleted ${plural(count, "pod", "pods")} without a replacement.`,
  } satisfies Record<TwinFault["key"], (name: string, count: number) => string>,
  guesses: {
    noSuccessors: "The controllers of these pods are not simulated. A lost pod is not replaced.",
    ownersMade: "These owners were missing, and were reconstructed from their pods.",
    ownersForgotten: "The owners of these objects were missing, so the references were removed.",
    nodesMade: "These nodes were missing. Their capacity is assumed.",
    nodesRenamed: "These node names conflict with other hosts, so the suffix -node was added.",
    controlPlaneUnblocked:
      "These objects would have prevented the control plane from starting, and were changed or recreated.",
    imagesRenamed: "The dump redacts these image names, so placeholders are used.",
    made: "Pods refer to these missing objects, so placeholders were created.",
    revisionsMade: "The revisions of these workloads were reconstructed from their pods.",
    disksRented: "These disks belong to another cloud provider, and were replaced with empty ones.",
    emptyVolumes: "The data in these volumes was not imported.",
    valuesLeftOut: "The values in these objects were omitted.",
    kindsForbidden: "The user who created the dump is not authorized to read these kinds.",
    unreadable: "These objects could not be parsed, and were skipped.",
    filesSkipped: "These files could not be read completely.",
    kindsLeftOut: "Objects of these kinds were skipped.",
  } satisfies Record<Guess["key"], string>,
};

export type TwinMessages = typeof twin;
