/** English causes that follow a caption's sentence on its line. */
import type { CauseMessages } from "../caption-cause";
import type { CaptionLines } from "./story";
import { plural } from "./plural";
import { rolloutFailures, stuckCause } from "./rollout-captions";
import { remainingText } from "./workload-captions";

/** Adds a note if the process exited because of a bug in the simulator. */
export const blamed = (sentence: string, isFault = false): CaptionLines =>
  isFault
    ? [
        sentence,
        "This is a bug in Kubarium, not in your cluster. The browser's console explains how to report it.",
      ]
    : sentence;

export const causes: CauseMessages = {
  noQuorum: "etcd has no quorum.",
  deadBackend: "The load balancer had not yet noticed that an API server is down.",
  bug: "This is a bug in Kubarium.",
  budget: ({ ready, want }) => `It needs ${plural(want, "healthy pod")} and has ${ready}.`,
  mount: (object) => `The mount of the ${object} still fails.`,
  lostRequests: (count) => `During this change, ${plural(count, "request")} failed at a terminating pod.`,
  remaining: remainingText,
  stuck: stuckCause,
  rolloutFailures,
};
