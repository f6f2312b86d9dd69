/** Scales workloads. Quick clicks add up to one action, and the target is shown optimistically. */
import { create } from "zustand";
import { wholeNumberIn } from "../../../../shared/text/whole-number";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import { text } from "../../../i18n/text";
import { sceneOf, useCluster, type ClusterState } from "../scene/cluster-store";
import { noteKubectl } from "../session/kubectl-log";
import { deferAction } from "../session/startup-progress";
import { toast } from "../settings/ui-store";
import { cancelBurst, extendBurst, hasBurst } from "./burst";
import { kubectlLine } from "./kubectl-args";
import { requestOrToast, scaleRequest } from "./requests";
import { without } from "./without";

/** Maximum replica count for the stage's controls. kubectl can scale higher. */
export const MAX_STAGE_REPLICAS = 1000;

/**
 * Pending replica targets, by workload. Requests are sent one at a time, because concurrent ones may be reordered
 * and the last to arrive would win.
 */
export const usePendingReplicas = create<Readonly<Record<string, number>>>()(() => ({}));

const pendingFor = ({ id }: WorkloadView): number | undefined => usePendingReplicas.getState()[id];

/** The last target that the API accepted, by workload, with the cluster's epoch and time at the response. */
const accepted = new Map<
  string,
  { readonly replicas: number; readonly epoch: number; readonly time: number }
>();

/** The accepted target while the stage lags behind it, as it does during a caption. Otherwise the displayed count. */
function acceptedReplicasOf({ id, want }: WorkloadView, state: ClusterState): number {
  const last = accepted.get(id);
  if (last?.epoch !== state.epoch || state.looking !== null || state.rewinding > 0) return want;
  return (sceneOf(state)?.time ?? Infinity) < last.time ? last.replicas : want;
}

/** The replica count from which the next click counts. */
export const targetReplicasOf = (workload: WorkloadView): number =>
  pendingFor(workload) ?? acceptedReplicasOf(workload, useCluster.getState());

export function useTargetReplicas(workload: WorkloadView): number {
  const pending = usePendingReplicas((byWorkload) => byWorkload[workload.id]);
  return useCluster((state) => pending ?? acceptedReplicasOf(workload, state));
}

/** The limit applies only to scaling up, since kubectl may have exceeded it. */
export const canScaleTo = (workload: WorkloadView, replicas: number): boolean =>
  replicas >= 0 && replicas <= Math.max(MAX_STAGE_REPLICAS, targetReplicasOf(workload));

export const scaleCommand = (workload: WorkloadView, replicas: number | "N"): string =>
  kubectlLine("scale", workload, ` --replicas=${replicas}`);

/** The workloads whose request awaits its response. */
const inFlight = new Set<string>();

const dropPending = (id: string): void =>
  usePendingReplicas.setState((pending) => without(pending, id), true);

async function keepScaling(workload: WorkloadView): Promise<void> {
  const { id } = workload;
  for (;;) {
    const replicas = targetReplicasOf(workload);
    noteKubectl(scaleCommand(workload, replicas));
    const response = await requestOrToast(text.menu.scale(replicas), scaleRequest(workload, replicas));
    if (response?.status !== 200) break;
    // The worker posts a frame before each response, so the clock is current.
    const { epoch, clock } = useCluster.getState();
    accepted.set(id, { replicas, epoch, time: clock.time });
    if (pendingFor(workload) === replicas || hasBurst(id)) break;
  }
  inFlight.delete(id);
  if (!hasBurst(id)) dropPending(id);
}

function sendTarget(workload: WorkloadView): void {
  inFlight.add(workload.id);
  // During startup, targets add up to one request. A second request would be overtaken by later actions.
  if (useCluster.getState().precomputed) deferAction(() => void keepScaling(workload));
  else void keepScaling(workload);
}

/** Requests a replica count, or shows a toast if it is out of range. */
export function scaleTo(workload: WorkloadView, replicas: number): void {
  if (!canScaleTo(workload, replicas)) {
    toast("info", text.ledger.tooMany(replicas), text.ledger.replicaLimit(MAX_STAGE_REPLICAS));
    return;
  }
  if (hasBurst(workload.id)) cancelBurst();
  usePendingReplicas.setState({ [workload.id]: replicas });
  if (!inFlight.has(workload.id)) sendTarget(workload);
}

/** Like `scaleTo`, for the text of a field. An empty text or the current count changes nothing. */
export function scaleToTyped(workload: WorkloadView, typed: string): void {
  const replicas = wholeNumberIn(typed);
  if (replicas === undefined && typed.trim() !== "")
    toast("bad", text.ledger.notACount(typed), text.prompts.wholeNumber());
  else if (replicas !== undefined && replicas !== targetReplicasOf(workload)) scaleTo(workload, replicas);
}

/** Counts a click on + or −. Clicks that cancel out send nothing. */
export function scaleBy(workload: WorkloadView, by: number): void {
  const replicas = targetReplicasOf(workload) + by;
  if (!canScaleTo(workload, replicas)) return;
  const { id } = workload;
  const before = pendingFor(workload);
  extendBurst(id, {
    send: () => {
      if (inFlight.has(id)) return;
      const state = useCluster.getState();
      if (pendingFor(workload) === acceptedReplicasOf(sceneOf(state)?.workloads[id] ?? workload, state))
        dropPending(id);
      else sendTarget(workload);
    },
    discard: () => {
      if (before === undefined || !inFlight.has(id)) dropPending(id);
      else usePendingReplicas.setState({ [id]: before });
    },
  });
  usePendingReplicas.setState({ [id]: replicas });
}
