import type { Grant } from "../../sim/apiserver/auth/attributes";
import type { Gate, RequestRound } from "../../sim/apiserver/request-round";

export interface GateView {
  readonly id: Gate;
  /** `unneeded`: such a request goes past it. `skipped`: it was stopped before. */
  readonly state: "done" | "failed" | "waiting" | "ahead" | "skipped" | "unneeded";
}

export interface RequestBrief {
  readonly id: number;
  readonly at: number;
  /** The program that sent it; "" for the operator. */
  readonly client: string;
  readonly verb: string;
  /** With its subresource; or a path that names no resource. */
  readonly resource: string;
  readonly name: string;
  readonly gates: readonly GateView[];
  /** undefined: not answered. */
  readonly status: number | undefined;
}

/** Why a request has stopped, or what it waits for. */
export type Hindrance =
  | "stranger"
  | "forbidden"
  | "busy"
  | "invalid"
  | "quota"
  | "webhook"
  | "plugin"
  | "budget"
  | "missing"
  | "exists"
  | "conflict"
  | "owned"
  | "etcd"
  | "died"
  | "other";

export interface RequestView extends RequestBrief {
  readonly isRead: boolean;
  readonly sender: string;
  readonly user: string;
  readonly proof: RequestRound["proof"];
  readonly grant: Grant | undefined;
  /** Names of the fields that admission has set, then of those that got defaults. */
  readonly added: readonly string[];
  readonly hindrance: Hindrance | undefined;
  readonly plugin: string;
  readonly message: string;
  /** Where the answer came from, or what became of the write. */
  readonly storage: "written" | "unwritten" | "read" | "cache" | "checked" | "itself";
  readonly revision: number;
  /** Of a list. */
  readonly items: number | undefined;
  /** Programs, each named once. */
  readonly watchers: readonly string[];
  readonly watcherCount: number;
}

export interface ApiserverPicture {
  readonly kind: "apiserver";
  readonly request: RequestView | undefined;
  /** The oldest first. */
  readonly requests: readonly RequestBrief[];
}
