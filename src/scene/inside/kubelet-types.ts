/** Inside the kubelet and containerd. */

/** Why the kubelet works on a pod. `found`: it ran before the kubelet did. `ended`: it stops, but was not deleted. */
export type PodSyncReason =
  | "bound"
  | "static"
  | "found"
  | "refuse"
  | "exit"
  | "kill"
  | "deleted"
  | "ended"
  | "status";

export type StepId =
  | "admit"
  | "runtime"
  | "network"
  | "volumes"
  | "sandbox"
  | "backoff"
  | "image"
  | "container"
  | "probes"
  | "hook"
  | "signal"
  | "teardown";

type StepState = "done" | "failed" | "waiting" | "ahead";

export interface StepView {
  readonly id: StepId;
  readonly state: StepState;
  /** The volumes, image, probe or container that it is about; "" where the pod has none. */
  readonly what: string;
  /** In Kubernetes' own words. */
  readonly reason: string;
  readonly message: string;
  /** An image was pulled, a back-off sat out. */
  readonly hasWaited: boolean;
  /** Microseconds until its timer ends. */
  readonly left: number | undefined;
}

interface ContainerView {
  readonly name: string;
  readonly state: "missing" | "running" | "exited";
  readonly exitCode: number;
  /** Of its image, in percent, while that is pulled. */
  readonly pulled: number | undefined;
}

export interface SandboxView {
  /** undefined: there is no sandbox. */
  readonly ip: string | undefined;
  readonly containers: readonly ContainerView[];
}

export interface PodSyncView {
  readonly uid: string;
  readonly name: string;
  readonly why: PodSyncReason;
  /** Why a container has ended, or has to. */
  readonly cause: string;
  readonly steps: readonly StepView[];
  /** What ran of the pod when the round began, and as far as it has come. */
  readonly before: SandboxView;
  readonly after: SandboxView;
  readonly report: {
    /** `gone`: there is no object to report to. */
    readonly state: StepState | "deleted" | "gone";
    /** The phase, or the reason that says more. */
    readonly status: string;
    readonly isReady: boolean;
  };
}

export interface PodLine {
  readonly uid: string;
  readonly name: string;
  readonly isSystem: boolean;
  /** Its newest round. */
  readonly round: number | undefined;
}

export interface KubeletPicture {
  readonly kind: "kubelet";
  readonly sync: PodSyncView | undefined;
  /** The other pods: those that the kubelet wants, and those that have a sandbox. */
  readonly wanted: readonly PodLine[];
  readonly running: readonly (PodLine & { readonly containers: number })[];
  readonly isRuntimeDown: boolean;
  /** `age` in seconds. */
  readonly lease: { readonly age: number; readonly isLate: boolean } | undefined;
  readonly rounds: readonly {
    readonly id: number;
    readonly at: number;
    readonly name: string;
    readonly why: PodSyncReason;
  }[];
}
