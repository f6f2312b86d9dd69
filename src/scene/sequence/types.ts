import type { InsidePlace } from "../../shared/components";
import type { Depth } from "../../shared/views";
import type { Deed } from "../deeds";
import type { Told } from "../tellings";

export interface SequenceQuery {
  /** Without `root`, it begins with the last action before this time. */
  readonly at?: number | undefined;
  readonly root?: number | null;
  readonly depth?: Depth;
  /** The row whose request and answer are wanted. */
  readonly open?: number | null;
  /** What the trace has forgotten is replayed, a slice with each question. */
  readonly replay?: boolean;
  /** The `stamp` of the last answer: if it still holds, the answer is null. */
  readonly known?: string | undefined;
}

export type WriteKey =
  | "create"
  | "change"
  | "delete"
  | "remove"
  | "scale"
  | "image"
  | "bind"
  | "evict"
  | "status"
  | "count"
  | "ready"
  | "unready"
  | "restarted"
  | "done"
  | "cordon"
  | "uncordon"
  | "silent"
  | "taint"
  | "untaint"
  | "lease"
  | "event";
export type RaftKey =
  | "pre-vote"
  | "would-vote"
  | "ask-vote"
  | "vote"
  | "no-vote"
  | "append"
  | "commit"
  | "ack";
export type WaitKey =
  | "heartbeat"
  | "toleration"
  | "expiry"
  | "timeout"
  | "back-off"
  | "readiness"
  | "shutdown"
  | "time";
export type HeardKey = "added" | "changed" | "deleted" | "tainted" | "unbound" | "bound";
/** `raw`: the words of a protocol, in `name`. `told`: the sentence of the story. */
export type LabelKey =
  | WriteKey
  | RaftKey
  | WaitKey
  | HeardKey
  | "start"
  | "conflict"
  | "refused"
  | "leads"
  | "raw"
  | "told";

/** What stands on a row. The page finds the words. */
export interface Label {
  readonly key: LabelKey;
  readonly name: string;
  readonly value: string;
  /** Of a ReplicaSet in a rollout. */
  readonly age?: "old" | "new" | undefined;
}

export interface Lane {
  readonly id: string;
  /** "" for the user. */
  readonly process: string;
  /** The controller within the process; "" for none. */
  readonly loop: string;
  readonly hosts: readonly string[];
  readonly place: InsidePlace | null;
}

/** A `write` has reached etcd. Notes and waits are no arrows. */
export type RowKind = "write" | "request" | "answer" | "watch" | "note" | "wait";

export interface RowContent {
  readonly kind: RowKind;
  readonly at: number;
  readonly label: Label;
  readonly told?: Told | undefined;
  /** Of the note that stands for the action. */
  readonly deed?: Deed;
  /** Of a wait. */
  readonly span?: number;
  readonly isLost?: boolean;
  /** It follows a conflict. */
  readonly isRetry?: boolean;
}

export interface Row extends RowContent {
  /** Ids of lanes; "" where it is no arrow. */
  readonly from: string;
  readonly to: string;
  /** How many alike it stands for. */
  readonly count: number;
  /** Ids of the story's sentences that tell it, and of what can be selected on the stage. */
  readonly sentences: readonly number[];
  readonly about: readonly string[];
}

/** What a sequence can begin with: an action, or what time alone did. */
export interface Root extends Pick<RowContent, "at" | "label" | "told" | "deed"> {
  readonly id: number;
}

/** "" for what there is not, or not any more. */
export interface Detail {
  readonly row: number;
  readonly request: string;
  readonly answer: string;
}

export interface SequenceView {
  readonly stamp: string;
  readonly depth: Depth;
  readonly root: Root | undefined;
  /** The root, or an earlier action that belongs to it. The times of rows are counted from `began`. */
  readonly first: Root | undefined;
  readonly began: number;
  /** The newest, oldest first. */
  readonly roots: readonly Root[];
  /** From left to right. */
  readonly lanes: readonly Lane[];
  readonly rows: readonly Row[];
  /** More followed than is shown. */
  readonly isCut: boolean;
  /** The trace has forgotten what this depth needs. */
  readonly isForgotten: boolean;
  /** How far a replay has come, from 0 to 1; undefined while none is under way. */
  readonly progress: number | undefined;
  readonly detail: Detail | undefined;
}
