/** The options of `kubectl apply`. */
import type { DryRun } from "../../cli/dry-run";
import { writeQuery } from "../../cli/dry-run";
import type { Context } from "../../context";
import type { Query } from "../../rest/client";

export interface ApplyOptions {
  readonly dryRun: DryRun;
  readonly serverSide: boolean;
  readonly forceConflicts: boolean;
  readonly fieldManager: string;
  readonly subresource: string;
  /** Whether to overwrite conflicting changes in the live object. */
  readonly overwrite: boolean;
  /** Whether to delete and recreate objects that cannot be patched. */
  readonly force: boolean;
  /** The deletion timeout in microseconds, or 0 for no timeout. */
  readonly timeout: number;
  readonly printsObjects: boolean;
  readonly deletion: DeletionOptions;
}

export interface DeletionOptions {
  readonly propagationPolicy: string;
  /** The grace period in seconds. A negative value uses the object's default. */
  readonly gracePeriod: number;
}

/** Builds the query parameters for a write request. */
export function queryOf(context: Context, options: Pick<ApplyOptions, "dryRun" | "fieldManager">): Query {
  return { ...writeQuery(context, options.dryRun), fieldManager: options.fieldManager };
}

/** Builds the DeleteOptions request body. */
export function deletionBody({ propagationPolicy, gracePeriod }: DeletionOptions): object {
  return {
    kind: "DeleteOptions",
    apiVersion: "v1",
    propagationPolicy,
    ...(gracePeriod >= 0 ? { gracePeriodSeconds: gracePeriod } : {}),
  };
}
