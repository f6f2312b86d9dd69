import type { FileTree } from "./file-tree";

/** The simulated NFS mount protocol. */
export const NFS_PORT = 2049;

export interface NfsRequest {
  readonly mount: string;
}

export interface NfsResponse {
  /** Undefined if the export does not exist. */
  readonly tree: FileTree | undefined;
}
