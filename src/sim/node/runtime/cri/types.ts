/**
 * Requests and responses of the Container Runtime Interface (a subset of cri-api `pkg/apis/runtime/v1/api.proto`).
 * Records are immutable, and an unchanged status keeps its identity.
 */
import type { Result } from "../../../../shared/result";
import type { Micros } from "../../../kernel/time";
import type { Container, OwnerReference, PodSpec } from "../../../api/types";

/** resolv.conf of a pod. */
export interface DnsConfig {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly ndots: number;
  /** Further options. */
  readonly options?: readonly string[];
}

export interface SandboxConfig {
  readonly podUid: string;
  readonly namespace: string;
  readonly name: string;
  /** Counts the sandboxes that this pod has had on this host, from 0. */
  readonly attempt: number;
  readonly hostNetwork: boolean;
  readonly dns: DnsConfig;
  /** As they were when it was made. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Name of its machine, if it is not the pod's own. */
  readonly hostname?: string;
  /** The name under which DNS knows it, if it does. */
  readonly fullName?: string;
  /** That one is also the name of its machine. */
  readonly goesByFullName?: boolean;
  /** Settings of the kernel that hold for its containers alone, by their names. */
  readonly sysctls?: ReadonlyMap<string, string>;
  /** The address that its machine has for it already. */
  readonly address?: string;
  /** More lines of its /etc/hosts. */
  readonly hosts?: readonly string[];
  /** Who root of its containers is on the machine, where they have users of their own (`hostUsers: false`). */
  readonly firstUser?: number;
  /** One of containerd's configured runtimes. Undefined selects the default. */
  readonly runtimeHandler?: string;
  /** Its containers see each other's processes: none of theirs is the first one. */
  readonly sharedProcesses?: boolean;
  /** Its containers see all processes of their machine. */
  readonly hostPid?: boolean;
  /** What its containers may have together. */
  readonly resources?: ContainerResources;
  /** Ports of its machine that lead to one of its own (`port_mappings`). */
  readonly ports?: ReadonlyMap<number, number>;
}

/** Whom a process runs as. */
export interface RunAs {
  readonly uid: number;
  readonly gid: number;
  /** Further groups. */
  readonly groups: readonly number[];
}

export interface EnvVar {
  readonly name: string;
  readonly value: string;
}

/**
 * Container resources in millicores and bytes; 0 means unset. Includes the memory request, which real runtimes lack
 * and real kubelets record separately.
 */
export interface ContainerResources {
  readonly cpuRequest: number;
  readonly cpuLimit: number;
  readonly memoryRequest: number;
  readonly memoryLimit: number;
}

/** A folder or file of the host, seen inside a container. */
export interface Mount {
  readonly containerPath: string;
  /** On the host: a volume that the kubelet has made (`volumeAt`), or a path of the machine's disk. */
  readonly hostPath: string;
  /** What of the volume is mounted; default: all. */
  readonly subPath?: string;
  readonly readOnly?: boolean;
  /** The image whose files are mounted instead of the host's. */
  readonly image?: string;
  /** The group with write access. Defaults to the files' own permissions. */
  readonly group?: number;
}

export interface ContainerConfig {
  readonly name: string;
  /** Reference as in the pod's spec. */
  readonly image: string;
  /** The runtime's own: what that image is, if it was built here. */
  readonly runs?: string;
  /** Among whose builds that name is found. */
  readonly buildScope?: object;
  /** Restart count of this container when it was created. */
  readonly attempt: number;
  readonly command: readonly string[];
  readonly args: readonly string[];
  readonly env: readonly EnvVar[];
  readonly resources: ContainerResources;
  readonly mounts: readonly Mount[];
  /** Defaults to the image's working directory. */
  readonly workingDir?: string;
  /** Omitted fields default to the image's. */
  readonly user?: Partial<RunAs>;
  /** The container of its pod whose processes it sees. */
  readonly target?: string;
  /** It may change how the kernel works. */
  readonly privileged?: boolean;
  /** None of its programs may get more rights than it has itself. */
  readonly noNewPrivileges?: boolean;
  /** Changes to the default capabilities. */
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] };
  /** Nothing can be written but in its mounts. */
  readonly readOnlyRoot?: boolean;
  /** The profiles on its node that hold it: by its name that of AppArmor, by its file that of seccomp. */
  readonly apparmor?: string;
  readonly seccomp?: string;
  /** The runtime's own profile of seccomp holds it. */
  readonly seccompDefault?: boolean;
  /** The file with its last words; default: none is read. */
  readonly terminationMessage?: { readonly path: string; readonly orLogs: boolean };
  /** Use only the groups listed here, ignoring the user's groups in the image. */
  readonly strictGroups?: boolean;
  /** What it was made from; none: it is in no pod. */
  readonly spec?: {
    readonly container: Container;
    readonly pod: Pick<PodSpec, "containers" | "initContainers" | "restartPolicy" | "securityContext">;
    readonly owners?: readonly OwnerReference[] | undefined;
  };
  /** Detects changes to the container's spec (annotation io.kubernetes.container.hash). */
  readonly hash: string;
  /** Does it keep its standard input open, for whoever attaches? */
  readonly stdin: boolean;
  /** The input ends with the first who attaches. */
  readonly stdinOnce?: boolean;
  readonly tty: boolean;
  /** Seconds of grace that it was created with, for a kubelet that no longer knows its pod. */
  readonly gracePeriod: number;
}

export type SandboxState = "READY" | "NOTREADY";

export interface SandboxStatus {
  readonly id: string;
  readonly config: SandboxConfig;
  readonly state: SandboxState;
  /** "" for pods in the host's network. */
  readonly ip: string;
  readonly createdAt: Micros;
}

export type ContainerState = "CREATED" | "RUNNING" | "EXITED" | "UNKNOWN";

export interface ContainerStatus {
  readonly id: string;
  readonly sandboxId: string;
  readonly podUid: string;
  readonly name: string;
  readonly attempt: number;
  readonly image: string;
  /** Repository digest of the image. */
  readonly imageId: string;
  readonly hash: string;
  readonly gracePeriod: number;
  /** The currently applied resources. */
  readonly resources: ContainerResources;
  /** Whom its first process runs as. */
  readonly user: RunAs;
  readonly state: ContainerState;
  readonly createdAt: Micros;
  /** 0 before. */
  readonly startedAt: Micros;
  readonly finishedAt: Micros;
  readonly exitCode: number;
  /** Completed, Error, OOMKilled, StartError, Unknown; "" while it runs. */
  readonly reason: string;
  readonly message: string;
}

/** All that a runtime has of one pod, newest first. */
export interface PodStatus {
  readonly uid: string;
  readonly sandboxes: readonly SandboxStatus[];
  readonly containers: readonly ContainerStatus[];
}

export interface ImageRecord {
  /** Normalized reference, e.g. `docker.io/library/nginx:1.28`. */
  readonly reference: string;
  readonly id: string;
  readonly size: number;
  readonly layers: readonly string[];
  /** Whom its programs run as, by name or number; default: root. */
  readonly user?: string;
  /** Whom they run as instead where root is forbidden. */
  readonly nonRootUser?: string;
  /** Text appended to Events about the image. */
  readonly note?: string;
  /** The image's program reads its service account token, regardless of the pod spec. */
  readonly asksApi?: boolean;
  /** For a locally built image, the name that identifies its content. */
  readonly runs?: string;
}

/** With whom a registry has an agreement. */
export interface RegistryLogin {
  /** Its host, or with the path that the login is for. */
  readonly registry: string;
  readonly username: string;
  readonly password: string;
}

export interface RuntimeCondition {
  readonly ready: boolean;
  readonly reason: string;
  readonly message: string;
}

export interface RuntimeStatus {
  readonly runtime: RuntimeCondition;
  readonly network: RuntimeCondition;
}

export interface ContainerStats {
  readonly id: string;
  readonly podUid: string;
  readonly name: string;
  readonly cpuMilli: number;
  readonly memoryBytes: number;
  /** In its writable layer. */
  readonly diskBytes: number;
}

/** Additional information in a `verbose` status response. */
export interface ContainerDetails {
  readonly id: string;
  /** Of its first process, on the machine; 0: it does not run. */
  readonly pid: number;
  readonly config: ContainerConfig;
}

export interface ExecResult {
  readonly exitCode: number;
  /** Both streams. */
  readonly output: string;
  readonly stderr: string;
}

/** Pushed on the stream of GetContainerEvents: something about a pod is not as it was. */
export interface ContainerEvent {
  readonly podUid: string;
  readonly containerId: string;
  /** `UPDATED`: resources changed. Real runtimes emit no such event; the kubelet sees the change in a relist. */
  readonly type: "CREATED" | "STARTED" | "STOPPED" | "DELETED" | "SANDBOX" | "UPDATED";
}

/** gRPC status of a failed call. */
export interface CriError {
  readonly code:
    | "NotFound"
    | "Unavailable"
    | "DeadlineExceeded"
    | "InvalidArgument"
    | "Unknown"
    | "FailedPrecondition";
  readonly message: string;
}

/** The calls, by name: what goes in and what comes out. */
export interface CriCalls {
  RunPodSandbox: { in: { config: SandboxConfig }; out: string };
  StopPodSandbox: { in: { sandboxId: string }; out: null };
  RemovePodSandbox: { in: { sandboxId: string }; out: null };
  /** Statuses of the requested pods, or of all. Unknown pods are omitted. */
  ListPodSandbox: { in: { podUids: readonly string[] | undefined }; out: readonly PodStatus[] };
  CreateContainer: { in: { sandboxId: string; config: ContainerConfig }; out: string };
  StartContainer: { in: { containerId: string }; out: null };
  StopContainer: { in: { containerId: string; timeout: Micros }; out: null };
  RemoveContainer: { in: { containerId: string }; out: null };
  /** Gives a running container more or less. */
  UpdateContainerResources: { in: { containerId: string; resources: ContainerResources }; out: null };
  ListContainers: { in: { podUid: string | undefined }; out: readonly ContainerStatus[] };
  ContainerStatus: { in: { containerId: string }; out: ContainerStatus };
  ContainerStats: { in: Record<string, never>; out: readonly ContainerStats[] };
  ContainerDetails: { in: Record<string, never>; out: readonly ContainerDetails[] };
  ExecSync: { in: { containerId: string; command: readonly string[]; timeout: Micros }; out: ExecResult };
  ImageStatus: { in: { image: string }; out: ImageRecord | null };
  ListImages: { in: Record<string, never>; out: readonly ImageRecord[] };
  PullImage: {
    in: { image: string; podUid: string; logins?: readonly RegistryLogin[] };
    out: ImageRecord;
  };
  RemoveImage: { in: { image: string }; out: null };
  Status: { in: Record<string, never>; out: RuntimeStatus };
  UpdateRuntimeConfig: { in: { podCidr: string }; out: null };
}

export type CriMethod = keyof CriCalls;

/** A request on the socket; the parameters of its method stand beside its name. */
export type CriRequest = {
  [M in CriMethod]: { readonly method: M } & Readonly<CriCalls[M]["in"]>;
}[CriMethod];

/** Subscribes to `ContainerEvent`s. */
export interface CriEventsRequest {
  readonly method: "GetContainerEvents";
}

/** Runs a command inside a container; a stream of `StreamOutput`s follows, and `StreamInput`s go the other way. */
export interface CriExecRequest {
  readonly method: "Exec";
  readonly containerId: string;
  readonly command: readonly string[];
  readonly stdin: boolean;
  readonly tty: boolean;
}

/** The same with the container's main program. */
export interface CriAttachRequest {
  readonly method: "Attach";
  readonly containerId: string;
}

/** Connects the caller to ports of a pod; a stream follows as in `api/forwarding`. */
export interface CriPortForwardRequest {
  readonly method: "PortForward";
  readonly sandboxId: string;
}

export type CriResult<M extends CriMethod> = Result<CriCalls[M]["out"], CriError>;
