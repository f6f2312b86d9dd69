/** Inside the controller manager and the cloud controller manager. */
import type { AddressDiff } from "../../shared/address-diff";
import type { Phrase } from "../phrases";

/** A field of an object, in Kubernetes' own words. `was`: what it had before the change that the watch brought. */
export interface FieldView {
  readonly name: string;
  readonly value: string;
  readonly was?: string;
}

export interface CopyView {
  readonly kind: string;
  readonly name: string;
  /** undefined: the copy has no such object. */
  readonly fields: readonly FieldView[] | undefined;
}

export interface MemberView {
  readonly kind: string;
  readonly name: string;
  readonly isReady: boolean;
  /** Of a ReplicaSet. */
  readonly replicas: number | undefined;
}

/** Requests of one round that are alike. */
export interface ActView {
  /** `POST /pods`. */
  readonly line: string;
  readonly count: number;
  readonly isCloud: boolean;
  /** 0: no answer came. undefined: it still waits. */
  readonly status: number | undefined;
  readonly message: string;
}

export interface SyncView {
  readonly name: string;
  /** undefined: its time had come. */
  readonly change:
    | { readonly kind: string; readonly name: string; readonly type: "added" | "changed" | "deleted" }
    | undefined;
  readonly queue: { readonly waiting: number; readonly retries: number } | undefined;
  readonly copies: readonly CopyView[];
  readonly revision: number;
  readonly members: readonly MemberView[];
  readonly memberCount: number | undefined;
  readonly compared: { readonly want: Phrase; readonly have: Phrase; readonly action: Phrase } | undefined;
  /** Where it counts. */
  readonly counts:
    | { readonly of: "pods" | "replicas" | "addresses"; readonly want: number; readonly have: number }
    | undefined;
  readonly addresses: AddressDiff | undefined;
  /** In seconds. */
  readonly silence: { readonly age: number; readonly limit: number } | undefined;
  /** Requests beyond those that are kept. */
  readonly unlisted: number;
  readonly acts: readonly ActView[];
  /** In microseconds. */
  readonly retryAfter: number | undefined;
}

export type SyncBrief = Pick<SyncView, "name" | "compared" | "silence" | "counts"> & {
  readonly id: number;
  readonly at: number;
  readonly hasFailed: boolean;
};

export interface ControllerPicture {
  readonly kind: "controller";
  /** `isBusy`: it did something for the user's last action. */
  readonly loops: readonly { readonly name: string; readonly isBusy: boolean }[];
  readonly sync: SyncView | undefined;
  readonly rounds: readonly SyncBrief[];
  /** Its queue at this moment: keys that wait, and those that back off after a failure. */
  readonly waiting: number;
  readonly backoff: readonly { readonly name: string; readonly after: number }[];
}
