import type { EtcdRole } from "../../sim/etcd/view";

export interface MemberView {
  readonly host: string;
  /** undefined: not known of an earlier time. */
  readonly role: EtcdRole | "frozen" | "stopped" | "no-power" | undefined;
}

export interface EntryBrief {
  readonly id: number;
  readonly at: number;
  /** undefined: no leader has it. */
  readonly index: number | undefined;
  readonly deed: "create" | "update" | "status" | "delete" | "bind";
  /** Of the object, or the folder of its key. */
  readonly kind: string;
  readonly name: string;
}

export interface EntryView extends EntryBrief {
  readonly leader: string;
  readonly voters: number;
  /** For each member. */
  readonly copies: readonly ("missing" | "writing" | "stored" | "applied")[];
  /** `copies` at the instant when a majority had stored the entry; undefined unless it is committed. */
  readonly copiesAtQuorum: EntryView["copies"] | undefined;
  /** `late`: its writer has given up. `lost`: another entry has taken its place. */
  readonly state: "waiting" | "late" | "lost" | "committed";
  /** undefined: its condition did not hold, so it changed no key. */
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
  /** The one that is shown comes last, after those before it. */
  readonly entries: readonly EntryView[];
  readonly rounds: readonly EntryBrief[];
  /** Of the open member; undefined if it does not run, and of an earlier time. */
  readonly keys: KeysView | undefined;
}
