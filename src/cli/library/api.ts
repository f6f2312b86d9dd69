/** The public types of the `kubarium` package. This file ships as its declarations, so it must import nothing. */
/// <reference lib="esnext.disposable" />

/** Boots a cluster. Its time advances only during calls, or while it is served. */
export declare function createCluster(options?: ClusterOptions): Promise<SimulatedCluster>;

/** Runs `kubarium try` on files and folders. Writes nothing, and ignores `.kubarium.yaml`. */
export declare function checkManifests(
  paths: readonly string[],
  options?: CheckOptions,
): Promise<CheckReport>;

/** Runs `kubarium test-controller` on JavaScript files, in one worker thread. Failed tests are results. */
export declare function testController(
  paths: readonly string[],
  options: ControllerTestOptions,
): Promise<ControllerReport>;

/**
 * Runs `kubarium test-lab` in worker threads. Each path is a manifest file, a folder or a result file. Without a path,
 * it tests the lab itself. Failed tasks and unreadable submissions are results; an invalid lab or task rejects.
 */
export declare function testLab(paths: readonly string[], options: LabTestOptions): Promise<LabReport>;

/** Builds a numbered incident. Rejects if the number is out of range, or the catalog is invalid or cannot be set up. */
export declare function openIncident(options: IncidentOptions): Promise<OpenedIncident>;

type ByName<Value> = Readonly<Record<string, Value>>;

/** `managed` masters are not Nodes, and `shared` ones also run pods. The default is `dedicated`. */
export type ControlPlaneMode = "dedicated" | "managed" | "shared";

export interface ClusterOptions {
  readonly masters?: number;
  readonly workers?: number;
  readonly seed?: number;
  readonly cloud?: boolean;
  readonly controlPlane?: ControlPlaneMode;
  /** `web-graceful` is `web` with a preStop sleep of 5 s. The page starts with it. */
  readonly workload?: "web" | "web-graceful" | "none";
  /** Requests per second to the Service `web`. */
  readonly traffic?: number;
  /** Starts with no component running; see the command `start-component`. */
  readonly empty?: boolean;
  readonly machines?: readonly Machine[];
}

export interface Machine {
  readonly name: string;
  readonly role?: "master" | "worker";
  readonly cpu?: number | string;
  readonly memory?: string;
  readonly pods?: number;
  readonly zone?: string;
  readonly labels?: ByName<string>;
  readonly taints?: readonly { key: string; value?: string; effect: string }[];
  readonly resources?: ByName<number | string>;
}

/**
 * If a controller's code exceeds 10 s of real time, the call rejects with an error whose `code` is
 * "ERR_CONTROLLER_TIMEOUT" and whose `pod` is "namespace/name". Only `scene` and `save` work after that.
 */
export interface SimulatedCluster {
  /**
   * Runs a command line on the simulated workstation, advancing time until it exits. While the cluster is served,
   * it waits in real time, so that clients can react.
   */
  shell(line: string, options?: WaitOptions): Promise<ShellResult>;
  /** Calls the API as cluster admin, advancing time until the response arrives. Rejects streams. */
  request(request: ApiRequest, options?: WaitOptions): Promise<ApiResponse>;
  /** Sends one request to an application, advances time until it ends (30 s at most), and returns its path. */
  trace(request: TraceRequest): Promise<RequestTrace>;
  /** Applies a command without advancing time. */
  run(command: Command): Promise<void>;
  advance(seconds: number): Promise<Scene>;
  /** Advances to a time, in virtual microseconds since boot, or until a predicate holds. */
  runUntil(until: number | ((scene: Scene) => boolean), options?: WaitOptions): Promise<Scene>;
  scene(): Scene;
  /** Returns the text of a session file, which the page opens. */
  save(): Promise<string>;
  /** Serves the API on 127.0.0.1, and advances time until the server is closed. */
  serve(options?: ServeOptions): Promise<Server>;
}

export interface TraceRequest {
  /** `users`, a machine's name, or `NAMESPACE/POD`. */
  readonly from: string;
  /** `http://…`, `https://…` or `tcp://HOST:PORT`. */
  readonly url: string;
}

/** The stable members of a trace. */
export interface RequestTrace extends TraceRequest {
  /** A status below 400, or an open TCP connection. */
  readonly ok: boolean;
  readonly status?: number;
  /** The deepest failure. */
  readonly cause?:
    | "name-not-found"
    | "dns-unreachable"
    | "no-rule"
    | "no-endpoints"
    | "no-local-endpoints"
    | "no-ingress-rule"
    | "policy-egress"
    | "policy-ingress"
    | "unreachable"
    | "not-listening"
    | "loopback-only"
    | "no-response"
    | "http-error"
    | "tls-error";
  /** The field that most likely causes the failure. */
  readonly check?: { kind: string; namespace: string; name: string; field: string };
  readonly hops: readonly TraceHop[];
}

export interface TraceHop {
  readonly kind: "dns" | "load-balancer" | "ingress" | "service" | "route" | "policy" | "tunnel" | "pod";
  readonly host: string;
  readonly time: number;
  /** `IP:PORT` after this hop. */
  readonly source: string;
  readonly destination: string;
  /** 0 for the client's own call; one more for a call that a server makes to answer it. */
  readonly depth: number;
  /** `NAMESPACE/NAME`. */
  readonly pod?: string | undefined;
}

export interface WaitOptions {
  /** Timeout in virtual microseconds. Default: one hour for `runUntil`, otherwise ten minutes. */
  readonly limit?: number;
}

export interface ShellResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface ApiRequest {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  readonly path: string;
  readonly headers?: ByName<string>;
  readonly body?: unknown;
}

export interface ApiResponse {
  /** 0 if there was no response; `error` then has the reason. */
  readonly status: number;
  readonly headers: ByName<string>;
  readonly body: unknown;
  readonly error: string;
}

export type Fault =
  | "process-frozen"
  | "machine-frozen"
  | "shutdown"
  | "disk-full"
  | "etcd-full"
  | "clock-skew"
  | "certificate-expired"
  | "zone-outage"
  | "registry-outage";

export type Command =
  | { type: "power-off" | "power-on" | "remove-worker" | "remove-master" | "replace-master"; host: string }
  | { type: "add-worker"; count?: number }
  | { type: "add-master"; independent?: boolean }
  | { type: "fault"; fault: Fault; target: string; on: boolean; seconds?: number }
  | { type: "crash-process"; host: string; process: string }
  | { type: "crash-container"; namespace: string; pod: string; container?: string; hangs?: true }
  | { type: "leak-memory"; namespace: string; pod: string; container?: string }
  | { type: "cut"; a: string; b: string; direction: "both" | "a-to-b" }
  | { type: "heal"; a: string; b: string }
  | { type: "set-link"; a: string; b: string; delay: number; lossPpm: number }
  | { type: "slow-disk"; host: string; factor: number }
  | {
      type: "start-component" | "stop-component";
      host: string;
      component:
        | "etcd"
        | "kube-apiserver"
        | "kube-controller-manager"
        | "kube-scheduler"
        | "cloud-controller-manager"
        | "containerd"
        | "kubelet"
        | "kube-proxy";
    }
  | { type: "set-traffic"; requestsPerSecond: number }
  | {
      type: "set-traffic-target";
      kind: "Service" | "Ingress";
      namespace: string;
      name: string;
      requestsPerSecond?: number;
    }
  | { type: "set-traffic-target"; url: string; requestsPerSecond?: number }
  | { type: "send-request"; host: string; namespace: string; service: string; port?: number }
  | { type: "trace-request"; from: string; url: string }
  | { type: "cloud-outage"; on: boolean }
  | { type: "write-file"; path: string; text: string }
  | { type: "remove-file"; path: string };

/** The stable members of the scene of `window.kubarium`. Times are virtual microseconds since boot. */
export interface Scene {
  readonly time: number;
  readonly openedAt: number;
  readonly controlPlane?: ControlPlaneMode;
  readonly hosts: ByName<Host>;
  readonly pods: ByName<Pod>;
  readonly workloads: ByName<Workload>;
  /** Worst first, and empty in a healthy cluster. */
  readonly problems: readonly { readonly key: string; readonly severity: string }[];
  readonly captions: readonly { readonly subject: string; readonly text: string }[];
}

export interface Host {
  readonly id: string;
  readonly kind: string;
  readonly zone: string;
  readonly powered: boolean;
  readonly node?: { readonly word: "Ready" | "NotReady" | "Unknown"; readonly schedulable: boolean };
}

export interface Pod {
  readonly name: string;
  readonly namespace: string;
  readonly workload: string;
  readonly node: string;
  readonly phase: string;
  readonly status: string;
  readonly restarts: number;
  readonly believedReady: boolean;
}

export interface Workload {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly want: number;
  /** Replicas that the API reports as ready. */
  readonly believedReady: number;
  /** Replicas that actually work. */
  readonly reallyReady: number;
  readonly rolling: boolean;
}

export interface ServeOptions {
  /** Default: any free port. */
  readonly port?: number;
  /** Virtual seconds per wall second. Default: 1. */
  readonly speed?: number;
}

export interface Server {
  readonly url: string;
  readonly token: string;
  /** Path of a temporary kubeconfig, which `close` deletes. */
  readonly kubeconfig: string;
  /** Rejects if the simulation stopped while it was served. */
  close(): Promise<void>;
  /** The same as `close`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** Each option means the same as its flag of `kubarium try`. */
export interface CheckOptions {
  readonly lose?: readonly string[];
  readonly drain?: readonly string[];
  readonly restart?: readonly string[];
  /** A number for all workloads, or entries such as `"web=2"`. */
  readonly atLeast?: number | readonly (number | string)[];
  readonly external?: readonly string[];
  readonly strict?: boolean;
  readonly baseline?: string;
  readonly config?: string;
  readonly twin?: string;
  readonly masters?: number;
  readonly workers?: number;
  readonly seed?: number;
  readonly onPremises?: boolean;
}

/** The main members of the output of `kubarium try --json`. */
export interface CheckReport {
  readonly holds: boolean;
  readonly findings: readonly Finding[];
  /** The scenarios that ran, worst first. */
  readonly futures: readonly { what: string; holds: boolean; sentences: readonly string[] }[];
  readonly notTried: readonly { what: string; reason: string }[];
  readonly assumptions: readonly { kind: string; workload?: string; subject: string; message: string }[];
  /** The text of each session file, by the name in a finding's `session`. */
  readonly sessions: ByName<string>;
}

export interface Finding {
  readonly workload: string;
  readonly kind: string;
  readonly future: string;
  readonly status: "new" | "worse" | "known" | "excused";
  readonly sentences: readonly string[];
  readonly fix: string;
  readonly file?: string;
  readonly line?: number;
  readonly session?: string;
}

/** Each option means the same as its flag of `kubarium test-controller`. Set either `exercise` or `with`. */
export interface ControllerTestOptions {
  readonly exercise?: "site" | "scheduler" | "mirror";
  /** Files and folders with definitions and sample objects. */
  readonly with?: readonly string[];
  /** Seconds of real time that a test may hang. It may take ten times that in all. Default: 60. */
  readonly timeout?: number;
}

/** The output of `kubarium test-controller --json`, in the order of the paths. */
export interface ControllerReport {
  readonly results: readonly { readonly file: string; readonly tests: readonly ControllerTest[] }[];
}

export interface ControllerTest {
  readonly id:
    | "no-faults"
    | "quiet"
    | "slow-watch"
    | "crash"
    | "down"
    | "refused"
    | "recreated"
    | "two-copies";
  readonly passed: boolean;
  readonly message: string;
}

export interface LabTestOptions {
  /** The id of a built-in lab, or the path of a lab's file. */
  readonly lab: string;
  /** The id of the only task to test. */
  readonly task?: string;
}

/** The output of `kubarium test-lab --json`, in the order of the paths. */
export interface LabReport {
  readonly results: readonly LabSubmission[];
}

export interface LabSubmission {
  /** The path as it was given, or the `lab` option if the lab itself was tested. */
  readonly file: string;
  /** The name in a result file. */
  readonly student?: string;
  /** Remarks that change no verdict, as for a result of another version of the lab. Absent if there are none. */
  readonly notes?: readonly string[];
  /** In the lab's order. */
  readonly tasks: readonly LabTask[];
}

export interface LabTask {
  readonly id: string;
  readonly passed: boolean;
  /** The task depends on something that is not simulated, which `message` names. `passed` is then false. */
  readonly untested?: true | undefined;
  /** The first failure and its cause; "" if the task has passed. */
  readonly message: string;
}

export interface IncidentOptions {
  /** From 1 to 29999. */
  readonly number: number;
  /** The path of a catalog's file. Default: the built-in catalog. */
  readonly catalog?: string;
}

export interface IncidentCause {
  /**
   * `KIND/NAMESPACE/NAME`, with an empty namespace if the kind has none, or `MACHINE/COMPONENT`. A Helm release has the
   * kind `Release`, and fields such as `status` and `values.image.tag`.
   */
  readonly object: string;
  /** A path such as `spec.selector`, `PATH missing`, or only `missing`. For a component, `stopped` or a file. */
  readonly field?: string;
}

export interface IncidentSolution {
  /** The id of the fault or pair. */
  readonly id: string;
  readonly causes: readonly Required<IncidentCause>[];
  /** The lines of `do`. Those of the built-in catalog are all for `shell`. */
  readonly commands: readonly string[];
}

export interface OpenedIncident {
  readonly number: number;
  /** Markdown. */
  readonly symptom: string;
  /** Markdown: the requirements of a repair. */
  readonly goal: string;
  readonly level: "easy" | "medium" | "hard" | "expert";
  readonly topic:
    | "containers"
    | "architecture"
    | "workloads"
    | "networking"
    | "storage"
    | "security"
    | "helm";
  /** At the incident's start. `check` accepts only repairs by `shell`, `request` or a real client. */
  readonly cluster: SimulatedCluster;
  /** Says whether the object is one of the causes, and whether the field is too. */
  diagnose(answer: IncidentCause): { readonly object: boolean; readonly field: boolean };
  /** Tests a replayed copy of the cluster. `message` is the label of the failed expectation, or "". */
  check(): Promise<{ readonly passed: boolean; readonly message: string }>;
  /** `parts` has one entry for each fault, in the order of their repair. The level `expert` has two. */
  readonly solution: IncidentSolution & { readonly parts: readonly IncidentSolution[] };
}
