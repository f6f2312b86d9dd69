import type { HttpRequestSpec } from "../../../cluster/commands";
import type { WorkstationResponse } from "../../../cluster/machines/workstation";
import type { ClientResult } from "../clients/programs";

/** The size of a cluster. Nodes master-1 to master-3 exist unless it has a guest. */
export interface Layout {
  readonly workers: number;
  /** The component that the real cluster replicates. The simulation has three of everything. */
  readonly replicated?: "etcd" | "managers";
  /** etcd's `--quota-backend-bytes`. */
  readonly etcdQuota?: number;
  /** The real cluster's only node is worker-1, in a guest. The simulation has one master and no cloud. */
  readonly hasGuest?: boolean;
}

export type Manager = "kube-scheduler" | "kube-controller-manager";

export interface FrozenProcess {
  resume(): void;
  /** Returns the exit code, or undefined while the process is running. */
  exitCode(): number | undefined;
}

/** A cluster, real or simulated. Requests go to the API server of master-1. All times are seconds. */
export interface Target {
  /**
   * Sends a request as the administrator, with the body as JSON. A non-JSON response is returned as text. Status 0
   * means no response.
   */
  request(spec: HttpRequestSpec): Promise<WorkstationResponse>;
  /**
   * Starts a watch; `path` includes the query.
   * @returns a function that cancels the watch without calling `onEnd`
   */
  watch(path: string, onEvent: (event: unknown) => void, onEnd: () => void, accept?: string): () => void;
  /** Runs `kubectl LINE` in a shell. */
  kubectl(line: string, stdin?: string): Promise<ClientResult>;
  /** Runs `etcdctl LINE` against all members, and returns its output. */
  etcdctl(line: string): Promise<string>;
  /** Runs one line of shell on worker-1, and returns its output. Needs `hasGuest`. */
  onNode(line: string): Promise<string>;
  wait(seconds: number): Promise<void>;
  now(): number;
  /** Powers a node and its etcd member on or off. */
  power(node: string, on: boolean): void;
  /** Kills the process that holds the lease as `holder`. The process is restarted. */
  killLeader(manager: Manager, holder: string): void;
  /** Suspends the lease holder, like `kill -STOP`. */
  freezeLeader(manager: Manager, holder: string): FrozenProcess;
}

/** Adds default headers. The content type defaults to JSON, or to strategic merge patch for PATCH. */
export function headersOf({ method, body, headers }: HttpRequestSpec): Record<string, string> {
  const type = method === "PATCH" ? "application/strategic-merge-patch+json" : "application/json";
  const sent = body === undefined ? {} : { "content-type": type };
  return { "user-agent": "record", accept: "application/json", ...sent, ...headers };
}
