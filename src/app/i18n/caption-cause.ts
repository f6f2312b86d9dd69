/** Selects the part of a caption's detail that says why something fails or waits. It is shown without **How?**. */
import type { CaptionMessage, CaptionMessages, ImageUpdate } from "../../scene/narration/caption-messages";
import type { Problem } from "../../scene/model/problems";
import { joinSentences } from "./caption-lines";

/** Short forms, for details that also explain or advise. */
export interface CauseMessages {
  readonly noQuorum: string;
  readonly deadBackend: string;
  readonly bug: string;
  readonly budget: (values: CaptionMessages["drain-blocked"]) => string;
  readonly mount: (object: string) => string;
  readonly lostRequests: (count: number) => string;
  readonly remaining: (problem: Problem) => string;
  readonly stuck: (values: CaptionMessages["rollout-stuck"]) => string;
  readonly rolloutFailures: (values: CaptionMessages["deployments-done"]) => string;
}

/** These leave the old pods in place. */
export const HELD_UPDATES: ReadonlySet<ImageUpdate | undefined> = new Set([
  "paused",
  "on-delete",
  "partition",
  "new-pods",
]);

/** True if the whole detail is a cause. Other captions of failures have theirs in the sentence. */
function isDetailCause({ key, values }: CaptionMessage): boolean {
  switch (key) {
    case "problem-remains":
    case "recovered":
    case "users-fail":
    case "users-unserved":
    case "service-empty":
    case "pods-unplaced":
    case "pods-waiting":
    case "pods-without-data":
    case "request-forbidden":
    case "kubelet-unreachable":
    case "workload-deleting":
    case "workload-cleared":
    case "claim-blocked":
    case "claim-held":
    case "claims-lost":
    case "volume-held":
    case "you-set-traffic":
      return true;
    case "deployment-scaled":
    case "workload-scaled":
      return values.override !== undefined;
    case "no-answer":
      return !values.noMajority;
    case "refused":
      return !values.noMajority && !values.isEarly;
    case "manifest-unsent":
      return values.manifest.fault.type === "other-namespace";
    case "container-died":
      return !values.probe && (values.reason === "OOMKilled" || values.stop !== undefined);
    case "node-ready":
      return values.taint !== undefined && values.taint !== "control-plane";
    case "node-unready":
      return values.message !== "" && values.runtime !== "down";
    case "pods-found":
    case "pods-restarted":
      return values.isUnreported === true;
    case "pods-deleted":
      return values.isNodeGone === true;
    case "pods-moved-on":
      return values.isBare === true;
    case "deployment-image":
    case "workload-updated":
      return HELD_UPDATES.has(values.update) || values.hook !== undefined;
    case "master-procedure":
      return values.outcome === "failed" && !values.lacksQuorum;
    case "you-started":
      return !["works", "joins", "majority", "standby"].includes(values.effect);
    default:
      return false;
  }
}

function shortCause({ key, values }: CaptionMessage, words: CauseMessages): string | false | undefined {
  switch (key) {
    case "you-sent":
      return values.hasDeadBackend && words.deadBackend;
    case "you-typed":
      return values.noMajority && words.noQuorum;
    case "container-died":
    case "processes-died":
      return values.isFault && words.bug;
    case "drain-blocked":
      return words.budget(values);
    case "rollout-stuck":
      return words.stuck(values);
    case "pods-rejected":
      return `${values.reason}.`;
    case "pods-waiting":
      return values.isCrashLoop ? "CrashLoopBackOff." : !values.message && `${values.reason}.`;
    case "config-edited":
    case "config-created":
      return values.lacking && words.mount(values.lacking);
    case "deployments-done":
    case "workloads-settled": {
      const { lostRequests, remaining } = values;
      return joinSentences(
        words.rolloutFailures(values) || (lostRequests && words.lostRequests(lostRequests.count)),
        // The story began with that failure, and the machine still shows it.
        remaining && remaining.key !== "node-down" && words.remaining(remaining),
      );
    }
    default:
      return false;
  }
}

/** @returns "" if nothing fails or waits, or if the sentence already says why */
export const causeIn = (caption: CaptionMessage, detail: string, words: CauseMessages): string =>
  shortCause(caption, words) || (isDetailCause(caption) ? detail : "");
