/** Scales workloads. Quick clicks add up, and the target is shown optimistically. */
import { create } from "zustand";
import type { WorkloadView } from "../../worker/protocol/protocol";
import { text } from "../i18n/text";
import { noteKubectl } from "../store/kubectl-log";
import { toast } from "../store/ui-store";
import { namespaceFlag } from "./kubectl-words";
import { ask, scaleRequest } from "./requests";
import { without } from "./without";

/** Applies only to the stage. kubectl can scale higher. */
export const MOST_REPLICAS = 1000;

/**
 * Pending replica targets, by workload. Requests are sent one at a time, because concurrent ones may be reordered
 * and the last to arrive would win.
 */
export const useWishes = create<Readonly<Record<string, number>>>()(() => ({}));

const wishFor = ({ id }: WorkloadView): number | undefined => useWishes.getState()[id];

/** The pending target, or else the recorded replica count. */
export const wantedOf = (workload: WorkloadView): number => wishFor(workload) ?? workload.want;

/** The limit applies only to scaling up, since kubectl may have exceeded it. */
export const isOffered = (workload: WorkloadView, replicas: number): boolean =>
  replicas >= 0 && replicas <= Math.max(MOST_REPLICAS, wantedOf(workload));

export const scaleWords = ({ kind, name, namespace }: WorkloadView, replicas: number | "N"): string =>
  `kubectl scale ${kind.toLowerCase()}/${name} --replicas=${replicas}${namespaceFlag(namespace)}`;

async function keepScaling(workload: WorkloadView): Promise<void> {
  for (;;) {
    const replicas = wantedOf(workload);
    noteKubectl(scaleWords(workload, replicas));
    const answer = await ask(text.menu.scale(replicas), scaleRequest(workload, replicas));
    if (wantedOf(workload) === replicas || answer?.status !== 200) break;
  }
  useWishes.setState((wishes) => without(wishes, workload.id), true);
}

/** Requests a replica count, or shows a toast if it is out of range. */
export function scaleTo(workload: WorkloadView, replicas: number): void {
  if (!isOffered(workload, replicas)) {
    toast("info", text.ledger.tooMany(replicas), text.ledger.mostOffered(MOST_REPLICAS));
    return;
  }
  const underWay = wishFor(workload) !== undefined;
  useWishes.setState({ [workload.id]: replicas });
  if (!underWay) void keepScaling(workload);
}

export function scaleBy(workload: WorkloadView, by: number): void {
  const replicas = wantedOf(workload) + by;
  if (isOffered(workload, replicas)) scaleTo(workload, replicas);
}
