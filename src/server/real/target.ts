import type { HttpRequestSpec } from "../../sim/cluster/commands";
import type { Answer } from "../../sim/cluster/workstation";
import type { Outcome } from "../clients/programs";

/** How large a cluster is. It always has the nodes master-1 to master-3. */
export interface Layout {
  readonly workers: number;
  /** What the real side runs more than once. The simulated side has three of everything. */
  readonly replicated?: "etcd" | "managers";
  /** etcd's `--quota-backend-bytes`. */
  readonly etcdQuota?: number;
}

export type Manager = "kube-scheduler" | "kube-controller-manager";

export interface FrozenProcess {
  resume(): void;
  /** undefined while it runs. */
  exitCode(): number | undefined;
}

/** A cluster, real or simulated. Requests go to the API server of master-1. All times are seconds. */
export interface Target {
  /** As the administrator. A body is sent as JSON; an answer that is no JSON is text. Status 0: no answer came. */
  request(spec: HttpRequestSpec): Promise<Answer>;
  /** One watch: `path` has the whole query. @returns what hangs up; `onEnd` is not told of that */
  watch(path: string, onEvent: (event: unknown) => void, onEnd: () => void): () => void;
  /** Types `kubectl LINE` into a shell. */
  kubectl(line: string, stdin?: string): Promise<Outcome>;
  /** Types `etcdctl LINE`, for all members. @returns what it prints */
  etcdctl(line: string): Promise<string>;
  wait(seconds: number): Promise<void>;
  now(): number;
  /** A node falls silent, with its member of etcd; or it comes back. */
  power(node: string, on: boolean): void;
  /** Kills the one that holds the lease, under the identity `holder`. It is started again. */
  killLeader(manager: Manager, holder: string): void;
  /** Stops it instead, as `kill -STOP` does. */
  freezeLeader(manager: Manager, holder: string): FrozenProcess;
}

/** The headers of a request: a body is JSON, or a strategic merge patch, unless they say otherwise. */
export function headersOf({ method, body, headers }: HttpRequestSpec): Record<string, string> {
  const type = method === "PATCH" ? "application/strategic-merge-patch+json" : "application/json";
  const sent = body === undefined ? {} : { "content-type": type };
  return { "user-agent": "record", accept: "application/json", ...sent, ...headers };
}
