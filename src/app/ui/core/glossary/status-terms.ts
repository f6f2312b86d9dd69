/** Maps the STATUS column of `kubectl get pods` to glossary terms. */
import type { Word } from "../../../i18n/en/glossary";

const TERM_BY_STATUS: ReadonlyMap<string, Word> = new Map(
  Object.entries({
    Completed: "completed",
    ContainerCreating: "containerCreating",
    ContainerStatusUnknown: "containerStatusUnknown",
    CrashLoopBackOff: "crashLoopBackOff",
    CreateContainerConfigError: "createContainerConfigError",
    CreateContainerError: "runContainerError",
    DeadlineExceeded: "deadlineExceeded",
    ErrImageNeverPull: "errImageNeverPull",
    ErrImagePull: "errImagePull",
    Error: "error",
    Evicted: "evicted",
    Failed: "failed",
    ImageInspectError: "invalidImageName",
    ImagePullBackOff: "imagePullBackOff",
    InvalidImageName: "invalidImageName",
    NodeAffinity: "rejectedPod",
    NodePorts: "rejectedPod",
    NodeShutdown: "nodeShutdown",
    NotReady: "notReady",
    OOMKilled: "oomKilled",
    OutOfcpu: "outOfResource",
    OutOfmemory: "outOfResource",
    OutOfpods: "outOfResource",
    Pending: "pending",
    PodInitializing: "podInitializing",
    PostStartHookError: "postStartHookError",
    RestartingAllContainers: "restartingAllContainers",
    RunContainerError: "runContainerError",
    Running: "running",
    SchedulingGated: "schedulingGated",
    StartError: "runContainerError",
    Succeeded: "completed",
    SysctlForbidden: "rejectedPod",
    TaintToleration: "rejectedPod",
    Terminated: "nodeShutdown",
    Terminating: "terminating",
    Unknown: "unknown",
  } satisfies Readonly<Record<string, Word>>),
);

/** Undefined for a reason that a client wrote into a pod's status itself. */
export const termOfStatus = (status: string): Word | undefined =>
  status.startsWith("Init:") ? "initStatus" : TERM_BY_STATUS.get(status);
