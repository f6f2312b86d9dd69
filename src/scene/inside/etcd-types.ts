import type { EntryBrief, MastersView } from "../masters/types";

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
  /** Its write is the selected entry, or else the newest. */
  readonly masters: MastersView;
  /** The leader's host in the present, whichever time is shown. */
  readonly leader: string | undefined;
  /** The hosts whose members run in the present, and are not frozen. */
  readonly running: readonly string[];
  readonly rounds: readonly EntryBrief[];
  /** The selected member's keys; undefined if it is not running, or a past time is shown. */
  readonly keys: KeysView | undefined;
}
