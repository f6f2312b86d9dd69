/** Types for adding and removing masters, shared by the page, lessons and simulation. */

export const MAX_MASTERS = 7;

export type MasterCommand =
  /**
   * Join a new machine to the control plane. Names and addresses of former masters are not reused. Unless it is
   * `independent`, it is cancelled if the removal queued just before it fails.
   */
  | { readonly type: "add-master"; readonly independent?: boolean }
  /** Take a running or failed master out of the cluster, and delete its machine. */
  | { readonly type: "remove-master"; readonly host: string }
  /** Queue a removal and an addition. The second is cancelled if the first fails. */
  | { readonly type: "replace-master"; readonly host: string };

export type MasterOperation = "add" | "remove";

/**
 * - Add: `create-machine`, `upload-certs`, `create-token`, `join`, `update-load-balancer`. A failure is rolled back
 *   with the steps of a removal.
 * - Remove: `drain`, `list-members`, `remove-member`, `update-load-balancer`, `reset`, `delete-machine`,
 *   `delete-node`. Only a reachable master is reset, and drained if its Node is Ready. A failure is rolled back
 *   with `uncordon`.
 */
export type MasterStep =
  | "create-machine"
  | "upload-certs"
  | "create-token"
  | "join"
  | "update-load-balancer"
  | "drain"
  | "list-members"
  | "remove-member"
  | "reset"
  | "delete-machine"
  | "delete-node"
  | "uncordon";

/** The fact `master-step`. Its subject is `host`. */
export interface MasterStepFact {
  readonly operation: MasterOperation;
  /** The master that is added or removed. */
  readonly host: string;
  readonly step: MasterStep;
  /** The line as typed on the workstation; "" for steps on machines and the load balancer. */
  readonly line: string;
  readonly status: "started" | "done" | "failed";
  /** The program's own error message; "" unless the step failed. */
  readonly error: string;
  /** True if the step cleans up after an earlier one that failed. */
  readonly isRollback: boolean;
}

/** The fact `master-procedure`, emitted when a procedure has ended, after any rollback. Its subject is `host`. */
export interface MasterProcedureFact {
  readonly operation: MasterOperation;
  readonly host: string;
  /** `cancelled`: it never started, because it depended on an earlier procedure that failed. */
  readonly status: "done" | "failed" | "cancelled";
  /** The step that made the procedure fail. */
  readonly failure: MasterStepFact | undefined;
}

/** An entry of `cluster.masterProcedures`. The first is running, and the others wait for it. */
export interface MasterProcedure {
  readonly operation: MasterOperation;
  readonly host: string;
  /** The latest step; undefined until the first starts. */
  readonly current: MasterStepFact | undefined;
}

/** The number of masters once all queued procedures have succeeded. */
export function plannedMasterCount(masters: readonly string[], queue: readonly MasterProcedure[]): number {
  const planned = new Set(masters);
  for (const { operation, host } of queue) planned[operation === "add" ? "add" : "delete"](host);
  return planned.size;
}
