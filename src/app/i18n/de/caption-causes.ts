/** German causes that follow a caption's sentence on its line. */
import type { CauseMessages } from "../caption-cause";
import type { CaptionLines } from "../en/story";
import { plural } from "./plural";
import { rolloutFailures, stuckCause } from "./rollout-captions";
import { remainingText } from "./workload-captions";

/** Adds a note if the process exited because of a bug in the simulator. */
export const blamed = (sentence: string, isFault = false): CaptionLines =>
  isFault
    ? [
        sentence,
        "Das ist ein Fehler in Kubarium, nicht in deinem Cluster. Die Konsole des Browsers sagt, wie du ihn meldest.",
      ]
    : sentence;

export const causes: CauseMessages = {
  noQuorum: "etcd hat kein Quorum.",
  deadBackend: "Der Load Balancer hatte den Ausfall eines API-Servers noch nicht bemerkt.",
  bug: "Das ist ein Fehler in Kubarium.",
  budget: ({ ready, want }) =>
    `Es verlangt ${plural(want, "bereiten Pod", "bereite Pods")} und hat ${ready}.`,
  mount: (object) => `Der Mount von ${object} scheitert weiterhin.`,
  lostRequests: (count) =>
    `Bei der Änderung ${count === 1 ? "scheiterte" : "scheiterten"} ` +
    `${plural(count, "Anfrage", "Anfragen")} an einem endenden Pod.`,
  remaining: remainingText,
  stuck: stuckCause,
  rolloutFailures,
};
