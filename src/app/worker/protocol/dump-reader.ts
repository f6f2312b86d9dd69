/** Messages between the page and the worker that reads cluster dumps. */

/** A file chosen by the user, with its path within the selection. */
export interface ChosenFile {
  readonly path: string;
  readonly file: { readonly arrayBuffer: () => Promise<ArrayBuffer> };
}

export interface ToReader {
  /** Display name: that of the file or folder. */
  readonly name: string;
  readonly files: readonly ChosenFile[];
}

export type FromReader =
  | { readonly t: "progress"; readonly done: number; readonly of: number }
  /** `session` is the twin as a serialized session; undefined if the files are manifests. */
  | { readonly t: "read"; readonly verdict: "cluster" | "manifests" | "in doubt"; readonly session?: string }
  | { readonly t: "failed"; readonly error: string };
