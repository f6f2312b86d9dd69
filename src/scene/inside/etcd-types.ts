import type { EtcdRole } from "../../kubernetes/etcd/view";

export interface MemberView {
  readonly host: string;
  /** Undefined when a past time is shown. */
  readonly role: EtcdRole | "frozen" | "stopped" | "no-power" | undefined;
}

export interface EntryBrief {
  readonly id: number;
  readonly at: number;
  /** Undefined until a leader has appended the entry. */
  readonly index: number | undefined;
  readonly deed: "create" | "update" | "status" | "delete" | "bind";
  /** The object's kind, or the folder of its key. */
  readonly kind: string;
  readonly name: string;
}

export interface EntryView extends EntryBrief {
  readonly leader: string;
  readonly voters: number;
  /** The replication state on each member. */
  readonly copies: readonly ("missing" | "writing" | "stored" | "applied")[];
  /** `copies` at the instant when a majority had stored the entry; undefined unless it is committed. */
  readonly copiesAtQuorum: EntryView["copies"] | undefined;
  /** `late`: the write timed out. `lost`: another entry replaced it. */
  readonly state: "waiting" | "late" | "lost" | "committed";
  /** Undefined if the transaction's condition failed, so that no key changed. */
  readonly revision: number | undefined;
}

export interface KeysView {
  readonly total: number;
  readonly revision: number;
  readonly folder: string;
  /** Names of folders end in a slash. */
  readonly children: readonly { readonly name: string; readonly keys: number }[];
  readonly childCount: number;
  readonly value: { readonly key: string; readonly text: string; readonly isEncrypted: boolean } | undefined;
}

export interface EtcdPicture {
  readonly kind: "etcd";
  readonly members: readonly MemberView[];
  /** The selected entry comes last, after its predecessors. */
  readonly entries: readonly EntryView[];
  readonly rounds: readonly EntryBrief[];
  /** The selected member's keys; undefined if it is not running, or a past time is shown. */
  readonly keys: KeysView | undefined;
}
