import type { InsidePlace } from "../../shared/contracts/components";
import type { Depth } from "../../shared/contracts/views";
import type { UserAction } from "../narration/user-actions";
import type { CaptionMessage } from "../narration/caption-messages";

export interface SequenceQuery {
  /** Without `root`, the sequence starts at the last action before this time. */
  readonly at?: number | undefined;
  readonly root?: number | null;
  readonly depth?: Depth;
  /** Includes routine activity of system pods among the decisions and writes. */
  readonly systemPods?: boolean;
  /** The row whose request and response to include. */
  readonly open?: number | null;
  /** Replay data that the trace has dropped, one slice per query. */
  readonly replay?: boolean;
  /** The `stamp` of the last response. The response is null if it is still current. */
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
export type WatchKey = "added" | "changed" | "deleted" | "tainted" | "unbound" | "bound";
/** "raw" shows the protocol text in `name`; "told" shows the story's caption. */
export type LabelKey =
  | WriteKey
  | RaftKey
  | WaitKey
  | WatchKey
  | "start"
  | "conflict"
  | "refused"
  | "leads"
  | "raw"
  | "told";

/** A row's label, which the page translates. */
export interface Label {
  readonly key: LabelKey;
  readonly name: string;
  readonly value: string;
  /** Set for a ReplicaSet in a rollout. */
  readonly age?: "old" | "new" | undefined;
}

export interface Lane {
  readonly id: string;
  /** The process name, or "" for the user's lane. */
  readonly process: string;
  /** The controller within the process; "" for none. */
  readonly loop: string;
  readonly hosts: readonly string[];
  readonly place: InsidePlace | null;
}

/** A `write` has reached etcd. Notes and waits are not arrows. */
export type RowKind = "write" | "request" | "answer" | "watch" | "note" | "wait";

export interface RowContent {
  readonly kind: RowKind;
  readonly at: number;
  readonly label: Label;
  readonly told?: CaptionMessage | undefined;
  /** Set on the note that represents the user action. */
  readonly deed?: UserAction;
  /** Duration of a wait. */
  readonly span?: number;
  readonly isLost?: boolean;
  /** True if the write follows a conflict. */
  readonly isRetry?: boolean;
}

export interface Row extends RowContent {
  /** Lane ids; "" for rows that are not arrows. */
  readonly from: string;
  readonly to: string;
  /** Number of steps merged into this row. */
  readonly count: number;
  /** Ids of the related captions and, in `about`, of selectable stage entities. */
  readonly sentences: readonly number[];
  readonly about: readonly string[];
}

/** The start of a sequence: a user action or a timer-driven event. */
export interface Root extends Pick<RowContent, "at" | "label" | "told" | "deed"> {
  readonly id: number;
}

/** Texts are "" if absent or no longer retained. */
export interface Detail {
  readonly row: number;
  readonly request: string;
  readonly answer: string;
}

export interface SequenceView {
  readonly stamp: string;
  readonly depth: Depth;
  readonly root: Root | undefined;
  /** The root, or an earlier related action. Row times are relative to `began`. */
  readonly first: Root | undefined;
  readonly began: number;
  /** The most recent roots, oldest first. */
  readonly roots: readonly Root[];
  /** The lanes, from left to right. */
  readonly lanes: readonly Lane[];
  readonly rows: readonly Row[];
  /** True if the rows are truncated. */
  readonly isCut: boolean;
  /** True if the trace has dropped data needed at this depth. */
  readonly isForgotten: boolean;
  /** Replay progress from 0 to 1; undefined if none is running. */
  readonly progress: number | undefined;
  readonly detail: Detail | undefined;
}
