/** English messages for imported clusters. */
import type { TwinFault } from "../../scene/twin-faults";
import type { Guess } from "../../shared/contracts/twin";
import { plural } from "./plural";

export const twin = {
  own: "Your own cluster",
  how: "This command writes it into a file. Drop the file here. Nothing leaves this tab.",
  copy: "Copy",
  reading: (name: string) => `Reading ${name}`,
  stop: "Stop",
  /** Neither surely a cluster nor surely manifests. */
  doubt: (name: string) => `What is ${name}?`,
  asCluster: "Open as a cluster",
  asManifests: "Apply to this one",
  stays: "Nothing leaves this tab.",
  guessCount: (count: number) => (count === 1 ? "1 thing is a guess" : `${count} things are guesses`),
  guessTitle: "What differs from your cluster",
  more: (count: number) => `and ${count} more`,
  works: "Self-check passed: scheduler and controllers lead, and the pods that were ready have started.",
  faultTitle: "What worked in your cluster and did not start in this twin",
  planeDown: "Control plane did not start",
  podsDown: (count: number) => `${plural(count, "pod", "pods")} did not start`,
  faults: {
    "no-leader": (name: string) => `${name} does not lead.`,
    "not-running": (name, count) => `${name}: ${plural(count, "pod does", "pods do")} not work.`,
    "not-listening": (name, count) =>
      `${name}: ${plural(count, "pod does", "pods do")} not listen on the declared ports.`,
    deleted: (name, count) =>
      `${name}: a controller deleted ${plural(count, "pod", "pods")}, and none came instead.`,
  } satisfies Record<TwinFault["key"], (name: string, count: number) => string>,
  guesses: {
    noSuccessors: "The controllers of these pods are not simulated. A lost pod is not replaced.",
    ownersMade: "These were missing. They were made from their pods.",
    ownersForgotten: "Their owners were missing. They stand alone now.",
    nodesMade: "These machines were missing. Their sizes are made up.",
    nodesRenamed: "Something else here has the names of these machines. They end with -node now.",
    controlPlaneUnblocked:
      "These would have kept the control plane from starting here. They were changed or made anew.",
    imagesRenamed: "The dump hides the names of their images. They have made-up ones.",
    made: "Pods name these, and they were missing. They are made up.",
    revisionsMade: "Their revisions were made from their pods.",
    disksRented: "Their disks were of another cloud. Here they are of this one, and empty.",
    emptyVolumes: "What lay in these volumes is not here.",
    valuesLeftOut: "Their values were left out.",
    kindsForbidden: "Whoever asked the cluster may not read objects of these kinds.",
    unreadable: "These could not be understood, and were left out.",
    filesSkipped: "These files could not be read, or not to their end.",
    kindsLeftOut: "Objects of these kinds were left out.",
  } satisfies Record<Guess["key"], string>,
};

export type TwinMessages = typeof twin;
