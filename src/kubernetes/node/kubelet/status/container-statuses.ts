import { parseImageReference } from "../../../../shared/kubernetes/image-reference";
import { compareText } from "../../../../shared/text/compare";
import { formatTime } from "../../../../shared/time/time";
import { restartsAfter } from "../../../api/objects/restarts";
import type { Container, ContainerStatus, Pod } from "../../../api/types";
import type { ContainerStatus as CriContainer, PodStatus as CriPod } from "../../runtime/cri/types";
import { statusResources } from "../containers/container-resources";
import { isSidecar } from "../pods/pod-kind";
import { RESTARTING_ALL, wasReset } from "../pods/restart-all";

export interface WaitingReason {
  readonly reason: string;
  readonly message: string;
}

/** Container state that the kubelet tracks in addition to the runtime's. */
export interface ContainerFacts {
  /** Converts virtual time to the machine's clock time. */
  readonly dateOf: (at: number) => number;
  /** The reason that the last start attempt failed. */
  waitingReason(container: string): WaitingReason | undefined;
  /** Result of the readiness probe for a container by its id; true when there is no probe. */
  ready(container: Container, id: string): boolean;
  /** The startup probe's result; true if there is no probe. */
  started(container: Container, id: string): boolean;
}

type State = NonNullable<ContainerStatus["state"]>;

const ended = (reason: string, message: string): State => ({
  terminated: { exitCode: 137, reason, message },
});
const lost = (message: string): State => ended("ContainerStatusUnknown", message);
/** The state of a container that cannot be found when its pod terminates. */
export const LOST = lost("The container could not be located when the pod was terminated");
const USED_TO_RUN = lost(
  "The container could not be located when the pod was deleted.  The container used to be Running",
);

const RESET_MESSAGE = "The container is removed because RestartAllContainers in place";
/** The state of a container removed by RestartAllContainers. */
const RESET = {
  state: { waiting: { reason: RESTARTING_ALL, message: RESET_MESSAGE } },
  lastState: ended(RESTARTING_ALL, RESET_MESSAGE),
};

/** Returns a container's latest instance. The runtime lists the newest first. */
export function newest(status: CriPod | undefined, name: string): CriContainer | undefined {
  if (status === undefined) return undefined;
  for (const container of status.containers) if (container.name === name) return container;
  return undefined;
}

/**
 * Whether the next sync will start or restart this container (`pkg/kubelet/container/helpers.go`
 * ShouldContainerBeRestarted).
 */
export function shouldRestart(container: Container, pod: Pod, status: CriPod | undefined): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) return false;
  const last = newest(status, container.name);
  if (last === undefined) return true;
  if (last.state === "RUNNING") return false;
  return last.state !== "EXITED" || restartsAfter(container, pod.spec, last.exitCode);
}

/**
 * Converts runtime statuses to API statuses (`pkg/kubelet/kubelet_pods.go` convertToAPIContainerStatuses). `previous`
 * holds the last reported ones, and `terminal` means that the pod has terminated.
 */
export function containerStatuses(
  pod: Pod,
  containers: readonly Container[],
  runtime: CriPod | undefined,
  previous: readonly ContainerStatus[],
  facts: ContainerFacts,
  context: { readonly isInit: boolean; readonly terminal: boolean; readonly restartsAll: boolean },
): ContainerStatus[] {
  const hasInit = (pod.spec.initContainers ?? []).length > 0;
  const waiting = hasInit ? "PodInitializing" : "ContainerCreating";
  const statuses = containers.map((container) => {
    const old = previous.find((s) => s.name === container.name);
    const status =
      fromRuntime(container, runtime, facts, old) ??
      (context.restartsAll ? reset(old) : undefined) ??
      withoutRuntime(pod, container, old, waiting);
    return context.terminal ? status : asWaiting(pod, container, runtime, status, facts, context.isInit);
  });
  // Init containers stay in spec order.
  return context.isInit || statuses.length < 2
    ? statuses
    : statuses.sort((a, b) => compareText(a.name, b.name));
}

function fromRuntime(
  container: Container,
  runtime: CriPod | undefined,
  facts: ContainerFacts,
  old: ContainerStatus | undefined,
): ContainerStatus | undefined {
  if (runtime === undefined) return undefined;
  let current: CriContainer | undefined;
  let last: CriContainer | undefined;
  for (const candidate of runtime.containers) {
    if (candidate.name !== container.name) continue;
    if (current === undefined) current = candidate;
    else {
      last = candidate;
      break;
    }
  }
  if (current === undefined) return undefined;
  const running = current.state === "RUNNING";
  const started = running && facts.started(container, current.id);
  const status: ContainerStatus = {
    name: container.name,
    state: stateOf(current, facts),
    lastState:
      last?.state === "EXITED"
        ? stateOf(last, facts)
        : old !== undefined && wasReset(old)
          ? RESET.lastState
          : {},
    ready: started && facts.ready(container, current.id),
    restartCount: current.attempt,
    // The runtime reports the fully qualified name.
    image: parseImageReference(current.image)?.full ?? current.image,
    imageID: current.imageId,
    containerID: containerId(current.id),
    started,
    resources: statusResources(container, current),
    user: userIn(current),
    ...volumeMountsOf(container),
  };
  const promised = container.resources?.requests;
  if (promised !== undefined) status.allocatedResources = promised;
  return status;
}

function volumeMountsOf(container: Container): Pick<ContainerStatus, "volumeMounts"> {
  const volumeMounts = container.volumeMounts?.map(
    ({ name, mountPath, readOnly, recursiveReadOnly: mode = "Disabled" }) =>
      readOnly === true
        ? { name, mountPath, readOnly, recursiveReadOnly: mode === "Disabled" ? mode : "Enabled" }
        : { name, mountPath },
  );
  return volumeMounts?.length ? { volumeMounts } : {};
}

/** The container's user. The supplemental groups include the primary group. */
function userIn({ user: { uid, gid, groups } }: CriContainer): NonNullable<ContainerStatus["user"]> {
  return { linux: { uid, gid, supplementalGroups: [...new Set([gid, ...groups])] } };
}

/** Formats a container ID for the API. */
export function containerId(id: string): string {
  return `containerd://${id}`;
}

const states = new WeakMap<CriContainer, State>();

/** Converts a container's state, memoized per runtime record. */
function stateOf(container: CriContainer, facts: ContainerFacts): State {
  const known = states.get(container);
  if (known !== undefined) return known;
  const made = makeState(container, facts);
  states.set(container, made);
  return made;
}

function makeState(container: CriContainer, { dateOf }: ContainerFacts): State {
  if (container.state === "RUNNING")
    return { running: { startedAt: formatTime(dateOf(container.startedAt)) } };
  if (container.state !== "EXITED") return { waiting: { reason: "ContainerCreating" } };
  const { exitCode, reason, message } = container;
  const terminated: NonNullable<State["terminated"]> = {
    exitCode,
    reason,
    startedAt: formatTime(dateOf(container.startedAt)),
    finishedAt: formatTime(dateOf(container.finishedAt)),
    containerID: containerId(container.id),
  };
  if (message !== "") terminated.message = message;
  return { terminated };
}

/** The status of a container removed by a restart of all containers. Undefined if already reported. */
function reset(old: ContainerStatus | undefined): ContainerStatus | undefined {
  if (old === undefined || old.state?.waiting !== undefined) return undefined;
  return { ...old, ...RESET, restartCount: old.restartCount + 1, ready: false, started: false };
}

/** The status of a container that the runtime does not have. */
function withoutRuntime(
  pod: Pod,
  container: Container,
  old: ContainerStatus | undefined,
  waiting: string,
): ContainerStatus {
  const fresh: ContainerStatus = {
    name: container.name,
    state: { waiting: { reason: waiting } },
    lastState: {},
    ready: false,
    restartCount: 0,
    image: container.image ?? "",
    imageID: "",
    started: false,
    ...volumeMountsOf(container),
  };
  if (old === undefined) return fresh;
  if (old.state?.terminated !== undefined) return old;
  const { restartCount, lastState = {} } = old;
  if (old.state?.running === undefined || lastState.terminated !== undefined) {
    return { ...fresh, lastState, restartCount };
  }
  const again = pod.metadata.deletionTimestamp === undefined ? 1 : 0;
  return { ...fresh, lastState: USED_TO_RUN, restartCount: restartCount + again };
}

/** Sets the waiting state and reason of a container whose restart failed. */
function asWaiting(
  pod: Pod,
  container: Container,
  runtime: CriPod | undefined,
  status: ContainerStatus,
  facts: ContainerFacts,
  isInit: boolean,
): ContainerStatus {
  // A regular init container is ready only after it exits successfully.
  const isFirst = isInit && !isSidecar(container);
  if (status.state?.running !== undefined) return isFirst ? { ...status, ready: false } : status;
  const last = newest(runtime, container.name);
  if (isFirst && last?.state === "EXITED" && last.exitCode === 0) return { ...status, ready: true };
  if (!shouldRestart(container, pod, runtime)) return status;
  const why = facts.waitingReason(container.name);
  if (why === undefined) return status;
  const ended = status.state?.terminated === undefined ? status.lastState : status.state;
  const { reason, message } = why;
  const state: State = { waiting: message === "" ? { reason } : { reason, message } };
  return { ...status, state, lastState: ended ?? {}, ready: false, started: false };
}
