/** Derives the progress of a kubelet's round from its notes. */
import { baseName } from "../../shared/text/path";
import { conditionHolds } from "../../kubernetes/api/objects/meta";
import type { Container, Pod, PodStatus } from "../../kubernetes/api/types";
import type { PodNote, PodRound } from "../../kubernetes/node/kubelet/pod-round";
import { isStatic } from "../../kubernetes/node/kubelet/pods/pod-kind";
import { isOver } from "../../kubernetes/node/kubelet/status/status-patch";
import type { PodSyncReason, PodSyncView, StepId, StepView } from "./kubelet-types";

type Notes = readonly PodNote[];

export const lastOf = (notes: Notes, step: PodNote["step"]): PodNote | undefined =>
  notes.findLast((note) => note.step === step);

export const containersOf = ({ spec }: Pod): readonly Container[] => [
  ...(spec.initContainers ?? []),
  ...spec.containers,
];

export function reasonOf({ why, pod, notes, at }: PodRound): PodSyncReason {
  if (why === "stop") return pod.metadata.deletionTimestamp === undefined ? "ended" : "deleted";
  if (why !== "start") return why;
  const first = notes.find(({ runtime }) => runtime)?.runtime;
  if (first?.containers.some(({ state, startedAt }) => state === "RUNNING" && startedAt < at)) return "found";
  return isStatic(pod) ? "static" : "bound";
}

const START: readonly StepId[] = ["volumes", "sandbox", "image", "container", "probes"];
const RESTART: readonly StepId[] = ["backoff", "image", "container", "probes"];
const ORDER: readonly StepId[] = ["admit", "hook", "signal", "teardown", "volumes", "sandbox", ...RESTART];

/** The steps that are certain to run. */
function expectedSteps(round: PodRound, notes: Notes): readonly StepId[] {
  const why = reasonOf(round);
  if (why === "bound" || why === "static") return START;
  if (why === "refuse") return ["admit"];
  if (round.why === "stop") return ["teardown"];
  const restarts = lastOf(notes, "backoff") ?? (why === "kill" && round.pod.spec.restartPolicy !== "Never");
  return restarts ? RESTART : [];
}

/** Returns the note that blocks the pod, considering only each container's latest note. */
function blockingNote(notes: Notes): PodNote | undefined {
  const newest = [...new Map(notes.map((note) => [note.container, note])).values()];
  return newest.find(({ state }) => state !== "done") ?? notes.at(-1);
}

function stepSubject(id: StepId, pod: Pod, container: string | undefined): string {
  const { volumes = [], containers } = pod.spec;
  if (id === "volumes")
    return volumes.map(({ name }) => name.replace(/^(kube-api-access)-.*/, "$1")).join(", ");
  if (id === "probes") {
    const [probe] = containers.flatMap((one) => one.readinessProbe ?? one.startupProbe ?? []);
    if (!probe) return "";
    if (probe.httpGet) return `GET ${probe.httpGet.path ?? "/"}`;
    return probe.tcpSocket ? `TCP ${probe.tcpSocket.port}` : (probe.exec?.command?.join(" ") ?? "gRPC");
  }
  const spec = containersOf(pod).find(({ name }) => name === container) ?? containers[0];
  return (id === "image" ? baseName(spec?.image ?? "") : spec?.name) ?? "";
}

/** Some steps only appear in the pod status that the kubelet generates. */
function outcomeOf(id: StepId, { pod }: PodRound, notes: Notes): Partial<PodNote> | undefined {
  const status = lastOf(notes, "status")?.status;
  if (id === "admit") return { state: "failed", reason: status?.reason, message: status?.message };
  if (id === "probes")
    return conditionHolds(status?.conditions, "ContainersReady") ? { state: "done" } : undefined;
  const note = blockingNote(notes.filter(({ step }) => step === id));
  // A restarted kubelet may find an existing sandbox.
  if (id === "sandbox" && !note && lastOf(notes, "seen")?.runtime?.sandboxes[0]?.state === "READY")
    return { state: "done" };
  const isInit =
    id === "container" &&
    note?.state === "done" &&
    pod.spec.initContainers?.some(({ name }) => name === note.container);
  return isInit && !conditionHolds(status?.conditions, "Initialized")
    ? { ...note, state: "waiting", reason: "PodInitializing" }
    : note;
}

/** The runtime or network step, if it keeps the round from starting. */
function unmetPrerequisites(notes: Notes): StepId[] {
  const last = notes.findLast(({ step }) => step === "runtime" || step === "network" || step === "volumes");
  return last?.state === "waiting" && (last.step === "runtime" || last.step === "network") ? [last.step] : [];
}

export function stepsOf(round: PodRound, notes: Notes, time: number, isOpen: boolean): StepView[] {
  const sure = expectedSteps(round, notes);
  // An aborted start may still add notes to the round that stops the pod.
  const isOwn = (id: StepId): boolean =>
    id !== "volumes" && (round.why !== "stop" || id === "hook" || id === "signal");
  const ids = ORDER.filter((id) => sure.includes(id) || (isOwn(id) && notes.some(({ step }) => step === id)));
  let isHeld = false;
  return [...(isOpen ? unmetPrerequisites(notes) : []), ...ids].map((id) => {
    const {
      state: noted = "waiting",
      container,
      reason = "",
      message = "",
      retryAt,
    } = outcomeOf(id, round, notes) ?? {};
    const state = isHeld || (noted === "waiting" && !isOpen) ? "ahead" : noted;
    isHeld = state !== "done";
    return {
      id,
      state,
      reason,
      message,
      what: stepSubject(id, round.pod, container),
      hasWaited: notes.some(
        (one) => one.step === id && one.container === container && one.state === "waiting",
      ),
      left: isOpen && retryAt !== undefined && retryAt > time ? retryAt - time : undefined,
    };
  });
}

function statusLabel(status: PodStatus): string {
  const reasons = (status.containerStatuses ?? []).flatMap(
    ({ state }) => state?.waiting?.reason ?? state?.terminated?.reason ?? [],
  );
  return status.reason ?? (isOver(status) ? undefined : reasons[0]) ?? status.phase ?? "";
}

export function reportOf({ pod, why }: PodRound, notes: Notes, isOpen: boolean): PodSyncView["report"] {
  const response = notes.findLast(({ step, state }) => step === "report" && state !== "waiting");
  const status = lastOf(notes, "status")?.status ?? response?.status ?? pod.status ?? {};
  const summary = { status: statusLabel(status), isReady: conditionHolds(status.conditions, "Ready") };
  if (lastOf(notes, "delete")) return { ...summary, state: "deleted" };
  if (response?.reason === "NotFound" || (why === "stop" && isStatic(pod)))
    return { ...summary, state: "gone" };
  if (response?.state === "failed") return { ...summary, state: "failed" };
  return { ...summary, state: response?.status === status ? "done" : isOpen ? "waiting" : "ahead" };
}
